package io.zookit.monitoring;

import io.zookit.spi.ServerClock;

/**
 * Tracks how long the log thread has been busy with its current operation, which is the first sign of a stalled disk.
 * Only the log thread updates it; any thread may read it.
 */
public final class LogStallTimer {
    /** The minimum delay that is reported as a stall. Shorter delays only indicate a slow disk. */
    static final long NOTICED_MILLIS = 1000;

    private static final long IDLE = Long.MAX_VALUE;

    private volatile long sinceMillis = IDLE;

    /** Creates a tracker in the idle state. */
    public LogStallTimer() {}

    public void begins(ServerClock clock) {
        sinceMillis = clock.monotonicMillis();
    }

    public void ends() {
        sinceMillis = IDLE;
    }

    /** Returns how long the log has been stalled, in milliseconds, or 0 if it is making progress. */
    public long millis(ServerClock clock) {
        long since = sinceMillis;
        long millis = since == IDLE ? 0 : clock.monotonicMillis() - since;
        return millis >= NOTICED_MILLIS ? millis : 0;
    }
}
