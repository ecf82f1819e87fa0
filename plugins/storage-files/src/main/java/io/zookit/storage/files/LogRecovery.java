package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.disk.internal.OldFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Finds the end of the log after a clean shutdown or a crash. Recovery scans the newest file and truncates a torn write
 * (see {@link LogEnd}); older files are validated when they are read. Existing files are never appended to, so files
 * written by Apache ZooKeeper stay unchanged unless they end with a torn write.
 */
final class LogRecovery {
    /**
     * Result of recovery.
     *
     * @param files all files that contain entries, oldest first
     * @param lastZxid the zxid of the last entry, or 0 if there is none
     */
    record Found(List<LogFile> files, long lastZxid) {}

    private final DiskCalls disk;
    private final Path directory;
    private final SnapshotFiles snapshots;
    private final List<String> repairs;

    /**
     * Creates the recovery for a log directory.
     *
     * @param repairs receives one message per repair
     */
    LogRecovery(DiskCalls disk, Path directory, SnapshotFiles snapshots, List<String> repairs) {
        this.snapshots = snapshots;
        this.disk = disk;
        this.directory = directory;
        this.repairs = repairs;
    }

    /**
     * Scans the newest file and reads the headers of the other recent ones.
     *
     * @throws CorruptStorageException if data that may have been acknowledged is corrupt
     */
    Found recover() {
        List<LogFile> files = new ArrayList<>();
        long lastZxid = 0;
        List<FileNames.Numbered> names = FileNames.list(disk, directory, FileNames.LOG);
        int old = OldFiles.count(names.stream().map(FileNames.Numbered::zxid).toList(), snapshots);
        for (int i = names.size() - 1; i >= 0; i--) {
            boolean isNewest = files.isEmpty();
            if (i < old && !isNewest) {
                files.add(LogFile.unopened(directory, names.get(i)));
                continue;
            }
            Path path = directory.resolve(names.get(i).name());
            LogFile log = LogFile.unread(path, names.get(i).zxid());
            try (DiskFile file = disk.open(path, isNewest ? DiskCalls.Access.WRITE : DiskCalls.Access.READ)) {
                if (!LogEnd.hasHeader(file) && LogEnd.isBlank(file) && mayBeApaches(names.subList(0, i))) {
                    remove(path);
                } else if (!isNewest) {
                    files.add(log);
                } else {
                    LogCursor cursor = readToEnd(file, log);
                    if (cursor.offset() == LogFormat.HEADER_BYTES) {
                        remove(path);
                    } else {
                        log.endsAt(cursor.offset());
                        files.add(log);
                        lastZxid = cursor.zxid();
                    }
                }
            } catch (IOException e) {
                if (isNewest || !UnreadableStorageException.isDeviceError(e)) {
                    throw DiskFailure.ofRead("read", path, e);
                }
                // Like a corrupt older file, it is reported when its records are needed.
                log.markDamaged();
                files.add(log);
            }
        }
        Collections.reverse(files);
        return new Found(List.copyOf(files), lastZxid);
    }

    private void remove(Path path) {
        try {
            disk.delete(path);
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("delete", path, e);
        }
        repairs.add(path + ": removed the empty log file");
    }

    /**
     * Returns whether Apache ZooKeeper may have created a blank file, which it leaves if it crashes right afterwards. This
     * storage never does, so a blank file is damage if it has written the preceding log file and the newest snapshot.
     */
    private boolean mayBeApaches(List<FileNames.Numbered> older) throws IOException {
        if (!older.isEmpty()) {
            try (DiskFile file =
                    disk.open(directory.resolve(older.get(older.size() - 1).name()), DiskCalls.Access.READ)) {
                if (LogEnd.hasHeader(file) && LogEnd.syncedOffset(file) == 0) {
                    return true;
                }
            }
        }
        return !snapshots.isNewestOurs();
    }

    /** Moves a cursor behind the last entry. Skips corrupt entries that the newest snapshot includes. */
    private LogEnd scan(DiskFile file, LogFile log, LogCursor cursor, long length) throws IOException {
        while (true) {
            boolean isFirst = cursor.offset() == LogFormat.HEADER_BYTES;
            if (cursor.next(length) == LogCursor.Step.ENTRY) {
                if (isFirst && cursor.zxid() != log.firstZxid()) {
                    throw LogEnd.damaged(
                            log.path(),
                            LogFormat.HEADER_BYTES,
                            "the first transaction is " + Zxid.text(cursor.zxid())
                                    + ", not the one in the file's name");
                }
                continue;
            }
            try {
                return LogEnd.of(file, log.path(), cursor, cursor.problem());
            } catch (CorruptStorageException corrupt) {
                if (disk instanceof ReadOnlyDisk && hasGrown(file, log, cursor)) {
                    return new LogEnd(-1);
                }
                if (!LogEnd.skipDamage(file, log.path(), cursor, length, SnapshotsOnDisk.newestZxid(snapshots))) {
                    throw corrupt;
                }
                log.markDamaged();
            }
        }
    }

    /** Returns whether a running server has completed the entry at which a read-only view has stopped. */
    private static boolean hasGrown(DiskFile file, LogFile log, LogCursor stopped) throws IOException {
        LogCursor again = new LogCursor(file, log);
        again.seek(stopped.offset());
        return again.next(file.length()) == LogCursor.Step.ENTRY && again.zxid() >= stopped.zxid();
    }

    private LogCursor readToEnd(DiskFile file, LogFile log) throws IOException {
        Path path = log.path();
        LogCursor cursor = new LogCursor(file, log);
        long length = file.length();
        boolean hasHeader = LogEnd.hasHeader(file);
        if (!hasHeader && log.firstZxid() > SnapshotsOnDisk.newestZxid(snapshots)) {
            throw LogEnd.noHeader(path);
        }
        LogEnd end = scan(file, log, cursor, length);
        if (!hasHeader && (end.isTorn() || cursor.offset() == LogFormat.HEADER_BYTES)) {
            throw LogEnd.noHeader(path);
        }
        boolean isOurs = LogEnd.syncedOffset(file) != 0;
        // Data that survived only in the page cache is treated as durable from now on, so sync it before the header
        // records it as synced.
        try {
            file.force();
            if (end.isTorn() || (isOurs && length != cursor.offset())) {
                cut(file, cursor.offset(), isOurs);
            }
        } catch (IOException e) {
            throw DiskFailure.of("write", path, e);
        }
        if (end.isTorn()) {
            repairs.add(path + ": truncated an unfinished write at offset " + cursor.offset() + " (" + cursor.problem()
                    + ")");
        }
        return cursor;
    }

    /**
     * Truncates a file. The header field that records how far the file is synced is updated first; in the opposite
     * order, a crash between the two steps could leave a file that appears corrupt.
     */
    static void cut(DiskFile file, long end, boolean updateSyncedOffset) throws IOException {
        if (updateSyncedOffset) {
            file.write(syncedOffset(end), LogFormat.SYNCED_OFFSET_AT);
            file.force();
        }
        file.truncate(end);
        file.force();
    }

    static ByteBuffer syncedOffset(long offset) {
        return ByteBuffer.allocate(Long.BYTES).putLong(offset).flip();
    }
}
