package io.zookit.kernel;

import io.zookit.config.NearestName;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings that one plugin declares, for a configuration reference.
 *
 * @param kind the kind of plugin
 * @param id the name that selects the plugin in the configuration
 * @param settings all declared settings; each has the key {@code <kind>.<id>.<name>}, unless it {@linkplain Setting#isStandard is standard}
 */
public record DeclaredSettings(PluginKind kind, String id, List<Setting> settings) {
    /**
     * Returns the settings with the defaults that they {@linkplain Setting#standard inherit}. One with a key of its own also inherits the description.
     *
     * @throws IllegalArgumentException if a setting refers to a standard key that does not exist
     */
    public static List<Setting> resolve(List<Setting> declared) {
        List<Setting> resolved = new ArrayList<>();
        for (Setting setting : declared) {
            Optional<String> key = setting.standardKey();
            resolved.add(key.isPresent() ? inherit(setting, key.get()) : setting);
        }
        return List.copyOf(resolved);
    }

    private static Setting inherit(Setting setting, String name) {
        Key key = KeyCatalogue.find(name).orElse(null);
        if (key == null || !key.name().equals(name)) {
            throw new IllegalArgumentException("the setting " + setting.name() + " refers to the unknown standard key "
                    + name + "." + NearestName.question(name, KeyCatalogue.names()));
        }
        // The default of a pattern applies to one key, but the setting holds the lines of all matching keys.
        boolean inheritsDefault = setting.defaultValue() == null
                && !key.isPattern()
                && !key.defaultValue().isEmpty();
        return new Setting(
                setting.name(),
                inheritsDefault ? key.defaultValue() : setting.defaultValue(),
                setting.isStandard() ? setting.description() : key.meaning(),
                setting.aliases());
    }
}
