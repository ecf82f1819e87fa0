package io.zookit.storage.files;

import java.util.Arrays;

/**
 * Sparse in-memory index of entry offsets, so that a reader does not have to scan a log file from the start. It is
 * filled by appends and by every scan of the file. Thread-safe.
 */
final class LogIndex {
    /** Minimum distance between two indexed positions. */
    private static final long STEP_BYTES = 1 << 20;
    /**
     * The maximum number of evenly spaced positions. Beyond that number, the distance between positions grows with the
     * offset, which keeps the index of a huge file small.
     */
    private static final int EVEN_STEPS = 1 << 12;

    private static final Place BEGINNING = new Place(Long.MIN_VALUE, LogFormat.HEADER_BYTES);

    private long[] zxids = new long[1];
    private long[] offsets = new long[1];
    private int size;
    private long end = Long.MAX_VALUE;

    /**
     * A position between two entries.
     *
     * @param zxid the zxid of the preceding entry; no earlier entry has a greater one
     * @param offset the offset of the next entry
     */
    record Place(long zxid, long offset) {}

    /** Indexes a valid, durable entry if it ends at least one step after the last indexed position. */
    synchronized void note(long zxid, long endOffset) {
        long last = size == 0 ? LogFormat.HEADER_BYTES : offsets[size - 1];
        if (endOffset < last + Math.max(STEP_BYTES, last / EVEN_STEPS) || endOffset > end) {
            return;
        }
        if (size == zxids.length) {
            zxids = Arrays.copyOf(zxids, 2 * size);
            offsets = Arrays.copyOf(offsets, 2 * size);
        }
        zxids[size] = zxid;
        offsets[size] = endOffset;
        size++;
    }

    /** Returns the last indexed position that precedes every entry with a zxid greater than the given one. */
    synchronized Place placeFor(long afterZxid) {
        int found = Arrays.binarySearch(zxids, 0, size, afterZxid);
        int floor = found >= 0 ? found : -found - 2;
        return floor < 0 ? BEGINNING : new Place(zxids[floor], offsets[floor]);
    }

    /**
     * Sets the final end of the file and drops positions beyond it. Positions beyond the end that are reported later
     * are ignored too, because a reader may still report entries that it buffered before a truncation.
     */
    synchronized void end(long offset) {
        end = offset;
        while (size > 0 && offsets[size - 1] > offset) {
            size--;
        }
    }
}
