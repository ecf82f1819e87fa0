package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.StorageSelection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects whether another storage plugin has newer data in the server's directories than the selected one.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public final class StorageComparison {
    private final io.zookit.storage.StorageComparison comparison;

    /** @param source the source in which the plugins of the other storages are discovered */
    public StorageComparison(Config config, PluginSource source, Surroundings surroundings) {
        comparison = new io.zookit.storage.StorageComparison(
                config, other -> Plugins.loadStorage(other, source, surroundings), id -> true);
    }

    /** Returns the id of the storage that a configuration selects. */
    public static String storage(Config config) {
        return StorageSelection.name(config);
    }

    /** Returns the other storages that may have data, by name, each with its known directories. */
    public Map<String, List<StoredData>> others() throws IOException {
        Map<String, List<StoredData>> others = new TreeMap<>();
        comparison.others().forEach((storage, folders) -> others.put(storage, StoredData.of(folders)));
        return others;
    }

    /** Returns a message with remedies for each storage that has newer data than the selected one, which must be open. */
    public List<String> newerThan(Storage chosen) throws IOException {
        return comparison.newerThan(chosen);
    }
}
