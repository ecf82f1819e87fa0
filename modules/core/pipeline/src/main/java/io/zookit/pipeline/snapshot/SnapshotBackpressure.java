package io.zookit.pipeline.snapshot;

/**
 * Delays client requests when the snapshot writer falls behind and unwritten snapshot data uses too much heap. The
 * delay lets the writer catch up, so that the snapshot does not have to be aborted. Each delay has a short time limit,
 * after which requests continue even if the writer is still behind. Not thread-safe.
 */
final class SnapshotBackpressure {
    static final long DELAY_MILLIS_MAX = 500;

    /**
     * Requests are delayed once the retained heap reaches the limit divided by this number. The rest of the limit is
     * for the writes that are already in flight.
     */
    private static final int THRESHOLD_DIVISOR = 4;

    private boolean isBehind;
    private boolean delays;
    private long endMillis;

    /**
     * Updates the state at the end of a cycle.
     *
     * @param retainedBytes the heap that the snapshot retains; 0 if none is in progress
     * @param limitBytes the heap at which the snapshot is aborted
     * @return whether a delay has just ended, so that another cycle must take the waiting requests
     */
    boolean update(long retainedBytes, long limitBytes, long nowMillis) {
        boolean delayed = delays;
        if (!isBehind) {
            endMillis = nowMillis + DELAY_MILLIS_MAX;
        }
        isBehind = retainedBytes > limitBytes / THRESHOLD_DIVISOR;
        delays = isBehind && nowMillis < endMillis;
        return delayed && !delays;
    }

    boolean delaysRequests() {
        return delays;
    }

    /** Returns when the current delay ends at the latest, or {@link Long#MAX_VALUE} if there is none. */
    long deadlineMillis() {
        return delays ? endMillis : Long.MAX_VALUE;
    }
}
