package io.zookit.relay;

import java.util.HashSet;
import java.util.Set;

/**
 * The search for a member that takes a session: its first one, or the next. Decides which members to try, how long to wait, and when to give up.
 *
 * @param <M> identifies a member
 */
final class Move<M> {
    private static final int BACKOFF_STEP_MILLIS = 10;
    private static final int BACKOFF_MILLIS_MAX = 200;

    private final RelayOptions options;
    private final MoveCause cause;
    private final long startMillis;
    private final Set<M> refusing = new HashSet<>(0);
    private long giveUpMillis;
    private int failures;
    private int timeouts;
    private String lastRefusal = "";

    /**
     * @param startMillis when the session was last served
     * @param giveUpMillis when the attempts end, unless the session still has a member connection
     */
    Move(RelayOptions options, MoveCause cause, long startMillis, long giveUpMillis) {
        this.options = options;
        this.cause = cause;
        this.startMillis = startMillis;
        this.giveUpMillis = giveUpMillis;
    }

    MoveCause cause() {
        return cause;
    }

    long startMillis() {
        return startMillis;
    }

    /** Returns whether new requests wait, so that the first candidate has nothing to replay. */
    boolean holdsRequests() {
        return failures == 0 && (cause == MoveCause.MEMBER_LEAVING || cause == MoveCause.REQUESTED);
    }

    /** Returns the members that must not be tried again. */
    Set<M> refusing() {
        return refusing;
    }

    /** Grows with each timeout, because a move waits for the disks of a quorum. */
    long attemptTimeoutMillis() {
        return options.silenceMillis() * (1L + timeouts);
    }

    /** Records a failed attempt, and returns the delay before the next one. */
    long failed(MoveCause reason) {
        timeouts += reason == MoveCause.UNRESPONSIVE ? 1 : 0;
        return failures++ == 0 ? 0 : Math.min(BACKOFF_MILLIS_MAX, (long) failures * BACKOFF_STEP_MILLIS);
    }

    /** Records the reason for a refusal. */
    void refused(String reason) {
        lastRefusal = reason;
    }

    /** Excludes a member. The others probably refuse too, so they get only a short time, and the client reconnects early. */
    void refusedPermanently(M member, long now) {
        refusing.add(member);
        giveUpMillis = Math.min(giveUpMillis, now + options.heartbeatMillis());
    }

    /** Gives every member another chance after the old connection is lost. They have no reason to be cautious now. */
    void connectionLost(long now) {
        refusing.clear();
        giveUpMillis = Math.max(giveUpMillis, now + options.silenceMillis());
    }

    boolean isOver(long now) {
        return now >= giveUpMillis;
    }

    String failure(long now) {
        return "no member has accepted the session within " + (now - startMillis) + " ms"
                + (lastRefusal.isEmpty() ? "" : "; last refusal: " + lastRefusal);
    }
}
