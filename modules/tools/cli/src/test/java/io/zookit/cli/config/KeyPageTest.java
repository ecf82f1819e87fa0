package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.kernel.DeclaredSettings;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPageTest {
    private static final String PAGE = KeyPage.markdown(List.of(
            new DeclaredSettings(
                    PluginKind.STORAGE,
                    "rocks",
                    DeclaredSettings.resolve(List.of(
                            Setting.standard("growth", "preAllocSize"),
                            Setting.standard("ssl.crl", "ssl.quorum.crl"),
                            new Setting("force", "yes", "Whether | it waits.", List.of("forceSync")),
                            new Setting("more", null, "Something else.")))),
            new DeclaredSettings(PluginKind.AUTH, "world", List.of())));

    private static void assertRow(String row) {
        assertTrue(PAGE.contains("\n" + row + "\n"), () -> row + " is not in\n" + PAGE);
    }

    @Test
    void everyKeyHasOneRow() {
        for (List<Key> group : KeyCatalogue.groups().values()) {
            for (Key key : group) {
                assertEquals(
                        1,
                        PAGE.lines()
                                .filter(row -> row.startsWith("| `")
                                        && row.split(" \\|", 2)[0].contains("`" + key.name() + "`"))
                                .count(),
                        key.name());
            }
        }
    }

    @Test
    void theCommonSettingsComeFirstAndTheIgnoredKeysLast() {
        int appendix = PAGE.indexOf("\n## Appendix: ignored keys\n");
        assertEquals(PAGE.indexOf("\n## "), PAGE.indexOf("\n## Common settings\n"));
        assertEquals(PAGE.lastIndexOf("\n## "), appendix);
        assertTrue(PAGE.indexOf("`dataDir`") < PAGE.indexOf("\n## Basics\n"));
        assertTrue(PAGE.lastIndexOf("| `tickTime` |") < appendix);
        assertTrue(PAGE.indexOf("`flushDelay`") > appendix);
    }

    private static String meaning(String key) {
        return KeyCatalogue.find(key).orElseThrow().meaning();
    }

    @Test
    void aRowHasTheDefaultTheDescriptionAndTheOrigin() {
        assertRow("| `config.strict` | `false` | " + meaning("config.strict") + " Zookit only. |");
    }

    @Test
    void onlyExceptionsFromTheRuleForSystemPropertiesAreMarked() {
        assertRow("| `maxCnxns` | `0` | " + meaning("maxCnxns") + " |");
        assertRow("| `tickTime` | `3000` | " + meaning("tickTime") + " (ms) File only. |");
        assertRow("| `jute.maxbuffer` | `1048575` | " + meaning("jute.maxbuffer") + " (bytes) No prefix. |");
    }

    @Test
    void keysWithoutAnEffectOrAPluginAreIgnored() {
        String appendix = PAGE.substring(PAGE.indexOf("\n## Appendix: ignored keys\n"));
        assertTrue(appendix.contains("`leader.nodelay`, `follower.nodelay`"), appendix);
        assertTrue(appendix.contains("`sslQuorum`"), appendix);
    }

    @Test
    void theTlsKeysOfAnotherPortShareARow() {
        String page = KeyPage.markdown(List.of(new DeclaredSettings(
                PluginKind.METRICS,
                "push",
                DeclaredSettings.resolve(List.of(
                        Setting.standard("client.crl", "ssl.crl"),
                        Setting.standard("client.ocsp", "ssl.ocsp"),
                        Setting.standard("client.auth", "ssl.clientAuth"),
                        new Setting("ssl.crl", "false", meaning("ssl.crl")),
                        new Setting("ssl.ocsp", "false", meaning("ssl.ocsp")),
                        new Setting("ssl.clientAuth", "none", meaning("ssl.clientAuth")))))));
        assertTrue(
                page.contains("\n| `metrics.push.ssl.crl`, `metrics.push.ssl.ocsp` | | Like the `ssl.*` keys"), page);
        // Another default needs a row of its own.
        assertTrue(page.contains("\n| `metrics.push.ssl.clientAuth` | `none` | "), page);
    }

    @Test
    void aPluginListsItsOwnSettings() {
        assertRow("| `storage.rocks.force` | `yes` | Whether \\| it waits. Also set by `forceSync`. |");
        assertRow("| `storage.rocks.more` | | Something else. |");
        assertRow("These plugins have no settings: auth world.");
    }

    @Test
    void aStandardSettingIsListedOnlyUnderItsKey() {
        assertTrue(PAGE.contains("| `preAllocSize` |") && !PAGE.contains("growth`"));
    }
}
