package io.zookit.storage;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/**
 * Decides where the storage {@code mapdb} has its folder. A new data directory has it inside {@code version-2}, so that jobs which
 * copy, restore or delete that directory act on the data. A folder beside {@code version-2} stays there, where earlier releases find it.
 */
public final class MapdbLayout {
    public static final String FOLDER = "mapdb-1";

    private MapdbLayout() {}

    /** Returns the folder inside the {@code version-2} of a data directory. */
    public static Path inside(Path root) {
        return root.resolve(StoredData.APACHE_FOLDER).resolve(FOLDER);
    }

    /** Returns whether the folders are inside {@code version-2}, or will be created there. */
    public static boolean isInside(Config config) {
        List<Path> roots = Directories.of(config);
        // Rebuilt data gets the layout of the data that it replaces.
        List<Path> destinations = roots.stream()
                .map(root -> root.endsWith(Directories.STAGING) ? root.resolveSibling("") : root)
                .toList();
        return destinations.stream().anyMatch(root -> Files.isDirectory(inside(root)))
                || (destinations.stream().noneMatch(MapdbLayout::staysBeside)
                        && roots.stream().noneMatch(MapdbLayout::hasApacheData));
    }

    private static boolean staysBeside(Path root) {
        Path apache = root.resolve(StoredData.APACHE_FOLDER);
        // While a repair has set the folder aside, only the guard shows where it was.
        boolean wasBeside = Files.exists(root.resolve(ReplacementJournal.REPAIR_FILE))
                && !Files.exists(apache.resolve(RollbackMarker.GUARD));
        boolean isBlocked = Files.exists(apache) && !(Files.isDirectory(apache) && Files.isWritable(apache));
        return Files.exists(root.resolve(FOLDER), LinkOption.NOFOLLOW_LINKS) || wasBeside || isBlocked;
    }

    /**
     * Returns whether a directory has data in ZooKeeper's format. A tool that looks for the wrong storage must create nothing among the files of a
     * running ZooKeeper.
     */
    private static boolean hasApacheData(Path root) {
        try {
            return FolderContent.of(root.resolve(StoredData.APACHE_FOLDER)).hasData();
        } catch (IOException unreadable) {
            throw new StorageException(root + " cannot be searched for data: " + unreadable, unreadable);
        }
    }

    /** Returns whether a {@code version-2}, or a copy of one, contains the folder. */
    public static boolean isIn(Path entry) {
        return Files.isDirectory(entry.resolve(FOLDER));
    }

    /** Returns the entry of the data directory that is or contains a storage's folder. */
    public static Path entryOf(Path folder) {
        return folder.endsWith(StoredData.APACHE_FOLDER + "/" + FOLDER) ? folder.resolveSibling("") : folder;
    }

    /** Returns the folder that has a storage's files, for one of its {@linkplain StorageOwnership#paths entries}. */
    public static Path folderOf(String storage, Path entry) {
        return storage.equals(StoredData.MAPDB) && entry.endsWith(StoredData.APACHE_FOLDER)
                ? entry.resolve(FOLDER)
                : entry;
    }
}
