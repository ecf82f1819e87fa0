package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.internal.LogFileSequence;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log concurrently with writes. The reader opens its own handle for each file, so a purge does not affect the
 * file that it is reading.
 */
final class FileLogReader implements LogReader {
    private final DiskCalls disk;
    private final LogFileSequence<LogFile> log;
    private final MissingRecords missing;
    private final long afterZxid;
    private long lastZxid = Long.MIN_VALUE;
    private @Nullable LogFile current;
    private @Nullable DiskFile file;
    private long length;
    private boolean hasHeader;
    private @Nullable LogCursor cursor;

    /**
     * Creates a reader for the records after the given zxid.
     *
     * @param log supplies the current files, oldest first
     * @param onMissing called with a file that no longer exists
     * @param missing checks each file boundary for lost transactions
     */
    FileLogReader(
            DiskCalls disk,
            Supplier<List<LogFile>> log,
            Consumer<LogFile> onMissing,
            MissingRecords missing,
            long afterZxid) {
        this.disk = disk;
        this.log = new LogFileSequence<>(disk, log, onMissing);
        this.missing = missing;
        this.afterZxid = afterZxid;
    }

    @Override
    public boolean next() {
        try {
            return advance();
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            Objects.requireNonNull(current).markDamaged();
            throw corrupt;
        }
    }

    private boolean advance() {
        LogCursor entries = cursor == null ? openFirst() : cursor;
        while (entries != null) {
            long limit = limit();
            LogCursor.Step step = entries.next(limit);
            LogFile successor = null;
            if (step != LogCursor.Step.ENTRY) {
                // Look up the next file first, and read the end offset of this file afterwards. The next file becomes
                // visible only once the last entry of this file is visible, so no entry can be missed.
                successor = log.successorOf(Objects.requireNonNull(current));
                limit = limit();
                step = entries.next(limit);
            }
            if (step != LogCursor.Step.ENTRY) {
                entries = handleEndOfFile(entries, limit, successor);
            } else if (entries.zxid() > lastZxid) {
                // The condition skips duplicates: Apache ZooKeeper may log a transaction twice in a row.
                lastZxid = entries.zxid();
                if (lastZxid > afterZxid) {
                    return true;
                }
            }
        }
        return false;
    }

    private @Nullable LogCursor openFirst() {
        LogFile first = log.first(afterZxid, candidate -> missing.hasProofOfNoGap(afterZxid, candidate.firstZxid()));
        return first == null ? null : open(first);
    }

    private @Nullable LogCursor open(LogFile next) {
        boolean started = cursor != null;
        current = next;
        close();
        try {
            DiskFile opened = disk.open(next.path(), DiskCalls.Access.READ);
            file = opened;
            length = opened.length();
            hasHeader = LogEnd.hasHeader(opened) || (next.mayBeBlank() && LogEnd.isBlank(opened));
            if (!hasHeader && afterZxid < next.firstZxid()) {
                throw LogEnd.noHeader(next.path());
            }
            LogCursor entries = new LogCursor(opened, next, afterZxid);
            cursor = entries;
            return entries;
        } catch (NoSuchFileException gone) {
            log.dropPurged(next, gone);
            if (started) {
                throw log.changed();
            }
            return openFirst();
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", next.path(), e);
        }
    }

    /**
     * Returns the exclusive end offset for reads. If the end of the entries is unknown, the file length is used,
     * because such a file is never appended to.
     */
    private long limit() {
        LogFile logFile = Objects.requireNonNull(current);
        return logFile.endIsKnown() ? logFile.end() : length;
    }

    /**
     * Handles the end of a file. Returns the cursor to continue with, or {@code null} at the end of the log.
     *
     * @param limit the limit of the last read; the file may have grown since
     */
    private @Nullable LogCursor handleEndOfFile(LogCursor entries, long limit, @Nullable LogFile successor) {
        LogFile logFile = Objects.requireNonNull(current);
        long last = Math.max(lastZxid, afterZxid);
        if (successor != null && missing.hasProofOfNoGap(last, successor.firstZxid())) {
            return open(successor);
        }
        if (!log.contains(logFile)) {
            if (successor != null) {
                throw log.changed();
            }
            return null;
        }
        try {
            if (logFile.endIsKnown() && entries.offset() < limit) {
                throw LogEnd.damaged(logFile.path(), entries.offset(), entries.problem());
            }
            if (successor == null) {
                return null;
            }
            requireComplete(logFile, entries, last, successor.firstZxid());
        } catch (CorruptStorageException corrupt) {
            if (!LogEnd.skipDamage(Objects.requireNonNull(file), logFile.path(), entries, limit, afterZxid)) {
                throw corrupt;
            }
            return entries;
        }
        return open(successor);
    }

    private void requireComplete(LogFile logFile, LogCursor entries, long last, long next) {
        if (!hasHeader) {
            throw LogEnd.noHeader(logFile.path());
        }
        LogEnd logEnd = LogEnd.of(Objects.requireNonNull(file), logFile.path(), entries, entries.problem());
        if (missing.hasEvidenceOfGap(last, next, logEnd.isTorn())) {
            throw LogEnd.damaged(
                    logFile.path(),
                    entries.offset(),
                    entries.problem() + ", and transactions are missing between " + Zxid.text(last) + " and "
                            + Zxid.text(next) + ", the first zxid of the next file");
        }
    }

    @Override
    public long zxid() {
        return LogFileSequence.requireRecord(cursor).zxid();
    }

    @Override
    public ByteBuffer record() {
        return LogFileSequence.requireRecord(cursor).record();
    }

    @Override
    public void close() {
        cursor = null;
        DiskFile open = file;
        file = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new StorageException("cannot close a log file", e);
        }
    }
}
