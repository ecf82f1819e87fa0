package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates the data directories before anything is written to them. */
final class DataDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);

    /** The subdirectory in which Apache ZooKeeper stores its log and snapshots. */
    private static final String APACHE_DATA = "version-2";

    /** The only storage plugin that needs no directory. */
    private static final String IN_MEMORY = "memory";

    /**
     * Subdirectories that do not indicate stored data: {@code lost+found} exists on a new volume, and {@code logs}
     * holds the server's log output if the installation is read-only.
     */
    private static final Set<String> NO_STORAGE = Set.of("lost+found", "logs");

    private DataDirectories() {}

    /**
     * Validates the directories and creates missing ones.
     *
     * @throws DataDirectoryException if one cannot be used
     */
    static void prepare(Config config) {
        for (Path directory : List.of(config.dataDir(), config.dataLogDir())) {
            if (!Files.isDirectory(directory) && config.dataDirAutocreate()) {
                create(directory);
            }
            validate(config, directory);
        }
    }

    /**
     * Validates the directories like {@link #prepare}, but creates nothing.
     *
     * @throws DataDirectoryException if one cannot be used
     */
    static void validate(Config config) {
        for (Path directory : List.of(config.dataDir(), config.dataLogDir())) {
            if (!Files.isDirectory(directory) && config.dataDirAutocreate()) {
                validateCreatable(directory);
            } else {
                validate(config, directory);
            }
        }
    }

    /**
     * Checks that a directory exists and is writable. With {@code datadir.autocreate=false}, it must also contain a
     * storage subdirectory, because an empty directory is more likely an unmounted volume than a new server.
     */
    private static void validate(Config config, Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new DataDirectoryException(
                    directory.toAbsolutePath() + " does not exist, and datadir.autocreate=false. " + remedy(config));
        }
        if (!Files.isWritable(directory)) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " is not writable by this user. Change its owner or mode, or set "
                    + (directory.equals(config.dataDir()) ? "dataDir." : "dataLogDir."));
        }
        if (!config.dataDirAutocreate()
                && keepsFiles(config)
                && !holdsFolders(directory)
                && !Files.exists(directory.resolve(StorageOwnership.FILE))) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " contains no storage directory, and datadir.autocreate=false. The volume may not be mounted. "
                    + remedy(config));
        }
    }

    /** Does not suggest zkServer-initialize.sh to a member, which could then vote although it has lost its data. */
    private static String remedy(Config config) {
        String folders = Stream.of(config.dataDir(), config.dataLogDir())
                .distinct()
                .map(directory -> " \"" + directory.toAbsolutePath().resolve(APACHE_DATA) + "\"")
                .collect(Collectors.joining());
        return "Mount the volume, or correct dataDir or dataLogDir. "
                + (config.ensemble().members().isEmpty()
                        ? "For a new server, run bin/zkServer-initialize.sh."
                        : "To start this member without data, run: mkdir -p" + folders);
    }

    private static void validateCreatable(Path directory) {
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

    private static boolean keepsFiles(Config config) {
        return !StorageSelection.name(config).equals(IN_MEMORY);
    }

    /**
     * Returns whether a directory has a subdirectory for any storage plugin. The selected plugin may change between
     * starts.
     */
    private static boolean holdsFolders(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isDirectory)
                    .map(entry -> String.valueOf(entry.getFileName()))
                    .anyMatch(name -> !name.startsWith(".") && !NO_STORAGE.contains(name));
        } catch (IOException unreadable) {
            throw new DataDirectoryException(directory.toAbsolutePath() + " cannot be read: " + unreadable
                    + ". Change its owner or mode, or set dataDir.");
        }
    }

    private static void create(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException failure) {
            throw notCreatable(directory, failure.toString());
        }
    }

    /**
     * Fails startup if the server would ignore another storage plugin's data, either by starting empty or by serving
     * older data.
     *
     * @param storage the selected storage, already open
     * @throws DataDirectoryException if another storage has data, and the selected one has no data or older data
     */
    static void refuseForeignData(Config config, Storage storage, StorageComparison comparison) {
        boolean ownData =
                storage.log().lastZxid() != 0 || !storage.snapshots().zxids().isEmpty();
        try {
            if (!ownData) {
                refuseAnyData(config, storage.location());
            }
            List<String> newer = comparison.newerThan(storage);
            if (!newer.isEmpty()) {
                throw new DataDirectoryException(
                        String.join("\n", newer) + ". This server would serve the older data, so it does not start.");
            }
        } catch (IOException unreadable) {
            throw new DataDirectoryException(
                    config.dataDir().toAbsolutePath() + " cannot be searched for data: " + unreadable);
        }
    }

    /**
     * Fails if any other storage has data. Called if the selected storage is empty.
     *
     * @param location the location of the selected storage
     */
    static void refuseAnyData(Config config, String location) throws IOException {
        String own = StorageSelection.name(config);
        List<Path> ownPaths =
                StorageOwnership.read(config.dataDir(), config.dataLogDir()).paths(own);
        for (Path directory : List.of(config.dataDir(), config.dataLogDir())) {
            for (StoredData foreign : Files.isDirectory(directory) ? StoredData.in(directory) : List.<StoredData>of()) {
                if (foreign.storage().equals(own) || ownPaths.contains(foreign.folder())) {
                    // Skip the selected storage's own directory: even an empty storage may already have created a file.
                    continue;
                }
                throw new DataDirectoryException(
                        foreign.folder().toAbsolutePath() + " holds the data of "
                                + (foreign.folder().endsWith(APACHE_DATA)
                                        ? "an Apache ZooKeeper server"
                                        : "another storage")
                                + ", and "
                                + location
                                + " contains none for the selected storage. Starting would serve an empty tree, so this server does not"
                                + " start. Either select the storage that reads the data (plugin.storage=files for Apache's), or"
                                + " convert the data (bin/zkTool.sh convert), or move that directory out of dataDir to start empty.");
            }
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

    /** Returns a warning for each {@code version-2} directory that still has data although another storage is in use. */
    static List<String> outdatedApacheData(Config config) {
        List<String> warnings = new ArrayList<>();
        try {
            String storage = StorageSelection.name(config);
            List<Path> own =
                    StorageOwnership.read(config.dataDir(), config.dataLogDir()).paths(storage);
            for (Path directory : new LinkedHashSet<>(List.of(config.dataDir(), config.dataLogDir()))) {
                Path folder = directory.resolve(APACHE_DATA);
                if (!own.isEmpty()
                        && !own.contains(folder)
                        && Files.isDirectory(folder)
                        && !new StoredData(folder, 0).files().isEmpty()) {
                    warnings.add(
                            folder + " is no longer updated, because the storage is " + storage
                                    + ". A backup job that copies it saves outdated data."
                                    + " Switch such jobs to bin/zkTool.sh backup, and move the directory away; a rollback does not need it");
                }
            }
        } catch (IOException unreadable) {
            warnings.add("Cannot check for an outdated " + APACHE_DATA + " directory: " + unreadable);
        }
        return warnings;
    }
}
