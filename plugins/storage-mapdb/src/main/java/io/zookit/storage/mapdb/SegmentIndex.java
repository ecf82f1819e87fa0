package io.zookit.storage.mapdb;

import java.util.Arrays;

/**
 * Sparse index of the offsets of frames (record batches) in a log segment, so that a reader does not have to scan a
 * segment from the start. Thread-safe.
 */
final class SegmentIndex {
    // The minimum distance between indexed frames. It equals the size of a cursor's read window.
    private static final long STEP_BYTES = 64 * 1024;
    // A smaller range may consist of a single frame, so a search would save nothing.
    private static final long SCANNED_BYTES_MAX = 8 << 20;

    private long[] zxids = new long[1];
    private long[] offsets = new long[1];
    private int size;

    /** Adds a frame to the index if it starts at least one step after the preceding indexed frame. */
    synchronized void note(long firstZxid, long offset) {
        int at = size == 0 || offset > offsets[size - 1] ? size : countUpTo(offsets, offset);
        if (offset < offsetBefore(at) + STEP_BYTES) {
            return;
        }
        if (size == zxids.length) {
            zxids = Arrays.copyOf(zxids, 2 * size);
            offsets = Arrays.copyOf(offsets, 2 * size);
        }
        System.arraycopy(zxids, at, zxids, at + 1, size - at);
        System.arraycopy(offsets, at, offsets, at + 1, size - at);
        zxids[at] = firstZxid;
        offsets[at] = offset;
        size++;
    }

    /**
     * Returns the offset at which to start reading in order to find the first record after the given zxid. The frame at
     * that offset contains the record or precedes it.
     *
     * @param probe a cursor for a binary search in a large part of the segment that is not indexed yet
     * @param limit the exclusive end offset for reads
     */
    long startFor(long afterZxid, FrameCursor probe, long limit) {
        long low;
        long high;
        synchronized (this) {
            int at = countUpTo(zxids, afterZxid);
            low = offsetBefore(at);
            high = at < size ? Math.min(limit, offsets[at]) : limit;
        }
        while (high - low > SCANNED_BYTES_MAX) {
            long middle = ((low + high) / 2) & -Long.BYTES;
            probe.seek(middle);
            boolean found = probe.resynchronize(high);
            if (found) {
                note(probe.firstZxid(), probe.offset());
            }
            if (found && probe.firstZxid() <= afterZxid) {
                low = probe.offset();
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int countUpTo(long[] sorted, long value) {
        int found = Arrays.binarySearch(sorted, 0, size, value);
        return found >= 0 ? found + 1 : -found - 1;
    }

    private long offsetBefore(int entry) {
        return entry == 0 ? SegmentHeader.BYTES : offsets[entry - 1];
    }
}
