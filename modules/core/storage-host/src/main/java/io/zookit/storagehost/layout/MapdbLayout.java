package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/**
 * Where the storage {@code mapdb} has its files in a data directory. Existing data keeps its layout, in which earlier releases find it, and
 * which ZooKeeper's purge jobs do not reach.
 */
public enum MapdbLayout {
    /** Directly in {@code version-2}, where jobs for ZooKeeper find them. A new directory has this layout. */
    FLAT(StoredData.APACHE_FOLDER),
    /** The layout of releases 1.3.0 and 1.4.0. */
    INNER(StoredData.APACHE_FOLDER + "/" + MapdbLayout.FOLDER),
    /** The layout of earlier releases, and of a plugin that calls the provider of {@code mapdb}. */
    BESIDE(MapdbLayout.FOLDER);

    public static final String FOLDER = "mapdb-1";

    /** The value that the storage writes to each {@code version-2} of the flat layout. A backup by names lacks it. */
    static final String FLAT_VALUE = "value.layout";

    static final int ZXID_DIGITS = 16;

    /** The name of the text file that replaces ZooKeeper's {@code snapshot.0} until the first snapshot. */
    static final String PLACEHOLDER = "snapshot.0000000000000000";

    final String path;

    MapdbLayout(String path) {
        this.path = path;
    }

    /** Returns the folder of this layout in a data directory. */
    public Path folder(Path root) {
        return root.resolve(path);
    }

    /**
     * Returns the layout in which the storage is opened. A tool that looks for the wrong storage must create nothing among the files of a
     * running ZooKeeper.
     */
    public static MapdbLayout of(Config config) {
        try {
            MapdbLayout layout = ofNewData(config);
            List<Path> roots = Directories.of(config);
            return layout == FLAT && !isFlat(roots) && hasData(roots, StoredData.FILES) ? BESIDE : layout;
        } catch (IOException unreadable) {
            throw new StorageException(config.dataDir() + " cannot be searched for data: " + unreadable, unreadable);
        }
    }

    /** Returns the layout of data that replaces whatever the directories have. */
    static MapdbLayout ofNewData(Config config) throws IOException {
        List<Path> roots = Directories.of(config);
        if (isFlat(roots)) {
            return FLAT;
        }
        if (INNER.existsIn(roots) || BESIDE.existsIn(roots)) {
            return INNER.existsIn(roots) ? INNER : BESIDE;
        }
        // While a repair has set the data aside, only the guard or the old folder shows where it was.
        String setAside = ReplacementJournal.isCommandPending(config)
                ? ""
                : ReplacementJournal.read(config)
                        .map(ReplacementJournal::setAsideName)
                        .orElse("");
        MapdbLayout layout = FLAT;
        for (Path root : roots) {
            Path apache = FLAT.folder(root);
            if (isIn(root.resolve(setAside))
                    || (Files.exists(apache) && !(Files.isDirectory(apache) && Files.isWritable(apache)))) {
                return BESIDE;
            }
            layout = Files.exists(apache.resolve(RollbackMarker.GUARD)) ? INNER : layout;
        }
        return layout;
    }

    boolean existsIn(List<Path> roots) {
        return roots.stream()
                .map(this::folder)
                .anyMatch(folder ->
                        this == BESIDE ? Files.exists(folder, LinkOption.NOFOLLOW_LINKS) : Files.isDirectory(folder));
    }

    /** Returns whether the directories are in use with the flat layout. The value alone may have been left behind by a move to another one. */
    static boolean isFlat(List<Path> roots) throws IOException {
        return !INNER.existsIn(roots)
                && ((hasFlatValue(roots) && !BESIDE.existsIn(roots)) || hasData(roots, StoredData.MAPDB));
    }

    static boolean hasFlatValue(List<Path> roots) {
        return roots.stream().anyMatch(root -> Files.exists(FLAT.folder(root).resolve(FLAT_VALUE)));
    }

    /** Returns whether one of the two standard storages has a log or a snapshot directly in a {@code version-2}. */
    static boolean hasData(List<Path> roots, String storage) throws IOException {
        for (Path root : roots) {
            if (FolderContent.of(FLAT.folder(root), storage).hasData()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a {@code version-2}, or a copy of one, has files of {@code mapdb} directly in it. */
    public static boolean hasFlatFiles(Path folder) throws IOException {
        FolderContent content = FolderContent.of(folder, StoredData.MAPDB);
        return content.hasData() || content.hasValues();
    }

    /**
     * Returns whether a log or snapshot in a {@code version-2} is one of {@code mapdb}, which writes all digits of a zxid. From the epoch
     * 2^28 on, the names of ZooKeeper are the same, and the header decides.
     *
     * @param hasFlatValue decides if the header is damaged
     */
    static boolean owns(Path folder, String name, boolean hasFlatValue) {
        int digits = name.indexOf('.') + 1;
        if (name.length() - digits != ZXID_DIGITS || name.indexOf('.', digits) >= 0) {
            return false;
        }
        return name.charAt(digits) == '0'
                || StoredData.hasMapdbHeader(folder.resolve(name)).orElse(hasFlatValue);
    }

    /** Returns whether a directory contains {@value #FOLDER}. */
    static boolean isIn(Path directory) {
        return Files.isDirectory(directory.resolve(FOLDER));
    }

    /** Returns the folders that have a storage's files, for its {@linkplain StorageOwnership#paths entries}. */
    static List<Path> foldersOf(String storage, List<Path> entries) {
        return entries.stream()
                .map(entry -> storage.equals(StoredData.MAPDB) && StoredData.isApacheFolder(entry) && isIn(entry)
                        ? entry.resolve(FOLDER)
                        : entry)
                .toList();
    }
}
