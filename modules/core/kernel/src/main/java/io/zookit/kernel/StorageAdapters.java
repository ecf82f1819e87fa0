package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageCodec;
import java.nio.file.Path;

/**
 * Builds what the server provides on top of any storage plugin.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public final class StorageAdapters {
    private StorageAdapters() {}

    /** Returns an unopened storage that passes the content of another unopened one through a codec. */
    public static Storage encoded(Storage storage, String codecId, StorageCodec codec) {
        return io.zookit.storage.StorageAdapters.encoded(storage, codecId, codec);
    }

    /** Returns the archive of an open storage. */
    public static StorageArchive archive(Storage open) {
        return io.zookit.storage.StorageAdapters.archive(open);
    }

    /** Returns a configuration for a storage in the given directories, with the storage settings of a server. */
    public static Config configuration(Config server, String storage, Path data, Path log) {
        return io.zookit.storage.StorageAdapters.configuration(server, storage, data, log);
    }
}
