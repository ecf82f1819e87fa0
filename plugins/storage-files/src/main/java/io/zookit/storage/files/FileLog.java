package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.internal.LogOnDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.disk.internal.OldFiles;
import io.zookit.disk.internal.UnsyncedTail;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transaction log in Apache ZooKeeper's file format. Appended records are buffered in memory, and each sync writes
 * them together and calls fsync once. The first write after startup, {@link #roll} or a truncation starts a new file.
 * Only if a restart would then need too many files, the first write after startup continues the newest one.
 *
 * <p>These rules keep the log consistent across a power failure:
 *
 * <ul>
 *   <li>A file gets its final name only after its header and first entries are synced.
 *   <li>The previous file is finished and synced before the new file gets its final name.
 *   <li>A truncation deletes files one at a time, and each deletion is durable before the next starts.
 *   <li>After a failed write, fsync, truncation or retirement, all further writes are rejected.
 *   <li>After a crash, the first sync writes the {@linkplain UnsyncedTail last entries} again, before any file follows them.
 * </ul>
 */
final class FileLog extends LogOnDisk<LogFile> {

    private static final long UNKNOWN = -1;
    private static final long NEW_FILE_BYTES = 64 * 1024;

    private final LogOptions options;
    private final ServerClock clock;
    private final Runnable beforeFirstEntry;
    private final LogLinks links;
    private final MissingRecords missing;

    /** The cached zxid from which the log has no gap, or {@link #UNKNOWN}. */
    private volatile long unbrokenFrom = UNKNOWN;

    private @Nullable LogFileWriter writer;
    // The last entries that recovery has found, until they are known to be durable.
    private @Nullable UnsyncedTail unsynced;
    private final PendingEntries pending = new PendingEntries();
    private long firstPendingZxid;
    private long lastAppendedZxid;
    // Whether a new file starts before or after the pending entries, depending on when roll() was called.
    private boolean rollBeforePending;
    private boolean rollAfterPending;
    // Set if the first record of the next file might not directly follow the last record.
    private boolean gapPossible;
    // Set until the newest file that recovery has found is followed or truncated.
    private boolean mayResume = true;

    /**
     * Creates the log from the result of recovery.
     *
     * @param snapshots used to detect a gap: if the log ends before the newest snapshot, the next transaction does not
     *     follow the last logged one
     */
    FileLog(
            DiskCalls disk,
            StorageDirectories directories,
            LogOptions options,
            ServerClock clock,
            LogRecovery.Found found,
            LogLinks links,
            SnapshotFiles snapshots) {
        super(disk, directories, snapshots, found.files(), found.lastZxid());
        this.options = options;
        this.clock = clock;
        this.beforeFirstEntry = () -> InitialState.writeInto(snapshots);
        this.lastAppendedZxid = found.lastZxid();
        this.unsynced = found.unsynced();
        this.links = links;
        this.missing = new MissingRecords(links, snapshots);
    }

    @Override
    public long unbrokenFrom() {
        long first = firstZxid();
        if (first == 0) {
            return 0;
        }
        long from = unbrokenFrom;
        if (from == UNKNOWN) {
            from = new LogGaps(disk, links).unbrokenFrom(files(), OldFiles.purgeableZxid(snapshots));
            from = from == 0 ? lastZxid : from;
            unbrokenFrom = from;
        }
        return Math.max(from, firstZxidAfterCorruption());
    }

    /**
     * Returns the first zxid after the newest file that is known to be corrupt, or the last zxid if no file
     * follows.
     */
    private long firstZxidAfterCorruption() {
        List<LogFile> all = files();
        long from = lastZxid;
        for (int i = all.size() - 1; i >= 0 && !all.get(i).isDamaged(); i--) {
            from = all.get(i).firstZxid();
        }
        return from;
    }

    @Override
    public long precedingZxid() {
        return links.previousOf(firstZxid());
    }

    @Override
    public void append(long zxid, byte[] record) {
        add(zxid, record, 0, record.length);
    }

    @Override
    public void append(long zxid, byte[] bytes, int offset, int length) {
        if (length < PendingEntries.SHARED_BYTES_MIN) {
            add(zxid, bytes, offset, length);
        } else {
            append(zxid, Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    private void add(long zxid, byte[] bytes, int offset, int length) {
        requireNoFailure();
        // Check.state would build each message for every record.
        if (zxid <= lastAppendedZxid) {
            throw new IllegalStateException(
                    "zxids must increase: " + Zxid.text(zxid) + " after " + Zxid.text(lastAppendedZxid));
        }
        if (LogFormat.zxidOf(bytes, offset, length) != zxid) {
            throw new IllegalStateException("the record for " + Zxid.text(zxid) + " contains a different zxid");
        }
        if (lastAppendedZxid != 0 && (!Zxid.follows(zxid, lastAppendedZxid) || isAfterSnapshot(zxid))) {
            // Start a new file at a gap, because gap detection checks file boundaries.
            sync();
            roll();
            gapPossible = true;
        }
        if (pending.isEmpty()) {
            firstPendingZxid = zxid;
        }
        pending.add(bytes, offset, length);
        lastAppendedZxid = zxid;
    }

    /**
     * Returns whether a snapshot received from a leader lies between the last logged transaction and this zxid of a
     * later epoch. The log then has a gap that the zxids alone do not reveal.
     */
    private boolean isAfterSnapshot(long zxid) {
        return Zxid.epoch(zxid) != Zxid.epoch(lastAppendedZxid)
                && SnapshotsOnDisk.newestZxid(snapshots) > lastAppendedZxid;
    }

    @Override
    public void sync() {
        requireNoFailure();
        UnsyncedTail found = unsynced;
        if (found != null) {
            modify("write the log in", () -> LogRecovery.rewrite(disk, files().getLast(), found));
            unsynced = null;
        }
        if (pending.isEmpty()) {
            return;
        }
        modify("write the log in", () -> write(pending.parts()));
        lastZxid = lastAppendedZxid;
        pending.clear();
        rollBeforePending = rollAfterPending;
        rollAfterPending = false;
    }

    private void write(List<ByteBuffer> entries) throws IOException {
        boolean rolls = rollBeforePending || (writer != null && writer.entry().end() > options.fileBytesMax());
        // On a full disk, only the last block of the current file has room.
        if (rolls && (gapPossible || disk.usableBytes(directory) >= NEW_FILE_BYTES)) {
            finishFile();
        }
        if (mayResume && !rolls && filesNeededAfter(SnapshotsOnDisk.newestZxid(snapshots)) >= RESTART_FILES_MAX) {
            writer = LogFileWriter.resume(disk, files().getLast(), options, clock);
        }
        mayResume = false;
        LogFileWriter current = writer;
        if (current != null) {
            current.add(entries, lastAppendedZxid);
            return;
        }
        releaseSpace();
        if (links.previousOf(firstPendingZxid) != 0) {
            links.dropStale(firstPendingZxid, lastZxid, Math.max(lastZxid, SnapshotsOnDisk.newestZxid(snapshots)));
        }
        if (files().isEmpty()) {
            beforeFirstEntry.run();
        } else if (gapPossible || !Zxid.follows(firstPendingZxid, lastZxid)) {
            unbrokenFrom = firstPendingZxid;
        } else if (Zxid.epoch(firstPendingZxid) != Zxid.epoch(lastZxid)) {
            links.add(firstPendingZxid, lastZxid);
        }
        gapPossible = false;
        Path path = directory.resolve(FileNames.of(ZxidFiles.LOG, firstPendingZxid));
        LogFileWriter created = LogFileWriter.create(disk, path, firstPendingZxid, entries, options, clock);
        writer = created;
        addFile(created.entry());
    }

    @Override
    protected void finishFile() throws IOException {
        LogFileWriter current = writer;
        writer = null;
        if (current != null) {
            try (current) {
                current.finish();
            }
        }
    }

    @Override
    public LogReader read(long afterZxid) {
        return new FileLogReader(disk, this::files, this::forget, missing, afterZxid);
    }

    @Override
    public void truncateAfter(long zxid) {
        requireNoFailure();
        Check.state(pending.isEmpty(), "the log must be synced before truncation");
        if (zxid != lastZxid) {
            sync();
            modify(TRUNCATE, this::finishFile);
            withoutPurge(() -> truncate(zxid));
        }
    }

    @Override
    protected boolean hasPending() {
        return !pending.isEmpty();
    }

    @Override
    protected void endAt(long zxid) {
        lastZxid = zxid;
        lastAppendedZxid = zxid;
        unsynced = null;
        unbrokenFrom = UNKNOWN;
        gapPossible = false;
        mayResume = false;
    }

    private void truncate(long zxid) {
        List<LogFile> all = files();
        if (zxid == 0) {
            modify(TRUNCATE, () -> keepOldest(all, 0));
            endAt(0);
            return;
        }
        int keptCount =
                (int) all.stream().filter(file -> file.firstZxid() <= zxid).count();
        long end;
        try {
            end = keptCount == 0 ? -1 : endToKeep(all.get(keptCount - 1), zxid);
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            if (!retired.canReplaceLog(zxid, corrupt)) {
                throw corrupt;
            }
            retire(zxid, zxid);
            return;
        } catch (IOException e) {
            throw fail(DiskFailure.of(TRUNCATE, directory, e));
        }
        if (end < 0) {
            throw new StorageException(
                    "the log in " + directory + " cannot be truncated after " + Zxid.text(zxid) + ": the range "
                            + Zxid.text(firstZxid()) + " to " + Zxid.text(lastZxid)
                            + " does not contain that transaction. Nothing was changed",
                    null);
        }
        modify(TRUNCATE, () -> {
            keepOldest(all, keptCount);
            truncateFile(all.get(keptCount - 1), zxid, end);
        });
        endAt(zxid);
    }

    private void truncateFile(LogFile last, long zxid, long end) throws IOException {
        try (DiskFile file = disk.open(last.path(), DiskCalls.Access.WRITE)) {
            // The header of a file that Apache ZooKeeper created does not record how far the file is synced. Do not add
            // that offset.
            LogRecovery.cut(file, end, LogEnd.syncedOffset(file) != 0);
        }
        last.endsAt(end);
        Check.state(endOf(last, zxid) == end, "the log does not end with " + Zxid.text(zxid) + " after truncation");
    }

    /** Like {@link #endOf}, but throws {@link CorruptStorageException} if damage is the reason why there is no such entry. */
    private long endToKeep(LogFile log, long zxid) throws IOException {
        try {
            long end = endOf(log, zxid);
            if (end < 0) {
                try (LogReader reader = read(zxid - 1)) {
                    reader.next();
                }
            }
            return end;
        } catch (NoSuchFileException gone) {
            throw new CorruptStorageException(log.path() + " is missing", gone);
        }
    }

    /** Returns the end offset of the entry with the given zxid, or -1 if the file has no such entry. */
    private long endOf(LogFile log, long zxid) throws IOException {
        long end = -1;
        try (DiskFile file = disk.open(log.path(), DiskCalls.Access.READ)) {
            LogCursor cursor = new LogCursor(file, log, zxid - 1);
            long limit = log.endIsKnown() ? log.end() : file.length();
            do {
                while (cursor.next(limit) == LogCursor.Step.ENTRY && cursor.zxid() <= zxid) {
                    // A log written by Apache ZooKeeper may contain a transaction twice in a row. Keep both.
                    end = cursor.zxid() == zxid ? cursor.offset() : end;
                }
            } while (end < 0
                    && LogEnd.skipDamage(
                            file,
                            log.path(),
                            cursor,
                            limit,
                            Math.min(zxid - 1, SnapshotsOnDisk.newestZxid(snapshots))));
        }
        return end;
    }

    @Override
    public void preallocate() {
        links.trySave();
    }

    @Override
    public void roll() {
        if (pending.isEmpty()) {
            rollBeforePending = true;
        } else {
            rollAfterPending = true;
        }
    }

    @Override
    public void close() {
        try {
            if (hasFailed() && writer != null) {
                writer.close();
            } else {
                finishFile();
            }
        } catch (IOException e) {
            throw DiskFailure.of("close the log in", directory, e);
        } finally {
            fail(new StorageException("the log is closed", null));
            writer = null;
        }
    }
}
