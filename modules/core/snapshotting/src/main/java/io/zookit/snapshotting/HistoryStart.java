package io.zookit.snapshotting;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.JuteReader;
import io.zookit.wire.TxnCodec;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Estimates the time of the oldest state in the history, from file names and times and at most one log record. The
 * estimate is never much too early. Not thread-safe.
 */
final class HistoryStart {
    static final long UNKNOWN = -1;

    /** The archive opens every log file to list it. With more files than this, the open log is read instead. */
    private static final int ARCHIVE_FILES_MAX = 100;

    private final Storage storage;
    private long cachedZxid;
    private long cachedMillis = UNKNOWN;

    HistoryStart(Storage storage) {
        this.storage = storage;
    }

    /**
     * Returns the time in milliseconds since 1970, or {@link #UNKNOWN}.
     *
     * @param logFiles the first zxid of each log file, oldest first
     */
    long millis(List<Long> logFiles) {
        NavigableSet<Long> snapshots = new TreeSet<>(storage.snapshots().zxids());
        if (logFiles.isEmpty()) {
            return snapshots.isEmpty() ? UNKNOWN : storage.snapshots().completedMillis(snapshots.last());
        }
        long first = logFiles.get(0);
        Long preceding = snapshots.lower(first);
        boolean fromEmptyTree =
                preceding == null && (snapshots.isEmpty() || first <= Zxid.of(1, 1)) && Zxid.counter(first) == 1;
        if (fromEmptyTree) {
            return timeOfFirstRecord(first, logFiles);
        }
        // The oldest state is the snapshot that the log continues, or else the first snapshot within the log.
        Long base = preceding != null && Zxid.follows(first, preceding) ? preceding : snapshots.ceiling(first);
        if (base == null) {
            return UNKNOWN;
        }
        // The server renews the time of a snapshot's file for as long as it is the newest, so the next log file may be
        // earlier.
        long completedMillis = storage.snapshots().completedMillis(base);
        long nextLogMillis = logFiles.stream()
                .filter(zxid -> zxid > base)
                .findFirst()
                .map(zxid -> timeOfFirstRecord(zxid, logFiles))
                .orElse(UNKNOWN);
        return nextLogMillis == UNKNOWN ? completedMillis : Math.min(completedMillis, nextLogMillis);
    }

    private long timeOfFirstRecord(long zxid, List<Long> logFiles) {
        if (zxid != cachedZxid || cachedMillis == UNKNOWN) {
            long firstLive = storage.log().firstZxid();
            boolean usesLog =
                    firstLive != 0 && firstLive <= zxid && logFiles.size() - logFiles.indexOf(zxid) > ARCHIVE_FILES_MAX;
            cachedMillis = readFirstTime(zxid, usesLog);
            cachedZxid = zxid;
        }
        return cachedMillis;
    }

    private long readFirstTime(long zxid, boolean usesLog) {
        try (LogReader reader =
                usesLog ? storage.log().read(zxid - 1) : openInArchive(zxid).orElse(null)) {
            return reader != null && reader.next()
                    ? TxnCodec.read(JuteReader.skippingData(reader.record()))
                            .header()
                            .timeMillis()
                    : UNKNOWN;
        } catch (StorageException unreadable) {
            // The history begins later. Queries and zkTool.sh verify report the reason, and purging must continue.
            return UNKNOWN;
        }
    }

    private Optional<StorageArchive.SegmentReader> openInArchive(long zxid) {
        return storage.archive()
                .flatMap(archive -> archive.segments().stream()
                        .filter(file -> file.firstZxid() >= zxid)
                        .findFirst()
                        .flatMap(archive::read));
    }
}
