package io.zookit.storage.mapdb;

import java.util.Arrays;

/**
 * Sparse index of the offsets of frames (record batches) in a log segment, so that a reader does not have to scan a
 * segment from the start. Thread-safe.
 */
final class SegmentIndex {
    // The minimum distance between indexed frames. It equals the size of a cursor's read window.
    private static final long STEP_BYTES = 64 * 1024;

    private long[] zxids = new long[1];
    private long[] offsets = new long[1];
    private int size;

    /** Adds a frame to the index if it starts at least one step after the last indexed frame. */
    synchronized void note(long firstZxid, long offset) {
        long last = size == 0 ? SegmentHeader.BYTES : offsets[size - 1];
        if (offset < last + STEP_BYTES) {
            return;
        }
        if (size == zxids.length) {
            zxids = Arrays.copyOf(zxids, 2 * size);
            offsets = Arrays.copyOf(offsets, 2 * size);
        }
        zxids[size] = firstZxid;
        offsets[size] = offset;
        size++;
    }

    /**
     * Returns the offset at which to start reading in order to find the first record after the given zxid. The frame at
     * that offset contains the record or precedes it.
     */
    synchronized long startFor(long afterZxid) {
        int found = Arrays.binarySearch(zxids, 0, size, afterZxid);
        int floor = found >= 0 ? found : -found - 2;
        return floor < 0 ? SegmentHeader.BYTES : offsets[floor];
    }
}
