package io.zookit.pipeline.snapshot;

import io.zookit.snapshotting.ReplayBudget;
import java.util.concurrent.TimeUnit;

/**
 * Throttles a snapshot so that it shares the CPU and the disk with client requests. The tree is traversed in short time
 * slices. An idle server runs the slices back to back. A busy server pauses after each one, so the snapshot takes
 * longer but request latency barely changes. The pauses are shorter if the next snapshot is already due.
 */
final class SnapshotThrottle {
    /** The longest time that the state thread traverses the tree in one cycle. */
    static final long SLICE_NANOS = 250_000;

    /** The longest slice of a traversal that has fallen behind its {@link ReplayBudget}. */
    static final long CATCH_UP_SLICE_NANOS = 4_000_000;

    /**
     * The ratio of a pause to the duration of the preceding slice. Writing the slice's znodes takes about as much
     * additional CPU time as the slice itself.
     */
    private static final int REST_PER_SLICE = 30;

    /** The ratio of a pause to the preceding slice when the next snapshot is already due. */
    private static final int OVERDUE_REST_PER_SLICE = 4;

    /**
     * The maximum slice duration used to compute a pause. It avoids a very long pause after a slice during which the
     * whole process was stalled.
     */
    private static final long SLICE_COUNTED_NANOS_MAX = 1_000_000;

    /**
     * How long the server is considered busy after a request. This is longer than an fsync of the log, because all
     * clients may be waiting for one fsync and send nothing in the meantime.
     */
    private static final long BUSY_MILLIS = 20;

    private long lastWork;
    private long busyEndMillis = Long.MIN_VALUE;
    private long restEndMillis = Long.MIN_VALUE;

    /**
     * Records at the end of a cycle whether the server is busy.
     *
     * @param work a counter that changes with each request and each transaction
     */
    void endCycle(long nowMillis, long work) {
        if (work != lastWork) {
            lastWork = work;
            busyEndMillis = nowMillis + BUSY_MILLIS;
        }
    }

    /**
     * Records the end of a slice and computes the pause that follows it.
     *
     * @param overdue whether the next snapshot is already due
     */
    void walked(long nowMillis, long tookNanos, boolean overdue) {
        long restNanos =
                (overdue ? OVERDUE_REST_PER_SLICE : REST_PER_SLICE) * Math.min(tookNanos, SLICE_COUNTED_NANOS_MAX);
        restEndMillis = nowMillis + TimeUnit.NANOSECONDS.toMillis(restNanos);
    }

    /** Returns the earliest time for the next slice. */
    long nextSliceMillis() {
        return Math.min(restEndMillis, busyEndMillis);
    }
}
