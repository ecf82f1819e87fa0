package io.zookit.disk;

import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Purges the old snapshots and log files of a storage, even while a server in another process has that storage open.
 *
 * @param snapshots a snapshot store created for the purge, which reads and deletes files without holding a lock
 * @param log the log files, keyed by their first zxid
 */
public record PurgedFiles(SnapshotStore snapshots, NavigableMap<Long, Path> log) {
    /**
     * Deletes old snapshots, and the log files that precede the oldest retained snapshot. A running server needs none
     * of these files: it recovers from the newest valid snapshot, and sends a snapshot to a server that lacks purged
     * transactions. Log files and snapshots created during the purge are not touched.
     *
     * <p>If there are fewer than {@code count} valid snapshots, the whole log is kept, so that the state can be
     * recovered if a snapshot is corrupt at the next startup.
     *
     * @throws StorageException if the purge fails
     */
    void purge(DiskCalls disk, int count) {
        boolean areEnough = SnapshotsOnDisk.countValid(snapshots, count) == count;
        long oldest = snapshots.retain(count);
        if (!areEnough) {
            return;
        }
        // Delete oldest first and make each deletion durable, so that an interruption leaves no gap in the log.
        Iterator<Map.Entry<Long, Path>> files = log.entrySet().iterator();
        Map.Entry<Long, Path> file = files.hasNext() ? files.next() : null;
        while (file != null && files.hasNext()) {
            Map.Entry<Long, Path> next = files.next();
            if (next.getKey() > oldest + 1) {
                return;
            }
            delete(disk, file.getValue());
            file = next;
        }
    }

    /**
     * Returns whether a purge by another process explains a missing log file. A purge deletes the oldest files first,
     * and never the newest.
     *
     * @param log the files of the log, oldest first, including the missing one
     */
    public static boolean wasPurged(DiskCalls disk, List<Path> log, Path missing) {
        int index = log.indexOf(missing);
        Path directory = missing.resolveSibling("");
        try {
            Set<String> names = Set.copyOf(disk.list(directory));
            return index < log.size() - 1
                    && log.subList(0, index).stream()
                            .noneMatch(older -> names.contains(String.valueOf(older.getFileName())));
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
    }

    /**
     * Durably deletes a file. A missing file is not an error, because a server and a tool may purge concurrently.
     *
     * @throws StorageException if the deletion fails
     */
    public static void delete(DiskCalls disk, Path file) {
        try {
            disk.delete(file);
        } catch (NoSuchFileException purgedByAnother) {
            // Another process has deleted the file, but that deletion may not be durable yet, so the directory is still
            // forced.
        } catch (IOException e) {
            throw DiskFailure.of("delete", file, e);
        }
        try {
            disk.forceDirectory(file.resolveSibling(""));
        } catch (IOException e) {
            throw DiskFailure.of("delete", file, e);
        }
    }
}
