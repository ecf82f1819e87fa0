package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries of {@code version-2} that make Apache ZooKeeper fail on the data of another storage, instead of serving an empty tree.
 *
 * <ul>
 *   <li>Beside {@code version-2/mapdb-1}, it is the guard: a directory that ZooKeeper and earlier releases take for an unreadable log.
 *   <li>For data outside {@code version-2}, it is a file that ZooKeeper takes for its oldest snapshot. ZooKeeper exits if it can load no
 *       other, so real files beside it work. Every release of Zookit ignores that name. The flat layout has this file only while
 *       its data is being replaced, because jobs would take it for a snapshot.
 * </ul>
 */
public final class RollbackMarker {
    /** ZooKeeper parses the suffix as a signed zxid, of which only -1 means that the file is no snapshot. */
    static final String NAME = "snapshot.-2";

    /** The name of the guard. ZooKeeper writes no zxid with a leading zero. */
    static final String GUARD = "log.00";

    /** ZooKeeper skips a snapshot unless it ends with the serialized path of the root. */
    private static final String SNAPSHOT_END = "\0\0\0\1/";

    private static final String GUARD_CONTENT = """
            The data of this server is in ../mapdb-1, in a format of Zookit.
            This directory keeps other servers from starting without it. To return to Apache ZooKeeper, run:

                zkTool.sh convert PATH/zoo.cfg files:PATH/zoo.cfg
            """;

    private static final String CONTENT =
            "The data of this server is in a format of Zookit, which ../storage-owner names.\n"
                    + "This file keeps Apache ZooKeeper from starting without it. To return to ZooKeeper, run:\n\n"
                    + "    zkTool.sh convert PATH/zoo.cfg files:PATH/zoo.cfg\n\n" + SNAPSHOT_END;

    private RollbackMarker() {}

    /** Returns the path of the marker in a data directory. */
    public static Path in(Path dataDir) {
        return StoredData.apacheFolder(dataDir).resolve(NAME);
    }

    /** Returns the guard or the marker in a {@code version-2}. */
    public static Optional<Path> find(Path folder) {
        return Stream.of(GUARD, NAME).map(folder::resolve).filter(Files::exists).findFirst();
    }

    /** Deletes the guard and the marker in a {@code version-2}. */
    public static void deleteIn(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(NAME));
        Directories.delete(folder.resolve(GUARD));
    }

    /** Writes the guards or the marker that the data needs, and then deletes the others. */
    public static void update(Config config) throws IOException {
        boolean isGuarded = writeGuards(config);
        StorageOwnership ownership = StorageOwnership.read(config);
        String owner = ownership.recordedOwner().orElse(null);
        if (owner == null) {
            return;
        }
        List<Path> roots = Directories.of(config);
        Path marker = in(config.dataDir());
        boolean isFiles = owner.equals(StoredData.FILES);

        if (isFiles || ownership.paths(owner).contains(marker.resolveSibling(""))) {
            // In the flat layout, the data itself stops ZooKeeper, but a member has none until its repair ends.
            if (Files.exists(marker)
                    && (isGuarded || !owner.equals(StoredData.MAPDB) || MapdbLayout.hasData(roots, owner))) {
                Files.delete(marker);
            }
        } else if (!MapdbLayout.hasData(roots, StoredData.FILES)) {
            write(config.dataDir());
        }
        for (Path root : roots) {
            Path folder = StoredData.apacheFolder(root);
            if (isFiles) {
                // The value remains if ZooKeeper's files were copied to a server that had started empty.
                Files.deleteIfExists(folder.resolve(MapdbLayout.FLAT_VALUE));
            }
            if (!isGuarded && Files.isDirectory(folder.resolve(GUARD))) {
                Directories.delete(folder.resolve(GUARD));
                Directories.force(folder);
            }
        }
    }

    /** Durably writes the guard beside each {@code version-2/mapdb-1}, and returns whether there is any. */
    public static boolean writeGuards(Config config) throws IOException {
        List<Path> guards = Directories.of(config).stream()
                .map(MapdbLayout.INNER::folder)
                .filter(folder -> Files.isDirectory(folder)
                        && !StorageSelection.name(config).equals(StoredData.FILES))
                .map(folder -> folder.resolveSibling(GUARD))
                .toList();
        for (Path guard : guards) {
            Directories.create(guard);
            // ZooKeeper would delete an empty guard. Purge jobs delete old files, and some backups omit empty
            // directories, so it has both.
            Directories.create(guard.resolve("keep"));
            if (Files.notExists(guard.resolve("README"))) {
                Directories.replaceFile(guard, "README", GUARD_CONTENT);
            }
        }
        return !guards.isEmpty();
    }

    /** Durably writes the marker, unless it is intact, or a file named {@code version-2} already has its effect. */
    static void write(Path dataDir) throws IOException {
        Path folder = StoredData.apacheFolder(dataDir);
        boolean isIntact = Files.exists(in(dataDir))
                && Files.readString(in(dataDir), StandardCharsets.ISO_8859_1).equals(CONTENT);
        if (!isIntact && !Files.isRegularFile(folder)) {
            Directories.create(folder);
            Directories.replaceFile(folder, NAME, CONTENT);
        }
    }
}
