package io.zookit.storage.mapdb;

/**
 * Tracks the growth rate of the log to decide whether to fill the next segment with zeros in advance. Zero-filling
 * reduces the fsync latency of individual writes. A log that fills a segment within seconds is written in large
 * batches, which do not benefit, so zero-filling would only waste CPU time.
 */
final class LogGrowthRate {
    private static final long CALM_NANOS = 10_000_000_000L;

    /** A preallocated segment should last this long. */
    private static final long FILLED_NANOS = 60_000_000_000L;

    private long begunNanos;
    private long begunOffset;

    /** Records that writing starts at an offset of a segment. */
    void fileBegins(long nowNanos, long offset) {
        begunNanos = nowNanos;
        begunOffset = offset;
    }

    /** Returns the size for the next preallocated segment, given the end of the current one. */
    long wantedBytes(long nowNanos, long offset) {
        return (long) ((double) (offset - begunOffset) * FILLED_NANOS / Math.max(1, nowNanos - begunNanos));
    }

    /**
     * Returns whether the log grows slowly enough for preallocation to pay off.
     *
     * @param halfFull whether the current segment is half full
     */
    boolean isCalm(long nowNanos, boolean halfFull) {
        return nowNanos - begunNanos >= (halfFull ? CALM_NANOS / 2 : CALM_NANOS);
    }
}
