package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.MapdbLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The record of which storage plugin owns a server's directories.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public final class StorageOwnership {
    /** The name of the record in the data directory. */
    public static final String FILE = io.zookit.storage.StorageOwnership.FILE;

    private final io.zookit.storage.StorageOwnership ownership;

    private StorageOwnership(io.zookit.storage.StorageOwnership ownership) {
        this.ownership = ownership;
    }

    /** Reads the record of a server's directories, which need not exist. */
    public static StorageOwnership read(Path data, Path log) throws IOException {
        return new StorageOwnership(io.zookit.storage.StorageOwnership.read(data, log));
    }

    /** Returns whether a storage is recognized without a record, or stores nothing. */
    public static boolean isStandard(String storage) {
        return io.zookit.storage.StorageOwnership.isStandard(storage);
    }

    /** Durably records the selected storage as the owner. Call this while the storage is open. */
    public static void claim(Config config, Storage storage) throws IOException {
        io.zookit.storage.StorageOwnership.claim(config, storage);
    }

    /** Returns the owner, unless it is a standard storage, or all paths that it has declared are gone. */
    public Optional<String> owner() throws IOException {
        return ownership.owner();
    }

    /** Returns the storages that have used the directories, except for the standard ones. */
    public List<String> storages() {
        return ownership.storages();
    }

    /** Returns the existing files and directories of a storage. */
    public List<Path> paths(String storage) throws IOException {
        return ownership.paths(storage).stream()
                .map(entry -> MapdbLayout.folderOf(storage, entry))
                .toList();
    }
}
