package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import java.util.List;

/** Finds the newest gap that the log segments show: a jump in the zxids, a missing file or corrupt data. */
final class SegmentGaps {
    /** Bounds the scan of segments from earlier runs. Corrupt frames in older ones count once a reader has met them. */
    private static final long SCAN_BYTES_MAX = 64L << 20;

    private SegmentGaps() {}

    /**
     * Returns a zxid from which the segments have no known gap, or 0 if there are none.
     *
     * @param all the segments, oldest first
     */
    static long unbrokenFrom(DiskCalls disk, List<LogSegment> all, long lastZxid) {
        long from = all.isEmpty() ? 0 : lastZxid;
        long bytes = 0;
        // Startup has not read the headers of old segments. A learner that is so far behind gets a snapshot.
        for (int i = all.size() - 1; i >= 0 && all.get(i).isLoaded(); i--) {
            LogSegment segment = all.get(i);
            if (i < all.size() - 1) {
                LogSegment next = all.get(i + 1);
                bytes += segment.readableEnd();
                if (!Zxid.follows(next.firstZxid(), next.previousZxid())
                        || next.header().previousSegment() != segment.firstZxid()
                        || (bytes <= SCAN_BYTES_MAX && !verify(disk, segment, next))) {
                    return from;
                }
            }
            if (segment.isDamaged()) {
                return from;
            }
            if (segment.gapEnd() != 0) {
                return segment.gapEnd();
            }
            from = segment.firstZxid();
        }
        return from;
    }

    /** Reads a segment unless its state is known, and returns false if that fails. */
    private static boolean verify(DiskCalls disk, LogSegment segment, LogSegment next) {
        if (segment.isDamaged() || !segment.isUnverified()) {
            return true;
        }
        List<LogSegment> only = List.of(segment);
        try (LogReader reader = new SegmentedLogReader(disk, () -> only, purged -> {}, 0)) {
            while (reader.next()) {
                if (reader.zxid() == next.previousZxid()) {
                    segment.unverified(false);
                    return true;
                }
            }
            return false;
        } catch (StorageException unreadable) {
            // No learner can be synchronized from this segment. A reader that needs it reports the reason.
            return false;
        }
    }
}
