package io.zookit.storage.files;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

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

    /** The positions by their zxid. */
    private final NavigableMap<Long, Place> places = new TreeMap<>(Map.of(BEGINNING.zxid(), BEGINNING));

    private long lastOffset = BEGINNING.offset();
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
        if (endOffset >= lastOffset + Math.max(STEP_BYTES, lastOffset / EVEN_STEPS) && endOffset <= end) {
            places.put(zxid, new Place(zxid, endOffset));
            lastOffset = endOffset;
        }
    }

    /** Returns the last indexed position that precedes every entry with a zxid greater than the given one. */
    synchronized Place placeFor(long afterZxid) {
        return places.floorEntry(afterZxid).getValue();
    }

    /**
     * Sets the final end of the file and drops positions beyond it. Positions beyond the end that are reported later
     * are ignored too, because a reader may still report entries that it buffered before a truncation.
     */
    synchronized void end(long offset) {
        end = offset;
        places.values().removeIf(place -> place.offset() > Math.max(offset, BEGINNING.offset()));
        lastOffset = places.lastEntry().getValue().offset();
    }
}
