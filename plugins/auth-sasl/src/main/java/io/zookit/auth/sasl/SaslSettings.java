package io.zookit.auth.sasl;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.util.List;
import javax.security.auth.kerberos.KerberosPrincipal;

/**
 * Settings of the {@code sasl} scheme.
 *
 * @param file the JAAS file; empty to use the JVM's login configuration
 * @param section the name of the section in that file
 * @param superPassword the password of the user {@code super}; empty for none
 * @param identities the mapping from principals to identities
 * @param keepsFailed whether a client keeps its connection after failed authentication
 * @param anyUser an ACL ID that matches every authenticated client; empty for none
 * @param fipsMode whether DIGEST-MD5 is refused
 */
record SaslSettings(
        String file,
        String section,
        String superPassword,
        Identities identities,
        boolean keepsFailed,
        String anyUser,
        boolean fipsMode) {
    static final Setting FILE = Setting.standard("loginConfig", "java.security.auth.login.config");
    static final Setting SECTION = Setting.standard("section", "sasl.serverconfig");
    private static final Setting SUPER_PASSWORD =
            Setting.standard("superPassword", "SASLAuthenticationProvider.superPassword");
    private static final Setting REMOVE_HOST =
            Setting.standard("removeHostFromPrincipal", "kerberos.removeHostFromPrincipal");
    private static final Setting REMOVE_REALM =
            Setting.standard("removeRealmFromPrincipal", "kerberos.removeRealmFromPrincipal");
    private static final Setting RULES = Setting.standard("authToLocal", "security.auth_to_local");
    private static final Setting REQUIRE_KERBEROS = Setting.standard("requireKerberosConfig", "requireKerberosConfig");
    private static final Setting KEEPS_FAILED = Setting.standard("allowFailedClients", "allowSaslFailedClients");
    private static final Setting ANY_USER = Setting.standard("anyUser", "letAnySaslUserDoX");
    private static final Setting FIPS_MODE = Setting.standard("fipsMode", "fips-mode");

    static final List<Setting> ALL = List.of(
            FILE,
            SECTION,
            SUPER_PASSWORD,
            REMOVE_HOST,
            REMOVE_REALM,
            RULES,
            REQUIRE_KERBEROS,
            KEEPS_FAILED,
            ANY_USER,
            FIPS_MODE);

    static SaslSettings read(Settings settings) {
        String realm = defaultRealm();
        if (realm.isEmpty() && settings.flag(REQUIRE_KERBEROS.name())) {
            throw settings.invalid(
                    REQUIRE_KERBEROS.name(),
                    "there is no default realm. Specify a krb5.conf with -Djava.security.krb5.conf=<file>, or remove"
                            + " this line");
        }
        try {
            return new SaslSettings(
                    text(settings, FILE),
                    text(settings, SECTION),
                    text(settings, SUPER_PASSWORD),
                    new Identities(
                            NameRules.parse(text(settings, RULES), realm),
                            settings.flag(REMOVE_HOST.name()),
                            settings.flag(REMOVE_REALM.name())),
                    settings.flag(KEEPS_FAILED.name()),
                    text(settings, ANY_USER),
                    settings.flag(FIPS_MODE.name()));
        } catch (IllegalArgumentException noRule) {
            throw settings.invalid(RULES.name(), String.valueOf(noRule.getMessage()));
        }
    }

    private static String text(Settings settings, Setting setting) {
        return settings.text(setting.name()).orElse("").strip();
    }

    /** Returns the default realm of the JVM's Kerberos configuration, or an empty string if there is none. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException none) {
            // The JDK throws this exception if no default realm is configured.
            return "";
        }
    }
}
