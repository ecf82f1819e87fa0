package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.internal.OldFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Finds the newest gap in the transaction log. Apache ZooKeeper leaves a gap when it receives a snapshot from its
 * leader: it keeps its older log files and may even continue to write to the same file.
 *
 * <p>A gap within an epoch is visible as a jump in the zxids. A gap at the end of an epoch is not visible, because the
 * next epoch restarts the zxid counter. Every epoch change is therefore treated as a gap, unless this plugin wrote both
 * the last transaction of the old epoch and the first of the new epoch. In that case both transactions are in the same
 * file, or {@link LogLinks} records that their files are consecutive.
 */
record LogGaps(DiskCalls disk, LogLinks links) {
    /**
     * The search stops opening older files after it has scanned this many bytes. A learner that is further behind
     * should receive a snapshot instead of the log.
     */
    private static final long SCAN_BYTES_MAX = 256L << 20;

    /** The same limit once the search has reached files that a purge would delete. */
    private static final long OLD_BYTES_MAX = 16L << 20;

    /**
     * Summary of one file.
     *
     * @param first the zxid of the first record, or 0 if the file is empty
     * @param last the zxid of the last record
     * @param unbrokenFrom the zxid of the first record after the last gap, or {@code first} if there is no gap
     * @param bytes the number of bytes read
     */
    private record Span(long first, long last, long unbrokenFrom, long bytes) {}

    /**
     * Returns the zxid of the first record after the newest gap, as specified by
     * {@link io.zookit.spi.storage.TransactionLog#unbrokenFrom}, or 0 if the newest file is damaged.
     *
     * @param files the log files, oldest first
     * @param purgeableZxid see {@link OldFiles#purgeableZxid}
     */
    long unbrokenFrom(List<LogFile> files, long purgeableZxid) {
        long from = 0;
        long bytes = 0;
        for (int i = files.size() - 1; i >= 0 && bytes < SCAN_BYTES_MAX; i--) {
            // Among files that a purge would delete, the search has lower limits on bytes and files.
            if (from != 0 && from <= purgeableZxid && (bytes >= OLD_BYTES_MAX || files.size() - i > OldFiles.FEW)) {
                break;
            }
            Span span;
            try {
                span = read(files.get(i));
            } catch (NoSuchFileException | CorruptStorageException | UnreadableStorageException purgedOrDamaged) {
                return from;
            } catch (IOException e) {
                if (UnreadableStorageException.isDeviceError(e)) {
                    return from;
                }
                throw DiskFailure.ofRead("read", files.get(i).path(), e);
            }
            if (span.first == 0) {
                continue;
            }
            // A gap lies between this file and the next. Equal zxids are a duplicate record, not a gap.
            if (from != 0 && from != span.last && !follows(from, span.last, links.has(from, span.last))) {
                return from;
            }
            from = span.unbrokenFrom;
            bytes += span.bytes;
            // The file itself contains a gap.
            if (span.unbrokenFrom != span.first) {
                return from;
            }
        }
        return from;
    }

    private Span read(LogFile log) throws IOException {
        try (DiskFile file = disk.open(log.path(), DiskCalls.Access.READ)) {
            if (!LogEnd.hasHeader(file)) {
                throw LogEnd.noHeader(log.path());
            }
            boolean isOurs = LogEnd.syncedOffset(file) != 0;
            long limit = log.endIsKnown() ? log.end() : file.length();
            LogCursor cursor = new LogCursor(file, log);
            long first = 0;
            long last = 0;
            long from = 0;
            while (cursor.next(limit) == LogCursor.Step.ENTRY) {
                long zxid = cursor.zxid();
                if (first == 0) {
                    first = zxid;
                    from = zxid;
                } else if (zxid != last && !follows(zxid, last, isOurs)) {
                    from = zxid;
                }
                last = zxid;
            }
            if (log.endIsKnown() && cursor.offset() < limit) {
                throw LogEnd.damaged(log.path(), cursor.offset(), cursor.problem());
            }
            return new Span(first, last, from, cursor.offset());
        }
    }

    private static boolean follows(long next, long previous, boolean epochEndIsKnown) {
        return next == previous + 1 || (epochEndIsKnown && Zxid.follows(next, previous));
    }
}
