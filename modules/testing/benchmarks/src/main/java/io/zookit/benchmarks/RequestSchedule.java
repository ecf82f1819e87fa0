package io.zookit.benchmarks;

/**
 * The due times of a load with a fixed rate. Of every ten requests, one is a write and eight are reads, at equal
 * distances. The tenth is the read that renews the watch which the write has triggered. It is due when the event
 * arrives, so it has no slot here.
 *
 * @param perSecond the rate of all requests, including those that renew a watch
 */
record RequestSchedule(int perSecond) {
    private static final int REQUESTS_PER_WRITE = 10;
    private static final int SLOTS_PER_WRITE = REQUESTS_PER_WRITE - 1;

    static boolean isWrite(long slot) {
        return slot % SLOTS_PER_WRITE == 0;
    }

    /** Returns the due time of a slot, counted from the start. It does not depend on when earlier requests were sent. */
    long dueNanos(long slot) {
        return Math.round(slot * 1e9 * REQUESTS_PER_WRITE / SLOTS_PER_WRITE / perSecond);
    }

    double writesPerSecond() {
        return (double) perSecond / REQUESTS_PER_WRITE;
    }
}
