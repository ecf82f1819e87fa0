package io.zookit.operation;

/**
 * Measures how much a quantity has grown since its lowest level above a limit. Because only this growth counts, a reserve is
 * available however far the limit has dropped. Not thread-safe.
 */
final class Reserve {
    private static final long UNUSED = Long.MAX_VALUE;

    private long base = UNUSED;
    private long used;

    /** Returns the part of the reserve that is in use at a level. */
    long usedAt(long level) {
        base = Math.min(base, level);
        used = level - base;
        return used;
    }

    /** Leaves the growth since the last measurement uncounted. */
    void skipTo(long level) {
        base = Math.max(base, level - used);
    }

    /** Records that the quantity is within the limit again. */
    void reset() {
        base = UNUSED;
        used = 0;
    }
}
