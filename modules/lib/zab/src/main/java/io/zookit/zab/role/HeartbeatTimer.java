package io.zookit.zab.role;

/**
 * Schedules heartbeats, and measures elapsed time excluding pauses of this server, such as long garbage collections.
 * The timer is called once per heartbeat interval, so a much longer gap between calls indicates a pause. Excluding
 * pauses prevents this server from blaming a peer for heartbeats that it was unable to receive.
 */
public final class HeartbeatTimer {
    private static final int HEARTBEATS_PER_TIMEOUT = 7;

    private int timeoutMillis;
    private long lastMillis;
    private long activeMillis;
    private long pausedMillis = Long.MIN_VALUE;
    private long dueMillis = Long.MAX_VALUE;

    /** Returns the timeout, or 0 if the timer is stopped. */
    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Starts the timer with a new timeout, or stops it with 0. */
    public void restart(int timeoutMillis, long nowMillis) {
        this.timeoutMillis = timeoutMillis;
        lastMillis = nowMillis;
        dueMillis = timeoutMillis == 0 ? Long.MAX_VALUE : nowMillis + intervalMillis();
    }

    private int intervalMillis() {
        return Math.max(timeoutMillis / HEARTBEATS_PER_TIMEOUT, 1);
    }

    /** Advances the time, and returns whether a heartbeat is due. */
    public boolean tick(long nowMillis) {
        activeMillis += Math.min(nowMillis - lastMillis, 2L * intervalMillis());
        if (nowMillis - lastMillis > timeoutMillis / 2) {
            pausedMillis = activeMillis;
        }
        lastMillis = nowMillis;
        if (nowMillis < dueMillis) {
            return false;
        }
        dueMillis = nowMillis + intervalMillis();
        return true;
    }

    /** Returns the time of a clock that does not advance while this server is paused. */
    public long activeMillis() {
        return activeMillis;
    }

    /** Returns whether this server has just resumed from a pause that its peers may have taken for a failure. */
    public boolean hasJustPaused() {
        return pausedMillis >= activeMillis - timeoutMillis;
    }

    public long nextDeadlineMillis() {
        return dueMillis;
    }
}
