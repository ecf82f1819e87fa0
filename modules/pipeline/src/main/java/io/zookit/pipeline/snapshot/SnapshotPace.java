package io.zookit.pipeline.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * Shares processor and disk between a snapshot and clients. The tree is walked in short slices. In an idle server one follows the other. In a
 * busy one the walk rests after each, so that the snapshot takes longer and requests hardly do.
 */
final class SnapshotPace {
    /** The longest the owner walks in one turn. */
    static final long SLICE_NANOS = 250_000;

    /** How many times as long as its slice a rest is. Writing the znodes of a slice takes about as much processor time again. */
    private static final int REST_PER_SLICE = 30;

    /** A slice in which the whole process stood still is no reason for a long rest. */
    private static final long REST_MILLIS_MAX = 30;

    /** How long a server counts as busy after a request. Longer than a sync, during which all clients may wait. */
    private static final long BUSY_MILLIS = 20;

    private long lastWork;
    private long busyEndMillis = Long.MIN_VALUE;
    private long restEndMillis = Long.MIN_VALUE;

    /**
     * A turn ends.
     *
     * @param work a number that changes with each request and each transaction
     */
    void turnEnds(long nowMillis, long work) {
        if (work != lastWork) {
            lastWork = work;
            busyEndMillis = nowMillis + BUSY_MILLIS;
        }
    }

    /** A slice has ended. */
    void walked(long nowMillis, long tookNanos) {
        restEndMillis =
                nowMillis + Math.min(REST_MILLIS_MAX, TimeUnit.NANOSECONDS.toMillis(REST_PER_SLICE * tookNanos));
    }

    /** From when on the next slice may be walked. */
    long nextSliceMillis() {
        return Math.min(restEndMillis, busyEndMillis);
    }
}
