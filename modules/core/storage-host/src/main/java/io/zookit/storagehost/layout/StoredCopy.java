package io.zookit.storagehost.layout;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * What one storage has in a server's directories.
 *
 * @param entries its existing files and directories, directly in the data directories
 * @param folders like {@code entries}, with {@code version-2/mapdb-1} in place of its parent
 * @param listings the content of those folders whose file names are known
 * @param isRecorded whether {@link StorageOwnership} lists it, which it does not for a standard storage
 * @param isConverted whether a conversion of an earlier release has left it behind as outdated
 */
public record StoredCopy(
        String storage,
        List<Path> entries,
        List<Path> folders,
        List<FolderContent> listings,
        boolean isRecorded,
        boolean isConverted) {
    public boolean exists() {
        return !entries.isEmpty();
    }

    /** Returns whether a standard storage has a log or a snapshot, or a recorded one has files. */
    public boolean hasData() {
        return (isRecorded && exists())
                || any(folder -> folder.hasData() && StoredData.isStandardFolder(folder.path()));
    }

    /** Returns the highest zxid in the name of a log or snapshot, or -1 if there is none. */
    public long newestName() {
        return listings.stream().mapToLong(FolderContent::newestName).reduce(-1, Math::max);
    }

    /** Returns the folders that have a log or a snapshot. */
    public List<Path> dataFolders() {
        return listings.stream()
                .filter(FolderContent::hasData)
                .map(FolderContent::path)
                .toList();
    }

    public boolean hasValues() {
        return any(FolderContent::hasValues);
    }

    /** Returns whether the files are directly in {@code version-2}. */
    public boolean isFlat() {
        return folders.stream().anyMatch(StoredData::isApacheFolder);
    }

    /** Returns whether there are files, none of which are below {@code version-2}. */
    public boolean isOutsideApacheFolder() {
        return exists() && entries.stream().noneMatch(StoredData::isApacheFolder);
    }

    /** Returns whether a flat folder has only a snapshot at zxid 0. The name of a log has a higher zxid, and a server leaves values. */
    public boolean hasOnlyPlaceholder() {
        return newestName() == 0
                && any(folder -> folder.hasData() && !folder.hasValues() && StoredData.isApacheFolder(folder.path()));
    }

    /** Returns whether a folder has snapshots, and there is no sign of a log or of a startup of Zookit. */
    public boolean hasOnlySnapshotsIn(Path folder) {
        return dataFolders().contains(folder) && !any(each -> !each.isReadable() || each.hasLog() || each.hasValues());
    }

    boolean any(Predicate<FolderContent> condition) {
        return listings.stream().anyMatch(condition);
    }
}
