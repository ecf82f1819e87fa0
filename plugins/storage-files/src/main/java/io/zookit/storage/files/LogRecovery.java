package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.disk.internal.OldFiles;
import io.zookit.disk.internal.UnsyncedTail;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of the log after a clean shutdown or a crash. Recovery scans the newest file and truncates a torn write
 * (see {@link LogEnd}); older files are validated when they are read. Files written by Apache ZooKeeper are never
 * appended to, so they keep their content unless they end with a torn write.
 *
 * @param repairs receives one message per repair
 */
record LogRecovery(DiskCalls disk, Path directory, SnapshotFiles snapshots, List<String> repairs) {
    /**
     * Result of recovery.
     *
     * @param files all files that contain entries, oldest first
     * @param lastZxid the zxid of the last entry, or 0 if there is none
     * @param unsynced the entries of the newest file that are not known to be synced, or {@code null} if there are none
     */
    record Found(
            List<LogFile> files, long lastZxid, @Nullable UnsyncedTail unsynced) {}

    /** The most transactions that Apache ZooKeeper writes between two syncs, unless {@code maxBatchSize} is raised. */
    private static final int APACHE_BATCH_MAX = 1_000;

    /**
     * Scans the newest file and reads the headers of the other recent ones.
     *
     * @throws CorruptStorageException if data that may have been acknowledged is corrupt
     */
    Found recover() {
        List<LogFile> files = new ArrayList<>();
        long lastZxid = 0;
        List<ZxidFiles.Name> names = FileNames.in(disk, directory).list(ZxidFiles.LOG);
        int oldCount = OldFiles.count(names, snapshots);
        for (int i = names.size() - 1; i >= 0; i--) {
            ZxidFiles.Name name = names.get(i);
            if (files.isEmpty()) {
                lastZxid = addNewest(name, names.subList(0, i), files);
            } else if (i < oldCount) {
                files.add(LogFile.unopened(directory, name));
            } else {
                addOlder(name, names.subList(0, i), files);
            }
        }
        return new Found(
                List.copyOf(files.reversed()),
                lastZxid,
                files.isEmpty() ? null : findUnsynced(files.getFirst(), lastZxid));
    }

    private @Nullable UnsyncedTail findUnsynced(LogFile newest, long lastZxid) {
        try (DiskFile file = disk.open(newest.path(), DiskCalls.Access.READ)) {
            long recorded = LogEnd.syncedOffset(file);
            long start = recorded != 0 ? recorded : new LogCursor(file, newest, lastZxid - APACHE_BATCH_MAX).offset();
            if (start >= newest.end()) {
                return null;
            }
            // The recorded offset has no checksum.
            return new UnsyncedTail(
                    newest.path(), startsEntry(file, newest, start) ? start : LogFormat.HEADER_BYTES, newest.end());
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", newest.path(), e);
        }
    }

    private static boolean startsEntry(DiskFile file, LogFile log, long offset) {
        LogCursor cursor = new LogCursor(file, log);
        cursor.seek(offset);
        return offset >= LogFormat.HEADER_BYTES && cursor.next(log.end()) == LogCursor.Step.ENTRY;
    }

    /** Makes the {@linkplain Found#unsynced last entries} of the newest file durable, and only then records them as synced. */
    static void rewrite(DiskCalls disk, LogFile newest, UnsyncedTail entries) throws IOException {
        try (DiskFile file = disk.open(newest.path(), DiskCalls.Access.WRITE)) {
            entries.rewrite(disk, () -> {
                LogCursor cursor = new LogCursor(file, newest);
                cursor.seek(entries.start());
                while (cursor.next(entries.end()) == LogCursor.Step.ENTRY) {
                    // Reading verifies the checksums.
                }
                // Recovery has accepted the damage, because a snapshot covers it.
                return cursor.offset() == entries.end() || newest.isDamaged();
            });
            if (LogEnd.syncedOffset(file) != 0) {
                file.write(syncedOffset(entries.end()), LogFormat.SYNCED_OFFSET_AT);
                file.force();
            }
        }
    }

    /** Scans the newest file, adds it to the list and returns its last zxid. If it has no entries, deletes it and returns 0. */
    private long addNewest(ZxidFiles.Name name, List<ZxidFiles.Name> older, List<LogFile> files) {
        LogFile log = LogFile.unread(directory.resolve(name.text()), name.zxid());
        try (DiskFile file = disk.open(log.path(), DiskCalls.Access.WRITE)) {
            LogCursor end = isBlankFromApache(file, older) ? null : readToEnd(file, log);
            if (end == null || end.offset() == LogFormat.HEADER_BYTES) {
                remove(log.path());
                return 0;
            }
            log.endsAt(end.offset());
            files.add(log);
            return end.zxid();
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", log.path(), e);
        }
    }

    /** Adds an older file to the list without reading its entries, or deletes it if Apache ZooKeeper has left it blank. */
    private void addOlder(ZxidFiles.Name name, List<ZxidFiles.Name> older, List<LogFile> files) {
        LogFile log = LogFile.unread(directory.resolve(name.text()), name.zxid());
        try (DiskFile file = disk.open(log.path(), DiskCalls.Access.READ)) {
            if (isBlankFromApache(file, older)) {
                remove(log.path());
                return;
            }
        } catch (IOException e) {
            if (!UnreadableStorageException.isDeviceError(e)) {
                throw DiskFailure.ofRead("read", log.path(), e);
            }
            // Like a corrupt older file, it is reported when its records are needed.
            log.markDamaged();
        }
        files.add(log);
    }

    private void remove(Path path) {
        PurgedFiles.delete(disk, path);
        repairs.add(path + ": removed the empty log file");
    }

    /**
     * Returns whether a file is blank, and Apache ZooKeeper may have created it. ZooKeeper leaves such a file if it crashes right afterwards. This
     * storage never does, so its own blank file is damage.
     *
     * <p>A blank file does not show its writer. It is attributed to ZooKeeper if the preceding log file has no synced offset, which only this storage
     * records, or if this storage has not written the newest snapshot.
     */
    private boolean isBlankFromApache(DiskFile candidate, List<ZxidFiles.Name> older) throws IOException {
        if (LogEnd.hasHeader(candidate) || !LogEnd.isBlank(candidate)) {
            return false;
        }
        if (!older.isEmpty()) {
            try (DiskFile file = disk.open(directory.resolve(older.getLast().text()), DiskCalls.Access.READ)) {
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
                // A read-only view may stop at an entry that a running server is writing. That is a clean end.
                if (disk instanceof ReadOnlyDisk && hasGrown(file, log, cursor)) {
                    return LogEnd.CLEAN;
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
        LogCursor retry = new LogCursor(file, log);
        retry.seek(stopped.offset());
        return retry.next(file.length()) == LogCursor.Step.ENTRY && retry.zxid() >= stopped.zxid();
    }

    /**
     * Returns a cursor behind the last entry, after syncing the file and truncating a torn write. A file without a header is accepted only if the newest
     * snapshot includes its first zxid, and it has entries and a clean end.
     */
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
        // Only this storage records a synced offset. A file from Apache ZooKeeper keeps its trailing zeros.
        boolean isOurs = LogEnd.syncedOffset(file) != 0;
        try {
            file.force();
            if (end.isTorn() || (isOurs && length != cursor.offset())) {
                cut(file, cursor.offset(), false);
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
