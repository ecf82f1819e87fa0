package io.zookit.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What one listing shows of a directory with the file names of the standard storages.
 *
 * @param root the data directory that contains it
 * @param newestName the highest zxid in the name of a log or snapshot, or -1 if there is none
 * @param hasValues whether there are values of Zookit, which are all that a member has during its repair
 * @param hasEpoch whether there is an epoch in the format of Apache ZooKeeper
 * @param isReadable false if this user cannot list the directory, which then appears empty
 */
public record FolderContent(
        Path root,
        Path path,
        long newestName,
        boolean hasLog,
        boolean hasValues,
        boolean hasEpoch,
        boolean isReadable) {
    /** Lists a directory, which need not exist. */
    static FolderContent of(Path folder) throws IOException {
        return of(folder.resolveSibling(""), folder);
    }

    private static FolderContent of(Path root, Path folder) throws IOException {
        List<String> names;
        try {
            names = Directories.names(folder);
        } catch (AccessDeniedException | NoSuchFileException notOurs) {
            return new FolderContent(root, folder, -1, false, false, false, false);
        }
        long newest = -1;
        boolean hasLog = false;
        boolean hasValues = false;
        boolean hasEpoch = false;
        for (String name : names) {
            long zxid = StoredData.zxidOf(name);
            if (zxid >= 0) {
                newest = Math.max(newest, zxid);
                hasLog = hasLog || name.startsWith("log.");
            } else {
                hasValues |= name.startsWith("value.");
                hasEpoch |= name.equals("acceptedEpoch");
            }
        }
        return new FolderContent(root, folder, newest, hasLog, hasValues, hasEpoch, true);
    }

    /** Lists the folders of the standard storages in a data directory, and those named {@code ID-VERSION} with data of certain plugins. */
    static List<FolderContent> in(Path root, List<Path> entries, Predicate<String> plugins, Set<String> skipped)
            throws IOException {
        List<Path> folders = new ArrayList<>(entries);
        folders.add(MapdbLayout.inside(root));
        List<FolderContent> found = new ArrayList<>();
        for (Path folder : folders) {
            String id = StoredData.storageOf(folder);
            if (!id.isEmpty() && !skipped.contains(id) && Files.isDirectory(folder)) {
                FolderContent content = of(root, folder);
                if (StoredData.isStandardFolder(folder) || (content.hasData() && plugins.test(id))) {
                    found.add(content);
                }
            }
        }
        return found;
    }

    /** Returns whether there is a log or a snapshot. */
    public boolean hasData() {
        return newestName >= 0;
    }

    /** Returns whether a server may have stored anything here. */
    boolean isUsed() {
        return hasData() || hasValues || hasEpoch || !isReadable;
    }

    /** Returns the id of the storage that the directory is named after. */
    String storage() {
        return StoredData.storageOf(path);
    }

    /** Returns whether there is data in the {@code version-2} of the data directory. */
    public boolean hasDataInApacheFolder() {
        return hasData() && MapdbLayout.entryOf(path).endsWith(StoredData.APACHE_FOLDER);
    }
}
