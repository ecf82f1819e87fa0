package io.zookit.disk;

import io.zookit.disk.internal.OldFiles;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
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
        // Delete oldest first, so that an interruption leaves no gap in the log.
        Long needed = log.floorKey(oldest + 1);
        int remaining = log.size();
        for (Path file : log.headMap(needed == null ? Long.MIN_VALUE : needed).values()) {
            deleteOld(disk, file, --remaining);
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
        Set<String> names = new HashSet<>(names(disk, missing.resolveSibling("")));
        return index < log.size() - 1
                && log.subList(0, index).stream()
                        .noneMatch(older -> names.contains(String.valueOf(older.getFileName())));
    }

    /** Returns the names that a directory still has, in no particular order, or throws a {@link StorageException}. */
    public static List<String> names(DiskCalls disk, Path directory) {
        try {
            return disk.list(directory);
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
        deleteIfExists(disk, file);
        // A deletion by another process may not be durable yet either.
        try {
            disk.forceDirectory(file.resolveSibling(""));
        } catch (IOException e) {
            throw DiskFailure.of("delete", file, e);
        }
    }

    /**
     * Deletes a file that no restart needs. The deletion is synced only if few files of its kind remain, because a sync takes
     * much longer than a deletion. A power failure can therefore bring back any part of a large backlog, as in ZooKeeper. Readers
     * detect the gaps between such files, and the next purge deletes them again.
     */
    public static void deleteOld(DiskCalls disk, Path file, int remaining) {
        if (remaining <= OldFiles.FEW) {
            delete(disk, file);
        } else {
            deleteIfExists(disk, file);
        }
    }

    /** Deletes a file without syncing its directory. */
    private static void deleteIfExists(DiskCalls disk, Path file) {
        try {
            disk.delete(file);
        } catch (NoSuchFileException purgedByAnother) {
            // A server and a tool may purge concurrently.
        } catch (IOException e) {
            throw DiskFailure.of("delete", file, e);
        }
    }
}
