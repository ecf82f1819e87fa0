package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.spi.PluginKind;
import io.zookit.storage.StorageOwnership;
import java.util.function.Predicate;

/** Identifies the directories that storage plugins have written before there was a record of the owner. */
public final class InstalledStorages {
    private InstalledStorages() {}

    /** Returns a test for the id of an installed storage other than the standard ones. Each call discovers the plugins. */
    public static Predicate<String> of(Config config, PluginSource source) {
        return id -> !StorageOwnership.isStandard(id)
                && Plugins.list(config, source).stream()
                        .anyMatch(plugin -> plugin.kind() == PluginKind.STORAGE
                                && plugin.id().equals(id));
    }
}
