package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaskedSettingsTest {
    /** Rejects the setting that has a value. */
    private static final class ThirdParty implements IdentityGrantProvider {
        @Override
        public String id() {
            return "own";
        }

        @Override
        public List<Setting> settings() {
            return List.of(
                    new Setting("signingKey", null, "The key.", List.of("ownKey")),
                    new Setting("url", null, "The service.", List.of("ownUrl")),
                    new Setting("password", null, "The password."));
        }

        @Override
        public boolean isPublicSetting(String name) {
            return !name.equals("signingKey");
        }

        @Override
        public IdentityGrant create(PluginContext context) {
            for (Setting setting : settings()) {
                if (context.settings().text(setting.name()).isPresent()) {
                    throw context.settings().invalid(setting.name(), "rejected");
                }
            }
            return identities -> List.of();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "auth.own.signingKey, k7Qw9, ***",
        "ownKey, k7Qw9, ***",
        "auth.own.signinKey, k7Qw9, ***",
        "auth.absent.key, k7Qw9, ***",
        "metricsProvider.apiKey, k7Qw9, ***",
        "auth.own.password, k7Qw9, ***",
        "auth.own.url, ldap://directory, ldap://directory",
        "ownUrl, ldap://directory, ldap://directory",
        "auth.own.url, ldap://zk:k7Qw9@directory, ***",
        "auth.own.url, ldap://zk:k7/Qw9@directory, ***",
        "auth.own.url, https://k7Qw9@keys/jwks, ***",
        "auth.own.url, https://keys/jwks?api_key=k7Qw9, ***",
        "auth.own.url, https://keys/zk@example.org, https://keys/zk@example.org",
        "auth.own.url, jdbc:h2:zk?password=k7Qw9, ***",
        "ssl.keyStore.password, k7Qw9, ***",
        "session.secretUse, require, require"
    })
    void onlyPublicValuesAreShown(String key, String value, String shown) {
        // The second line causes a warning about the first.
        Config config = Config.parse("zoo.cfg", "plugin.auth=own\n" + (key + "=" + value + "\n").repeat(2), Map.of());
        PluginSource source = new PluginSource.Instances(List.of(new ThirdParty()));
        MaskedSettings masked = new MaskedSettings(Plugins.publicKeys(config, source));

        assertEquals("plugin.auth=own\n" + key + "=" + shown + "\n", masked.configuration(config));
        assertEquals(Map.of("zookeeper." + key, shown), masked.properties(Map.of("zookeeper." + key, value)));
        String messages =
                StartupCheck.ofConfiguration(config, source).problems().toString();
        assertEquals(shown.equals(value), messages.contains(value), messages);
    }

    @Test
    void theSettingsForANewMemberIncludeSystemProperties() {
        Map<String, String> properties =
                Map.of("jute.maxbuffer", "2000000", "zookeeper.ssl.keyStore.password", "k7Qw9");
        assertEquals(
                "config.strict=true\njute.maxbuffer=2000000\nssl.keyStore.password=***\n",
                new MaskedSettings(_ -> false)
                        .lines(Config.parse("zoo.cfg", "config.strict=true", properties).entries().stream()));
    }

    @Test
    void onlyOperatorsSeeTheUsersAndPathsThatKeysName() {
        MaskedSettings masked = new MaskedSettings(_ -> true);
        Map.of(
                        "superUser",
                        "carol",
                        "superUser.carol",
                        "carol",
                        "X509AuthenticationProvider.superUser",
                        "CN=carol",
                        "gateway.trusted.carol",
                        "x509:CN=carol",
                        "limits.path.queue",
                        "100 /private/queue",
                        "limits.user.carol",
                        "100 digest:carol")
                .forEach((key, value) -> {
                    Config config = Config.parse("zoo.cfg", key + "=" + value, Map.of());
                    String shown = key.replace("superUser.carol", "superUser.*").replaceFirst("carol|queue", "N");
                    assertEquals(shown + "=***\n", masked.configuration(config));
                    assertEquals(
                            Map.of("zookeeper." + shown, "***"), masked.properties(Map.of("zookeeper." + key, value)));
                    assertEquals(key + "=" + value + "\n", masked.lines(config.entries().stream()));
                });
    }

    @Test
    void propertiesOfUnknownLibrariesAreMasked() {
        assertEquals(
                Map.of("java.version", "17", "jute.maxbuffer", "9", "acme.key", "***"),
                new MaskedSettings(key -> false)
                        .properties(Map.of("java.version", "17", "jute.maxbuffer", "9", "acme.key", "k7Qw9")));
    }
}
