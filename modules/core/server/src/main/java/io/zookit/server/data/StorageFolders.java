package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StorageStack;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories that a running server writes to, with their identities. After an unmount, the same path leads to another
 * volume, and files that are written there disappear with the next mount. Thread-safe.
 */
public final class StorageFolders {
    private static final Logger LOG = LoggerFactory.getLogger(StorageFolders.class);

    private final Map<Path, Object> roots = new LinkedHashMap<>();

    /** Each directory precedes those inside it. */
    private final Map<Path, Object> folders = new LinkedHashMap<>();

    private final DataDirectory directory;

    /** Whether deleted directories are created again. Storages other than the standard ones may delete their own. */
    private final boolean restores;

    StorageFolders(DataDirectory directory) {
        this.directory = directory;
        restores = StorageOwnership.isStandard(
                StorageSelection.format(directory.config()).get(0));
    }

    /** Records the directories as they are now. Until then, every check passes. */
    public synchronized void watch() {
        roots.clear();
        folders.clear();
        Config config = directory.config();
        try {
            for (Path root : directory.storage().endsWith(StoredData.MEMORY)
                    ? List.<Path>of()
                    : List.of(config.dataDir(), config.dataLogDir())) {
                roots.put(root, Directories.identity(root));
            }
            for (Path path : directory.paths()) {
                if (restores || Files.exists(path.resolve(StorageAdapters.LOCK_FILE))) {
                    Path inner = restores ? new StorageStack(config).folder(path.resolveSibling("")) : path;
                    for (Path folder : List.of(path, inner)) {
                        folders.put(folder, Directories.identity(folder));
                    }
                }
            }
        } catch (IOException | StorageException failure) {
            LOG.warn("Cannot list the storage directories in {}: {}", config.dataDir(), failure.toString());
        }
    }

    /** Stops watching the storage's own directories, which are about to be moved. */
    synchronized void release() {
        requireSame(false);
        folders.clear();
    }

    /** Returns whether every directory exists, so that opening the storage creates none. */
    public synchronized boolean areComplete() {
        return roots.keySet().stream().allMatch(Files::isDirectory)
                && folders.keySet().stream().allMatch(Files::isDirectory);
    }

    /**
     * Throws a {@link StorageException} if another directory has taken the place of one, for example after an unmount.
     *
     * @param isWaiting whether the member waits for its repair. An operator may then replace the storage's own directories
     */
    public synchronized void requireSame(boolean isWaiting) {
        roots.forEach(StorageFolders::requireSame);
        if (!isWaiting) {
            folders.forEach(StorageFolders::requireSame);
        }
    }

    private static void requireSame(Path directory, Object recorded) {
        try {
            if (!Directories.identity(directory).equals(recorded)) {
                throw new StorageException(
                        directory
                                + " is no longer the directory that this server has opened. Its volume was unmounted, or"
                                + " it was replaced. Mount the volume, and start the server again",
                        null);
            }
        } catch (IOException missingOrFailing) {
            LOG.debug("Nothing can be written to {}: {}", directory, missingOrFailing.toString());
        }
    }

    /** Creates deleted directories again, so that a new snapshot can be written, but never the data directories themselves. */
    public synchronized void restore() {
        requireSame(false);
        for (Path folder : restores ? List.copyOf(folders.keySet()) : List.<Path>of()) {
            try {
                if (Files.notExists(folder)) {
                    Files.createDirectory(folder);
                    folders.put(folder, Directories.identity(folder));
                    Directories.force(folder.resolve(".."));
                    LOG.warn("The directory {} was deleted; created it again", folder);
                }
            } catch (IOException failure) {
                LOG.error("Cannot create the deleted directory {}: {}", folder, failure.toString());
            }
        }
        if (!folders.isEmpty()) {
            directory.updateRollbackMarker();
        }
    }
}
