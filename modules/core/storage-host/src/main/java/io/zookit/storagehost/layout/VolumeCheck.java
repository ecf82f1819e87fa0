package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the data directories are mounted and writable, or can be created. It creates nothing. */
public final class VolumeCheck {
    /**
     * Subdirectories that do not indicate stored data: {@code lost+found} exists on a new volume, and {@code logs}
     * holds the server's log output if the installation is read-only.
     */
    private static final Set<String> NON_STORAGE_NAMES = Set.of("lost+found", "logs", Directories.STAGING);

    /** The sample's {@code dataDir}, which remains relative unless the file is in a writable installation. */
    private static final Path SAMPLE = Path.of("./run/data");

    private VolumeCheck() {}

    /** Returns why one of the directories cannot be used. */
    public static Optional<Refusal> problem(Config config, DirectoryInventory found) {
        for (Path directory : Directories.of(config)) {
            Refusal problem =
                    Files.isDirectory(directory) ? ofExisting(config, found, directory) : ofMissing(config, directory);
            if (problem != null) {
                return Optional.of(problem);
            }
        }
        return Optional.empty();
    }

    /** With {@code datadir.autocreate=false}, an empty directory is more likely an unmounted volume than a new server. */
    private static @Nullable Refusal ofExisting(Config config, DirectoryInventory found, Path directory) {
        String storage = StorageSelection.name(config);
        boolean isDataDir = directory.equals(config.dataDir());
        // Like ZooKeeper, a server writes only to its storage's directory in a separate dataLogDir.
        if (!Files.isWritable(directory)
                && (isDataDir
                        || found.copyOf(storage).entries().stream()
                                .noneMatch(path -> path.startsWith(directory) && Files.isWritable(path)))) {
            return new Refusal.NotWritable(directory);
        }
        // A third-party storage may need no subdirectory.
        boolean isMounted = config.dataDirAutocreate()
                || storage.equals(StoredData.MEMORY)
                || hasStorageDirectory(config, found, directory)
                || (!StorageOwnership.isStandard(storage) && Files.exists(directory.resolve(StorageOwnership.FILE)));
        return isMounted ? null : new Refusal.NotMounted(directory, true);
    }

    private static @Nullable Refusal ofMissing(Config config, Path directory) {
        if (!config.dataDirAutocreate()) {
            return new Refusal.NotMounted(directory, false);
        }
        if (directory.equals(SAMPLE)) {
            return new Refusal.SampleDirectoryMissing();
        }
        Path existing = directory.toAbsolutePath();
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing == null || (Files.isDirectory(existing) && Files.isWritable(existing))
                ? null
                : new Refusal.NotCreatable(directory, existing);
    }

    /** Returns whether a directory has a subdirectory for any storage plugin, because the selection may change between startups. */
    private static boolean hasStorageDirectory(Config config, DirectoryInventory found, Path directory) {
        // The server's own marker must not let a standalone server start empty.
        boolean hasOnlyMarker = config.mode() == Mode.STANDALONE
                && RollbackMarker.find(StoredData.apacheFolder(directory)).isPresent()
                && !found.copyOf(StoredData.MAPDB).entries().contains(StoredData.apacheFolder(directory))
                && !StorageSelection.name(config).equals(StoredData.FILES);
        return found.entries().stream()
                .filter(entry -> directory.resolve(entry.getFileName()).equals(entry) && Files.isDirectory(entry))
                .map(Directories::nameOf)
                .anyMatch(name -> !name.startsWith(".")
                        && !NON_STORAGE_NAMES.contains(name)
                        && !(hasOnlyMarker
                                && (name.equals(StoredData.APACHE_FOLDER) || SetAsideDirectories.isName(name))));
    }
}
