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
    private static final Setting ENABLED = new Setting(
            "saslEnabled",
            "false",
            "Enables SASL between members, as saslLearner and saslServer specify.",
            List.of("quorum.auth.enableSasl"));
    private static final Setting PROVES = new Setting(
            "saslLearner",
            "false",
            "Authenticates this server on outgoing connections.",
            List.of("quorum.auth.learnerRequireSasl"));
    private static final Setting DEMANDS = new Setting(
            "saslServer",
            "false",
            "Refuses incoming connections that do not authenticate.",
            List.of("quorum.auth.serverRequireSasl"));
    static final Setting FILE = new Setting(
            "loginConfig",
            "",
            "The JAAS file with the logins of members. The default is the JVM's login configuration.",
            List.of("java.security.auth.login.config"));
    private static final Setting LEARNER = new Setting(
            "saslLearnerSection",
            "QuorumLearner",
            "The JAAS section for outgoing connections.",
            List.of("quorum.auth.learner.saslLoginContext"));
    private static final Setting SERVER = new Setting(
            "saslServerSection",
            "QuorumServer",
            "The JAAS section for incoming connections.",
            List.of("quorum.auth.server.saslLoginContext"));
    private static final Setting PRINCIPAL = new Setting(
            "saslPrincipal",
            "zkquorum/localhost",
            "The Kerberos principal of the other members. _HOST is replaced by the host in the server line.",
            List.of("quorum.auth.kerberos.servicePrincipal"));
    private static final Setting CANONICAL_HOSTS = new Setting(
            "saslCanonicalHosts",
            "false",
            "Uses the canonical DNS names of the members' hosts in their Kerberos principals.",
            List.of("kerberos.canonicalizeHostNames"));
    private static final Setting PAUSE = new Setting(
            "minReLoginTimeMs",
            "60000",
            "The minimum interval between Kerberos logins, in milliseconds.",
            List.of("kerberos.minReLoginTimeMs"));
    static final Setting FIPS_MODE = new Setting(
            "fipsMode",
            "false",
            "Refuses DIGEST-MD5, so that servers can authenticate only with Kerberos.",
            List.of("fips-mode"));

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
