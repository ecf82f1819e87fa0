package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories that a running server writes to, with their identities. After an unmount, the same path leads to another
 * volume, and files that are written there disappear with the next mount. Not thread-safe.
 */
final class StorageFolders {
    private static final Logger LOG = LoggerFactory.getLogger(StorageFolders.class);

    private final Map<Path, Object> roots = new LinkedHashMap<>();

    /** Each directory precedes those inside it. */
    private final Map<Path, Object> folders = new LinkedHashMap<>();

    /** Whether deleted directories are created again. Storages other than the standard ones may delete their own. */
    private final boolean restores;

    /** Records the directories as they are now. */
    StorageFolders(Config config) {
        String storage = StorageSelection.name(config);
        String format = storage.substring(storage.lastIndexOf('+') + 1);
        restores = StorageOwnership.isStandard(format);
        try {
            for (Path root :
                    storage.endsWith("memory") ? List.<Path>of() : List.of(config.dataDir(), config.dataLogDir())) {
                roots.put(root, identity(root));
            }
            for (Path path :
                    StorageOwnership.read(config.dataDir(), config.dataLogDir()).paths(storage)) {
                if (restores || Files.exists(path.resolve(StorageAdapters.LOCK_FILE))) {
                    for (Path folder : List.of(
                            path,
                            storage.equals(format)
                                    ? MapdbLayout.folderOf(storage, path)
                                    : StoredData.folder(path, format))) {
                        folders.put(folder, identity(folder));
                    }
                }
            }
        } catch (IOException failure) {
            LOG.warn("Cannot list the storage directories in {}: {}", config.dataDir(), failure.toString());
        }
    }

    private static Object identity(Path directory) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(directory, BasicFileAttributes.class).fileKey(), directory);
    }

    /** Stops watching the storage's own directories, which are about to be moved. */
    void forgetFolders() {
        folders.clear();
    }

    /** Returns whether every directory exists, so that opening the storage creates none. */
    boolean areComplete() {
        return roots.keySet().stream().allMatch(Files::isDirectory)
                && folders.keySet().stream().allMatch(Files::isDirectory);
    }

    /** Like {@link #requireSame()}, only for the data directories. */
    void requireSameRoots() {
        roots.forEach(StorageFolders::requireSame);
    }

    /** Throws a {@link StorageException} if another directory has taken the place of one. */
    void requireSame() {
        requireSameRoots();
        folders.forEach(StorageFolders::requireSame);
    }

    private static void requireSame(Path directory, Object recorded) {
        try {
            if (!identity(directory).equals(recorded)) {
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
    void restore() {
        requireSame();
        for (Path folder : restores ? List.copyOf(folders.keySet()) : List.<Path>of()) {
            try {
                if (Files.notExists(folder)) {
                    Files.createDirectory(folder);
                    folders.put(folder, identity(folder));
                    Directories.force(folder.resolve(".."));
                    LOG.warn("The directory {} was deleted; created it again", folder);
                }
            } catch (IOException failure) {
                LOG.error("Cannot create the deleted directory {}: {}", folder, failure.toString());
            }
        }
    }
}
