package io.zookit.storage;

import io.zookit.config.Config;
import io.zookit.config.Origin;
import io.zookit.config.PluginDefaults;
import io.zookit.spi.PluginKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Reads which storage plugin, codecs and wrappers a configuration selects. */
public final class StorageSelection {
    /** The key that names the storage. Without it, {@link StorageResolver} decides. */
    public static final String KEY = "plugin.storage";

    /** The key that lists the wrappers. */
    public static final String WRAPPERS_KEY = "plugin.storageWrappers";

    private StorageSelection() {}

    /** Returns the name of the selected storage: its id, preceded by those of its codecs, as in {@code encrypted+mapdb}. */
    public static String name(Config config) {
        return PluginDefaults.selection(config, PluginKind.STORAGE.word())
                .value()
                .replace(" ", "");
    }

    /** Returns the ids of the storage plugin and its codecs, innermost first. */
    public static List<String> format(Config config) {
        return reversed(name(config).split("\\+", -1));
    }

    /** Returns the ids of the codecs, innermost first. */
    public static List<String> codecs(Config config) {
        return format(config).stream().skip(1).toList();
    }

    /** Returns the ids of the storage plugin, its codecs and its wrappers, innermost first. */
    public static List<String> layers(Config config) {
        List<String> layers = format(config);
        String wrappers = config.text(WRAPPERS_KEY).orElse("").replace(" ", "");
        if (!wrappers.isEmpty()) {
            layers.addAll(reversed(wrappers.split(",", -1)));
        }
        return layers;
    }

    private static List<String> reversed(String[] ids) {
        List<String> list = new ArrayList<>(List.of(ids));
        Collections.reverse(list);
        return list;
    }

    /** Returns whether the operator has named the storage. */
    public static boolean isExplicit(Config config) {
        return config.entry(KEY)
                .filter(entry -> !(entry.origin() instanceof Origin.Default))
                .isPresent();
    }

    /** Returns a configuration for the same data without its wrappers, which can be opened only for writing. */
    public static Config withoutWrappers(Config config) {
        return config.text(WRAPPERS_KEY).isEmpty()
                ? config
                : config.withKeysOf(Config.of(Map.of()), WRAPPERS_KEY::equals);
    }
}
