package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.kernel.StorageComparison;
import io.zookit.kernel.StoredData;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The directories a server keeps its data in, checked before anything is written. */
final class DataDirectories {
    /** Where Apache ZooKeeper keeps its log and snapshots. */
    private static final String APACHE_DATA = "version-2";

    /** The one storage that needs no folder. */
    private static final String IN_MEMORY = "memory";

    /** What a new volume has, and where log files go beside a read-only installation. */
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

    /** With {@code datadir.autocreate=false}, an empty directory is more likely an unmounted volume than a new server. */
    private static void validate(Config config, Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " does not exist, and datadir.autocreate=false. Create it, or correct dataDir.");
        }
        if (!Files.isWritable(directory)) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " is not writable by this user. Change its owner or mode, or set dataDir.");
        }
        if (!config.dataDirAutocreate() && keepsFiles(config) && !holdsFolders(directory)) {
            throw new DataDirectoryException(directory.toAbsolutePath()
                    + " has no folder of a storage in it, as if its volume were not mounted, and datadir.autocreate=false."
                    + " Mount it, or correct dataDir; for a new server run bin/zkServer-initialize.sh, or start once without"
                    + " datadir.autocreate=false.");
        }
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
        return !StorageComparison.storage(config).equals(IN_MEMORY);
    }

    /** Whichever storage it is for: the next start may choose another one. */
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
     * Refuses to start empty beside data that is meant to be served, whichever storage wrote it, and to serve data that went on in another
     * storage.
     *
     * @param storage the chosen one, open
     * @throws DataDirectoryException when another storage has data and the chosen one has none, or older data
     */
    static void refuseForeignData(Config config, Storage storage, StorageComparison comparison) {
        boolean ownData =
                storage.log().lastZxid() != 0 || !storage.snapshots().zxids().isEmpty();
        try {
            if (!ownData) {
                refuseAnyData(config, storage.location());
                return;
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
     * Rejects the data of any other storage. For a chosen storage that is empty.
     *
     * @param location of the chosen storage
     */
    static void refuseAnyData(Config config, String location) throws IOException {
        String own = StorageComparison.storage(config);
        for (Path directory : List.of(config.dataDir(), config.dataLogDir())) {
            for (StoredData foreign : Files.isDirectory(directory) ? StoredData.in(directory) : List.<StoredData>of()) {
                if (foreign.storage().equals(own)) {
                    // A storage may begin with an empty file.
                    continue;
                }
                throw new DataDirectoryException(
                        foreign.folder().toAbsolutePath() + " holds the data of "
                                + (foreign.folder().endsWith(APACHE_DATA)
                                        ? "an Apache ZooKeeper server"
                                        : "another storage")
                                + ", and "
                                + location
                                + " holds none of ours. Starting would serve an empty tree, so this server does not start."
                                + " Either choose the storage that reads it (plugin.storage=files for Apache's),"
                                + " or convert it (bin/zkTool.sh convert), or point dataDir to another directory to start empty.");
            }
        }
    }
}
