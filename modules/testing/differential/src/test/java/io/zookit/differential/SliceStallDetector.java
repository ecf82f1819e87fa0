package io.zookit.differential;

import java.util.concurrent.TimeUnit;

/**
 * Detects that a slice was stalled: the process or the machine paused, or ran so slowly that an idle session may have
 * expired. The servers' behavior then depends on timing, so the slice's result is meaningless. Requires periodic
 * heartbeats. Thread-safe.
 */
final class SliceStallDetector {
    /** Shorter than a client's read timeout and than any session timeout. */
    static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Shorter than any session timeout. Each session was active during the slice or just before it. */
    static final long SLICE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(ServerPair.SESSION_TIMEOUT_MILLIS_MIN * 6L / 10);

    private long sliceNanos;
    private long beatNanos;
    private long longestGapNanos;

    /** Records the start of a slice. */
    synchronized void begin(long nowNanos) {
        sliceNanos = nowNanos;
        beatNanos = nowNanos;
        longestGapNanos = 0;
    }

    /** Records a heartbeat. */
    synchronized void beat(long nowNanos) {
        longestGapNanos = Math.max(longestGapNanos, nowNanos - beatNanos);
        beatNanos = nowNanos;
    }

    /** Returns whether the slice that ends now was stalled. */
    synchronized boolean happened(long nowNanos) {
        beat(nowNanos);
        return longestGapNanos > GAP_NANOS_MAX || nowNanos - sliceNanos > SLICE_NANOS_MAX;
    }
}
