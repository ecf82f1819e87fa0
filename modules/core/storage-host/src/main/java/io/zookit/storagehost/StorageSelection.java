package io.zookit.storagehost;

import io.zookit.config.Config;
import io.zookit.config.Origin;
import io.zookit.config.PluginDefaults;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.PluginKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads which storage plugin, codecs and wrappers a configuration selects. */
public final class StorageSelection {

    private StorageSelection() {}

    /** Returns the name of the selected storage: its id, preceded by those of its codecs, as in {@code encrypted+mapdb}. */
    public static String name(Config config) {
        return PluginDefaults.selection(config, PluginKind.STORAGE.word())
                .value()
                .replace(" ", "");
    }

    /** Returns the ids of the storage plugin and its codecs, innermost first. */
    public static List<String> format(Config config) {
        return List.of(name(config).split("\\+", -1)).reversed();
    }

    /** Returns the ids of the codecs, innermost first. */
    public static List<String> codecs(Config config) {
        return format(config).stream().skip(1).toList();
    }

    /** Returns the ids of the storage plugin, its codecs and its wrappers, innermost first. */
    public static List<String> layers(Config config) {
        List<String> layers = new ArrayList<>(format(config));
        String wrappers =
                BasicKey.PLUGIN_STORAGE_WRAPPERS.text(config).orElse("").replace(" ", "");
        if (!wrappers.isEmpty()) {
            layers.addAll(List.of(wrappers.split(",", -1)).reversed());
        }
        return layers;
    }

    /** Returns whether the operator has named the storage. */
    public static boolean isExplicit(Config config) {
        return config.entry(BasicKey.PLUGIN_STORAGE.key())
                .filter(entry -> !(entry.origin() instanceof Origin.Default))
                .isPresent();
    }

    /** Returns a configuration for the same data without its wrappers, which can be opened only for writing. */
    public static Config withoutWrappers(Config config) {
        return BasicKey.PLUGIN_STORAGE_WRAPPERS.text(config).isEmpty()
                ? config
                : config.withKeysOf(Config.of(Map.of()), BasicKey.PLUGIN_STORAGE_WRAPPERS::matches);
    }
}
