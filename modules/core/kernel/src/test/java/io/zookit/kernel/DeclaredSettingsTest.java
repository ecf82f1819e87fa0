package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeclaredSettingsTest {
    private static Setting resolve(Setting setting) {
        return DeclaredSettings.resolve(List.of(setting)).get(0);
    }

    @Test
    void standardSettingInheritsItsDefault() {
        assertEquals("yes", resolve(Setting.standard("sync", "forceSync")).defaultValue());
        assertEquals(
                "no",
                resolve(Setting.standard("sync", "forceSync").withDefault("no")).defaultValue());
    }

    @Test
    void patternsAndKeysWithoutDefaultGiveNoDefault() {
        assertNull(inheritedDefault("weight.N"));
        assertNull(inheritedDefault("superUser"));
    }

    private static @Nullable String inheritedDefault(String key) {
        return resolve(Setting.standard("any", key)).defaultValue();
    }

    @Test
    void anAliasInheritsNothingByItself() {
        Setting own = new Setting("sync", null, "Syncs.", List.of("forceSync"));
        assertEquals(own, resolve(own));
    }

    @Test
    void unknownKeyIsRejectedWithASuggestion() {
        assertEquals(
                "the setting sync refers to the unknown standard key forceSink. Did you mean forceSync?",
                assertThrows(IllegalArgumentException.class, () -> resolve(Setting.standard("sync", "forceSink")))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> resolve(Setting.standard("port", "metricsProvider.port")));
    }
}
