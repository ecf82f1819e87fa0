package io.zookit.history;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.spi.storage.UnreadableStorageException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the zxids and timestamps of the readable records in one transaction log file (segment).
 *
 * @param runs the ranges of consecutive zxids; a new one begins with each epoch and after each gap
 * @param timeMin the earliest time of any record; clocks can go back, so this need not be the time of the first one
 * @param timeMax the latest time of any record
 * @param corruption the reason why the segment cannot be read to its end
 */
record SegmentSummary(
        List<Run> runs,
        long timeMin,
        long timeMax,
        long lastTime,
        @Nullable String corruption) {
    /**
     * Consecutive zxids.
     *
     * @param previous the zxid of the transaction before them, or 0 if it is unknown
     */
    record Run(long first, long last, long previous) {}

    /**
     * Reads a segment up to a zxid.
     *
     * @param visitor called with the reader at each record, in ascending order of zxid
     */
    static SegmentSummary read(SegmentReader reader, long zxidMax, Runnable visitor) {
        List<Run> runs = new ArrayList<>();
        long previous = reader.previousZxid();
        long first = 0;
        long last = 0;
        long timeMin = Long.MAX_VALUE;
        long timeMax = 0;
        long time = 0;
        String corruption = null;
        try {
            while (reader.next() && reader.zxid() <= zxidMax) {
                // Apache ZooKeeper may log a transaction twice.
                if (reader.zxid() <= last) {
                    continue;
                }
                visitor.run();
                if (first != 0 && reader.zxid() != last + 1) {
                    runs.add(new Run(first, last, previous));
                    previous = last;
                    first = 0;
                }
                last = reader.zxid();
                first = first == 0 ? last : first;
                time = Writes.timeMillis(reader);
                timeMin = Math.min(timeMin, time);
                timeMax = Math.max(timeMax, time);
            }
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            corruption = String.valueOf(corrupt.getMessage());
        }
        if (first != 0) {
            runs.add(new Run(first, last, previous));
        }
        return new SegmentSummary(runs, timeMin, timeMax, time, corruption);
    }

    /** Returns the zxid of the last readable record, or 0 if there is none. */
    long lastZxid() {
        return runs.isEmpty() ? 0 : runs.getLast().last();
    }
}
