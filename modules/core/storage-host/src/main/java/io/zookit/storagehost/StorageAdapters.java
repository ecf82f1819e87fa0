package io.zookit.storagehost;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.RemoteStorageProvider;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storagehost.codec.EncodedStorage;
import io.zookit.storagehost.remote.RemoteStorage;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;

/** Builds what the server provides on top of any storage plugin. */
public final class StorageAdapters {
    /** The lock file in each directory of a {@link ByteStorage}. */
    public static final String LOCK_FILE = "zookit.lock";

    private StorageAdapters() {}

    /** Creates the unopened storage of a plugin. A plugin that keeps only bytes gets the server's formats on top. */
    public static Storage create(StorageProvider provider, PluginContext context) {
        return create(provider, context, () -> context);
    }

    /** @param unreported supplies the context of each further instance that reads the intact half of a damaged storage */
    public static Storage create(StorageProvider provider, PluginContext context, Supplier<PluginContext> unreported) {
        if (provider instanceof RemoteStorageProvider remote) {
            return new RemoteStorage(remote.remoteStorage(context), context);
        }
        if (!(provider instanceof ByteStorageProvider bytes)) {
            return provider.create(context);
        }
        Path data = context.dataDirectory().resolve(provider.id());
        Path log = context.logDirectory().resolve(provider.id() + "-log");
        return new LockedStorage(
                engine(bytes, context), () -> engine(bytes, unreported.get()), data, log, context.clock());
    }

    private static ByteStorage engine(ByteStorageProvider provider, PluginContext context) {
        return Objects.requireNonNull(provider.byteStorage(context), "byteStorage returned null");
    }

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
        Config.Builder builder = Config.builder()
                .set(BasicKey.PLUGIN_STORAGE.key(), storage)
                .dataDir(data)
                .set(BasicKey.DATA_LOG_DIR.key(), log.toAbsolutePath());
        server.entries().stream()
                .filter(entry -> entry.key().startsWith("storage."))
                .forEach(entry -> builder.set(entry.key(), entry.value()));
        return builder.build();
    }
}
