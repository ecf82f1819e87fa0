package io.zookit.persistence;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.JuteReader;
import io.zookit.wire.TxnCodec;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Estimates the time of the oldest state in the history, from file names and times and at most one log record. The
 * estimate is never much too early. Not thread-safe.
 */
final class HistoryStart {
    static final long UNKNOWN = -1;

    private final Storage storage;
    private long timedZxid;
    private long timedMillis = UNKNOWN;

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
        Long before = snapshots.lower(first);
        boolean fromEmptyTree =
                before == null && (snapshots.isEmpty() || first <= Zxid.of(1, 1)) && Zxid.counter(first) == 1;
        if (fromEmptyTree) {
            return timeOfFirstRecord(first);
        }
        Long base = before != null && Zxid.follows(first, before) ? before : snapshots.ceiling(first);
        if (base == null) {
            return UNKNOWN;
        }
        // The server renews the time of a snapshot's file for as long as it is the newest, so the next log file may be
        // earlier.
        long completed = storage.snapshots().completedMillis(base);
        long next = logFiles.stream()
                .filter(zxid -> zxid > base)
                .findFirst()
                .map(this::timeOfFirstRecord)
                .orElse(UNKNOWN);
        return next == UNKNOWN ? completed : Math.min(completed, next);
    }

    private long timeOfFirstRecord(long zxid) {
        if (zxid != timedZxid || timedMillis == UNKNOWN) {
            timedMillis = storage.archive()
                    .map(archive -> timeOfFirstRecord(archive, zxid))
                    .orElse(UNKNOWN);
            timedZxid = zxid;
        }
        return timedMillis;
    }

    private static long timeOfFirstRecord(StorageArchive archive, long zxid) {
        try (StorageArchive.SegmentReader reader = archive.segments().stream()
                .filter(file -> file.firstZxid() >= zxid)
                .findFirst()
                .flatMap(archive::read)
                .orElse(null)) {
            return reader != null && reader.next() ? timeOf(reader) : UNKNOWN;
        } catch (StorageException unreadable) {
            // The history begins later. Queries and zkTool.sh verify report the reason, and purging must continue.
            return UNKNOWN;
        }
    }

    private static long timeOf(StorageArchive.SegmentReader reader) {
        return TxnCodec.read(JuteReader.skippingData(reader.record())).header().timeMillis();
    }
}
