package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.server.repair.DataSwap;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.Directories;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.RollbackMarker;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates the data directories before anything is written to them. */
final class DataDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);

    /** The only storage plugin that needs no directory. */
    private static final String IN_MEMORY = "memory";

    /**
     * Subdirectories that do not indicate stored data: {@code lost+found} exists on a new volume, and {@code logs}
     * holds the server's log output if the installation is read-only.
     */
    private static final Set<String> NON_STORAGE_NAMES = Set.of("lost+found", "logs");

    /** The sample's {@code dataDir}, which remains relative unless the file is in a writable installation. */
    private static final Path SAMPLE = Path.of("./run/data");

    private DataDirectories() {}

    /** Creates the missing directories, which have been validated. */
    static void create(Config config) {
        for (Path directory : Directories.of(config)) {
            if (!Files.isDirectory(directory)) {
                create(directory);
            }
        }
    }

    /**
     * Validates the directories, and creates nothing.
     *
     * @throws DataDirectoryException if one cannot be used
     */
    static void validate(Config config, DirectoryInventory inventory) {
        for (Path directory : Directories.of(config)) {
            if (!Files.isDirectory(directory) && config.dataDirAutocreate()) {
                validateCreatable(directory);
            } else {
                validate(config, inventory, directory);
            }
        }
    }

    /**
     * Checks that a directory exists and is writable. With {@code datadir.autocreate=false}, it must also contain a
     * storage subdirectory, because an empty directory is more likely an unmounted volume than a new server.
     */
    private static void validate(Config config, DirectoryInventory inventory, Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new DataDirectoryException(
                    directory.toAbsolutePath() + " does not exist, and datadir.autocreate=false. " + remedy(config));
        }
        // Like ZooKeeper, a server writes only to its storage's directory in a separate dataLogDir.
        boolean hasWritableLogFolder = !directory.equals(config.dataDir())
                && inventory.pathsOf(StorageSelection.name(config)).stream()
                        .anyMatch(path -> path.startsWith(directory) && Files.isWritable(path));
        if (!Files.isWritable(directory) && !hasWritableLogFolder) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " is not writable by this user. Change its owner or mode, or set "
                    + (directory.equals(config.dataDir()) ? "dataDir." : "dataLogDir."));
        }
        if (!config.dataDirAutocreate()
                && usesFiles(config)
                && !hasStorageDirectory(config, inventory, directory)
                && !isClaimedByPlugin(config, directory)) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " contains no storage directory, and datadir.autocreate=false. The volume may not be mounted. "
                    + remedy(config));
        }
    }

    /** Returns whether a third-party storage is selected and the directory has an ownership record. Such a storage may need no subdirectory. */
    private static boolean isClaimedByPlugin(Config config, Path directory) {
        return !StorageOwnership.isStandard(StorageSelection.name(config))
                && Files.exists(directory.resolve(StorageOwnership.FILE));
    }

    /** Does not suggest zkServer-initialize.sh to a member, which could then vote although it has lost its data. */
    private static String remedy(Config config) {
        String folders = Stream.of(config.dataDir(), config.dataLogDir())
                .distinct()
                .map(directory -> " \"" + directory.toAbsolutePath().resolve(StoredData.APACHE_FOLDER) + "\"")
                .collect(Collectors.joining());
        return "Mount the volume, or correct dataDir or dataLogDir. "
                + (config.mode() == Mode.STANDALONE
                        ? "For a new server, run bin/zkServer-initialize.sh."
                        : "To start this member without data, run: mkdir -p" + folders);
    }

    private static void validateCreatable(Path directory) {
        if (directory.equals(SAMPLE)) {
            throw new DataDirectoryException(
                    "dataDir=./run/data does not exist in " + Path.of("").toAbsolutePath()
                            + ", and the data may be in another working directory. Set dataDir to an absolute path.");
        }
        Path existing = directory.toAbsolutePath();
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        if (existing != null && !(Files.isDirectory(existing) && Files.isWritable(existing))) {
            throw notCreatable(directory, existing + " is not a directory that this user can write to");
        }
    }

    private static DataDirectoryException notCreatable(Path directory, String reason) {
        return new DataDirectoryException(directory.toAbsolutePath() + " cannot be created: " + reason
                + ". Correct dataDir, or its parent's mode.");
    }

    private static boolean usesFiles(Config config) {
        return !StorageSelection.name(config).equals(IN_MEMORY);
    }

    /**
     * Returns whether a directory has a subdirectory for any storage plugin. The selected plugin may change between
     * starts.
     */
    private static boolean hasStorageDirectory(Config config, DirectoryInventory inventory, Path directory) {
        // The server's own marker must not let a standalone server start empty.
        boolean hasOnlyMarker = config.mode() == Mode.STANDALONE
                && RollbackMarker.find(directory.resolve(StoredData.APACHE_FOLDER))
                        .isPresent()
                && Files.notExists(MapdbLayout.inside(directory))
                && !StorageSelection.name(config).equals(StoredData.FILES);
        return inventory.entries().stream()
                .filter(entry -> directory.resolve(entry.getFileName()).equals(entry) && Files.isDirectory(entry))
                .filter(entry -> !(hasOnlyMarker && entry.endsWith(StoredData.APACHE_FOLDER)))
                .map(entry -> String.valueOf(entry.getFileName()))
                .anyMatch(name -> !name.startsWith(".")
                        && !NON_STORAGE_NAMES.contains(name)
                        && !name.equals(DataSwap.STAGING)
                        && !(hasOnlyMarker && SetAsideDirectories.isName(name)));
    }

    private static void create(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException failure) {
            throw notCreatable(directory, failure.toString());
        }
    }

    /** Records the open storage as the owner of the directories. A full disk must not keep the server from starting. */
    static void claim(Config config, Storage storage) {
        try {
            StorageOwnership.claim(config, storage);
        } catch (IOException unwritable) {
            LOG.warn(
                    "Cannot record the storage plugin in {}: {}. Keep plugin.storage in the configuration; the next startup retries",
                    config.dataDir(),
                    unwritable.toString());
        }
    }

    /** Returns a warning if the operator may rely on a job that cannot purge the selected storage. */
    static Optional<String> purgeWarning(Config config) {
        String storage = StorageSelection.name(config);
        boolean isPurged = config.autopurgePurgeIntervalHours() > 0
                || storage.equals(StoredData.FILES)
                || StorageSelection.format(config).get(0).equals(IN_MEMORY);
        String warning = "autopurge is off, and neither ZooKeeper's PurgeTxnLog nor a job on version-2/log.* purges "
                + storage + ". Set autopurge.purgeInterval=1, or schedule Zookit's bin/zkCleanup.sh";
        return isPurged ? Optional.empty() : Optional.of(warning);
    }

    static DataDirectoryException unsearchable(Config config, IOException cause) {
        return new DataDirectoryException(config.dataDir().toAbsolutePath() + " cannot be searched for data: " + cause
                + (cause instanceof AccessDeniedException ? ". Change its owner or mode." : ""));
    }

    /** Updates the {@link RollbackMarker}. A full disk must not keep the server from starting. */
    static void updateRollbackMarker(Config config) {
        try {
            if (usesFiles(config) && !EnsembleKey.SHADOW_ENABLED.flag(config)) {
                RollbackMarker.update(config);
            }
        } catch (IOException unwritable) {
            LOG.warn(
                    "Cannot update the marker in {}: {}. Without it, Apache ZooKeeper would start empty in this directory; the next startup retries",
                    config.dataDir().resolve(StoredData.APACHE_FOLDER),
                    unwritable.toString());
        }
    }
}
