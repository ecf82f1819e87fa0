package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Key;
import io.zookit.config.KeyCatalogue;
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
                                .filter(row -> row.startsWith("| `" + key.name() + "` |"))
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
        assertTrue(PAGE.indexOf("| `flushDelay` |") > appendix);
    }

    private static String meaning(String key) {
        return KeyCatalogue.find(key).orElseThrow().meaning();
    }

    @Test
    void aRowHasTheDefaultTheDescriptionAndTheOrigin() {
        assertRow("| `tickTime` | `3000` | " + meaning("tickTime") + " (ms) | | |");
        assertRow("| `config.strict` | `false` | " + meaning("config.strict") + " Zookit only. (true or false) | | |");
        assertRow("| `sslQuorum` | " + meaning("sslQuorum") + " | no installed plugin uses it |");
    }

    @Test
    void aKeyThatPluginsHaveLeadsToTheirSettings() {
        assertTrue(PAGE.contains(" | `zookeeper.forceSync` | `storage.rocks.force` |\n"), PAGE);
        assertRow("| `storage.rocks.force` | `forceSync` | `yes` | Whether \\| it waits. |");
        assertRow("| `storage.rocks.more` | | | Something else. |");
        assertTrue(PAGE.contains("\nThese plugins have no settings: auth world.\n"), PAGE);
    }

    @Test
    void standardSettingAppearsOnlyInTheRowOfItsKey() {
        assertTrue(PAGE.contains(" | `zookeeper.preAllocSize` | `storage.rocks.growth` |\n"), PAGE);
        assertEquals(PAGE.indexOf("storage.rocks.growth"), PAGE.lastIndexOf("storage.rocks.growth"));
    }
}
