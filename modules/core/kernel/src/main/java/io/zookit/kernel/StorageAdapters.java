package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.kernel.codec.EncodedStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageCodec;
import java.nio.file.Path;

/** Builds what the server provides on top of any storage plugin. */
public final class StorageAdapters {
    private StorageAdapters() {}

    /** Returns an unopened storage that passes the content of another unopened one through a codec. */
    public static Storage encoded(Storage storage, String codecId, StorageCodec codec) {
        return new EncodedStorage(storage, codecId, codec);
    }

    /** Returns the archive of an open storage: its own, or one that reads its log and snapshots while it stays open. */
    public static StorageArchive archive(Storage open) {
        return open.archive().orElseGet(() -> new LogArchive(open));
    }

    /** Returns a configuration for a storage in the given directories, with the storage settings of a server. */
    public static Config configuration(Config server, String storage, Path data, Path log) {
        Config.Builder builder =
                Config.builder().set("plugin.storage", storage).dataDir(data).set("dataLogDir", log.toAbsolutePath());
        server.entries().stream()
                .filter(entry -> entry.key().startsWith("storage."))
                .forEach(entry -> builder.set(entry.key(), entry.value()));
        return builder.build();
    }
}
