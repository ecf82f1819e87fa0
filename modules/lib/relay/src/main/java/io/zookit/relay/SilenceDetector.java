package io.zookit.relay;

/** Decides when the member that serves a session is unresponsive. Times are milliseconds of one monotonic clock. Not thread-safe. */
final class SilenceDetector {
    private final int limitMillis;

    /** How much the connection's heartbeat interval exceeds that of the options. The member may be silent for as much longer. */
    private int slackMillis;

    private long lastLifeMillis;
    private long unconfirmedMillis = Long.MIN_VALUE;
    private long deadlineMillis;
    private boolean readPaused;

    SilenceDetector(int limitMillis) {
        this.limitMillis = limitMillis;
    }

    /** Switches to a new member connection. */
    void connected(int slackMillis) {
        this.slackMillis = slackMillis;
        readPaused = false;
    }

    /** Records a sign of life. */
    void alive(long now) {
        lastLifeMillis = now;
        restart(now);
    }

    /** Records a heartbeat of a member that has no recent confirmation from its leader. That is no sign of life. */
    void unconfirmed(long now) {
        if (slackMillis > 0 && unconfirmedMillis < lastLifeMillis) {
            // One rare heartbeat may have met a short pause of the leader, so the next one decides.
            restart(now);
        }
        unconfirmedMillis = now;
    }

    /** Suspends the detection while nothing is read from the member. */
    void readPaused(boolean paused, long now) {
        if (readPaused != paused) {
            readPaused = paused;
            restart(now);
        }
    }

    private void restart(long now) {
        deadlineMillis = now + limitMillis + slackMillis;
    }

    /** Sets the next deadline after one has passed. */
    void timedOut(long now) {
        deadlineMillis = now + limitMillis;
    }

    /**
     * Withdraws the slack while the member is silent on all its connections, and grants it again afterwards.
     *
     * @return whether the slack now excuses this connection's silence
     */
    boolean sharedSilence(boolean silent, long now) {
        if (slackMillis == 0) {
            return false;
        } else if (silent) {
            deadlineMillis = Math.min(deadlineMillis, lastLifeMillis + limitMillis);
            return false;
        } else if (now >= lastLifeMillis + limitMillis + slackMillis) {
            return false;
        }
        restart(lastLifeMillis);
        return true;
    }

    long deadlineMillis() {
        return readPaused ? MemberSearch.NEVER : deadlineMillis;
    }

    /** Returns the start of the silence that has just timed out, not counting the slack. */
    long silenceStartMillis(long now) {
        return Math.min(lastLifeMillis + slackMillis, now - limitMillis);
    }

    boolean isSilent(long now) {
        return !readPaused && now - lastLifeMillis >= limitMillis + slackMillis;
    }

    /** Returns whether there was a sign of life within the limit, without the slack. */
    boolean wasAliveRecently(long now) {
        return now - lastLifeMillis < limitMillis;
    }

    boolean isUnconfirmed() {
        return unconfirmedMillis > lastLifeMillis;
    }

    boolean isReadPaused() {
        return readPaused;
    }
}
