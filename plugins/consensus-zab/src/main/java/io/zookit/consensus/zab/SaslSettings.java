package io.zookit.consensus.zab;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.util.List;
import java.util.Optional;

/**
 * The settings for SASL authentication between servers.
 *
 * @param proves whether this server authenticates itself on outgoing connections
 * @param demands whether incoming connections must authenticate
 * @param file the JAAS file, or empty to use the JVM's JAAS configuration
 * @param learnerSection the JAAS section for outgoing connections
 * @param serverSection the JAAS section for incoming connections
 * @param principal the peer's Kerberos principal without its realm; {@code _HOST} is replaced by the peer's host
 * @param canonicalHosts whether principals contain the canonical names of the hosts in the server lines
 * @param leastPauseMillis the minimum interval between Kerberos logins
 * @param fipsMode whether DIGEST-MD5 is refused
 */
record SaslSettings(
        boolean proves,
        boolean demands,
        String file,
        String learnerSection,
        String serverSection,
        String principal,
        boolean canonicalHosts,
        long leastPauseMillis,
        boolean fipsMode) {
    private static final Setting ENABLED = Setting.standard("saslEnabled", "quorum.auth.enableSasl");
    private static final Setting PROVES = Setting.standard("saslLearner", "quorum.auth.learnerRequireSasl");
    private static final Setting DEMANDS = Setting.standard("saslServer", "quorum.auth.serverRequireSasl");
    static final Setting FILE = Setting.standard("loginConfig", "java.security.auth.login.config");
    private static final Setting LEARNER =
            Setting.standard("saslLearnerSection", "quorum.auth.learner.saslLoginContext");
    private static final Setting SERVER = Setting.standard("saslServerSection", "quorum.auth.server.saslLoginContext");
    private static final Setting PRINCIPAL = Setting.standard("saslPrincipal", "quorum.auth.kerberos.servicePrincipal");
    private static final Setting CANONICAL_HOSTS =
            Setting.standard("saslCanonicalHosts", "kerberos.canonicalizeHostNames");
    private static final Setting PAUSE = Setting.standard("minReLoginTimeMs", "kerberos.minReLoginTimeMs");
    static final Setting FIPS_MODE = Setting.standard("fipsMode", "fips-mode");

    static List<Setting> all() {
        return List.of(ENABLED, PROVES, DEMANDS, FILE, LEARNER, SERVER, PRINCIPAL, CANONICAL_HOSTS, PAUSE, FIPS_MODE);
    }

    /** Reads the settings. Returns empty if SASL is disabled. */
    static Optional<SaslSettings> read(Settings settings) {
        boolean proves = settings.flag(PROVES.name());
        boolean demands = settings.flag(DEMANDS.name());
        boolean enabled = settings.flag(ENABLED.name());
        if (proves && !enabled) {
            throw settings.invalid(PROVES.name(), "needs quorum.auth.enableSasl=true as well");
        }
        if (demands && !proves) {
            throw settings.invalid(
                    DEMANDS.name(),
                    "needs quorum.auth.learnerRequireSasl=true as well, or no member could join another");
        }
        if (!enabled) {
            return Optional.empty();
        }
        return Optional.of(new SaslSettings(
                proves,
                demands,
                text(settings, FILE),
                text(settings, LEARNER),
                text(settings, SERVER),
                text(settings, PRINCIPAL),
                settings.flag(CANONICAL_HOSTS.name()),
                settings.number(PAUSE.name(), 0, Long.MAX_VALUE),
                settings.flag(FIPS_MODE.name())));
    }

    private static String text(Settings settings, Setting setting) {
        return settings.text(setting.name()).orElse("").strip();
    }
}
