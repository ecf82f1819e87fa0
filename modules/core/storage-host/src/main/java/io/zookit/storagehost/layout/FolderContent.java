package io.zookit.storagehost.layout;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one listing shows of a storage's files in a directory with the file names of the standard storages. A {@code version-2} can have
 * files of both.
 *
 * @param newestName the highest zxid in the name of a log or snapshot, or -1 if there is none
 * @param hasValues whether there are values of Zookit, which are all that a member has during its repair
 * @param hasEpoch whether there is an epoch in the format of Apache ZooKeeper
 * @param isReadable false if this user cannot list the directory, which then appears empty
 */
public record FolderContent(
        Path path,
        String storage,
        long newestName,
        boolean hasLog,
        boolean hasValues,
        boolean hasEpoch,
        boolean isReadable) {
    /** Lists the files of a storage in a directory, which need not exist. */
    static FolderContent of(Path folder, String storage) throws IOException {
        return of(folder, storage, names(folder));
    }

    private static @Nullable List<String> names(Path folder) throws IOException {
        try {
            return Directories.names(folder);
        } catch (AccessDeniedException | NoSuchFileException notOurs) {
            return null;
        }
    }

    private static FolderContent of(Path folder, String storage, @Nullable List<String> names) {
        if (names == null) {
            return new FolderContent(folder, storage, -1, false, false, false, false);
        }
        boolean isMapdb = storage.equals(StoredData.MAPDB);
        boolean isShared = (isMapdb && !folder.endsWith(MapdbLayout.FOLDER)) || storage.equals(StoredData.FILES);
        boolean hasFlatValue = names.contains(MapdbLayout.FLAT_VALUE);
        long newest = -1;
        boolean hasLog = false;
        boolean hasValues = false;
        for (String name : names) {
            long zxid = StoredData.zxidOf(name);
            if (zxid >= 0
                    && !isArchivedSnapshot(name, names)
                    && (!isShared || MapdbLayout.owns(folder, name, hasFlatValue) == isMapdb)) {
                newest = Math.max(newest, zxid);
                hasLog = hasLog || name.startsWith("log.");
            }
            hasValues |= name.startsWith("value.") && (!isShared || hasFlatValue == isMapdb);
        }
        return new FolderContent(
                folder, storage, newest, hasLog, hasValues, !isMapdb && names.contains("acceptedEpoch"), true);
    }

    /**
     * Returns whether a job has compressed an older snapshot of {@code mapdb}, which then has a name of ZooKeeper's format. Without a newer
     * snapshot, it may be the only copy of the data, and must not be ignored. The placeholder at zxid 0 has no data.
     */
    private static boolean isArchivedSnapshot(String name, List<String> names) {
        int length = "snapshot.".length() + MapdbLayout.ZXID_DIGITS;
        return name.startsWith("snapshot.0")
                && name.lastIndexOf('.') == length
                && (StoredData.zxidOf(name) == 0
                        || names.stream()
                                .anyMatch(other -> other.length() == length
                                        && other.startsWith("snapshot.0")
                                        && other.compareTo(name) > 0));
    }

    /** Lists the folders of the standard storages in a data directory, and those named {@code ID-VERSION} with data of certain plugins. */
    static List<FolderContent> in(Path root, List<Path> entries, Predicate<String> plugins, Set<String> skipped)
            throws IOException {
        List<Path> folders = new ArrayList<>(entries);
        folders.add(MapdbLayout.INNER.folder(root));
        List<FolderContent> found = new ArrayList<>();
        for (Path folder : folders) {
            String id = StoredData.storageOf(folder);
            if (id.isEmpty() || skipped.contains(id) || !Files.isDirectory(folder)) {
                continue;
            }
            List<String> names = names(folder);
            FolderContent content = of(folder, id, names);
            if (StoredData.isStandardFolder(folder) || (content.hasData() && plugins.test(id))) {
                found.add(content);
            }
            FolderContent flat = id.equals(StoredData.FILES) ? of(folder, StoredData.MAPDB, names) : null;
            if (flat != null && (flat.hasData() || flat.hasValues())) {
                found.add(flat);
            }
        }
        return found;
    }

    /** Returns whether there is a log or a snapshot. */
    boolean hasData() {
        return newestName >= 0;
    }

    /** Returns whether a server may have stored anything here. */
    boolean isUsed() {
        return hasData() || hasValues || hasEpoch || !isReadable;
    }
}
