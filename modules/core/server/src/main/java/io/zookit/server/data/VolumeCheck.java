package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.DirectoryInventory;
import io.zookit.storagehost.RollbackMarker;
import io.zookit.storagehost.StorageOwnership;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.StoredData;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that the data directories are mounted and writable, or can be created. It creates nothing. */
final class VolumeCheck {
    /**
     * Subdirectories that do not indicate stored data: {@code lost+found} exists on a new volume, and {@code logs}
     * holds the server's log output if the installation is read-only.
     */
    private static final Set<String> NON_STORAGE_NAMES = Set.of("lost+found", "logs", Directories.STAGING);

    /** The sample's {@code dataDir}, which remains relative unless the file is in a writable installation. */
    private static final Path SAMPLE = Path.of("./run/data");

    private VolumeCheck() {}

    /** Returns why one of the directories cannot be used. */
    static Optional<String> problem(Config config, DirectoryInventory found) {
        for (Path directory : Directories.of(config)) {
            String problem =
                    Files.isDirectory(directory) ? ofExisting(config, found, directory) : ofMissing(config, directory);
            if (problem != null) {
                return Optional.of(problem);
            }
        }
        return Optional.empty();
    }

    /** With {@code datadir.autocreate=false}, an empty directory is more likely an unmounted volume than a new server. */
    private static @Nullable String ofExisting(Config config, DirectoryInventory found, Path directory) {
        String storage = StorageSelection.name(config);
        boolean isDataDir = directory.equals(config.dataDir());
        // Like ZooKeeper, a server writes only to its storage's directory in a separate dataLogDir.
        if (!Files.isWritable(directory)
                && (isDataDir
                        || found.pathsOf(storage).stream()
                                .noneMatch(path -> path.startsWith(directory) && Files.isWritable(path)))) {
            return directory.toAbsolutePath() + " is not writable by this user. Change its owner or mode, or set "
                    + (isDataDir ? "dataDir." : "dataLogDir.");
        }
        // A third-party storage may need no subdirectory.
        boolean isMounted = config.dataDirAutocreate()
                || storage.equals(StoredData.MEMORY)
                || hasStorageDirectory(config, found, directory)
                || (!StorageOwnership.isStandard(storage) && Files.exists(directory.resolve(StorageOwnership.FILE)));
        return isMounted
                ? null
                : directory.toAbsolutePath()
                        + " contains no storage directory, and datadir.autocreate=false. The volume may not be mounted. "
                        + remedy(config);
    }

    private static @Nullable String ofMissing(Config config, Path directory) {
        if (!config.dataDirAutocreate()) {
            return directory.toAbsolutePath() + " does not exist, and datadir.autocreate=false. " + remedy(config);
        }
        if (directory.equals(SAMPLE)) {
            return "dataDir=./run/data does not exist in " + Path.of("").toAbsolutePath()
                    + ", and the data may be in another working directory. Set dataDir to an absolute path.";
        }
        Path existing = directory.toAbsolutePath();
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing == null || (Files.isDirectory(existing) && Files.isWritable(existing))
                ? null
                : notCreatable(directory, existing + " is not a directory that this user can write to");
    }

    static String notCreatable(Path directory, String reason) {
        return directory.toAbsolutePath() + " cannot be created: " + reason
                + ". Correct dataDir, or its parent's mode.";
    }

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

    /** Returns whether a directory has a subdirectory for any storage plugin, because the selection may change between startups. */
    private static boolean hasStorageDirectory(Config config, DirectoryInventory found, Path directory) {
        // The server's own marker must not let a standalone server start empty.
        boolean hasOnlyMarker = config.mode() == Mode.STANDALONE
                && RollbackMarker.find(directory.resolve(StoredData.APACHE_FOLDER))
                        .isPresent()
                && !found.pathsOf(StoredData.MAPDB).contains(directory.resolve(StoredData.APACHE_FOLDER))
                && !StorageSelection.name(config).equals(StoredData.FILES);
        return found.entries().stream()
                .filter(entry -> directory.resolve(entry.getFileName()).equals(entry) && Files.isDirectory(entry))
                .map(entry -> String.valueOf(entry.getFileName()))
                .anyMatch(name -> !name.startsWith(".")
                        && !NON_STORAGE_NAMES.contains(name)
                        && !(hasOnlyMarker
                                && (name.equals(StoredData.APACHE_FOLDER) || SetAsideDirectories.isName(name))));
    }
}
