package io.zookit.relay;

import io.zookit.wire.RelayConnect;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One move of a session, to its first member or to the next. Decides which members to try, how long to wait, and when to give up.
 *
 * @param <M> identifies a member
 */
final class Move<M> {
    private static final int BACKOFF_STEP_MILLIS = 10;
    private static final int BACKOFF_MILLIS_MAX = 200;

    /** Ends a move whose replay fails on every member. */
    private static final int EXTENDED_REPLAYS_MAX = 4;

    private final RelayOptions options;
    private final MoveCause cause;
    private final long startMillis;
    private final Set<M> refusing = new HashSet<>(0);
    private @Nullable M target;
    private long giveUpMillis;
    private int failures;
    private int timeouts;
    private int failedReplays;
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

    /** Returns the flags for an attempt while the old connection is open. */
    int flags() {
        return switch (cause) {
            case MEMBER_LEAVING -> 0;
            case REQUESTED -> RelayConnect.Move.OPTIONAL | RelayConnect.Move.VOLUNTARY;
            default -> RelayConnect.Move.OPTIONAL;
        };
    }

    /** Restricts the move to one member; {@code null} allows any. */
    void target(@Nullable M member) {
        target = member;
    }

    /** Returns whether a member may be tried. */
    boolean allows(M member) {
        return !refusing.contains(member) && (target == null || target.equals(member));
    }

    boolean hasPermanentRefusal() {
        return !refusing.isEmpty();
    }

    /** The time without a frame from a candidate. It grows with each timeout, because some members send no heartbeats while they wait for disks. */
    long attemptTimeoutMillis() {
        return options.silenceMillis() * (1L + timeouts);
    }

    /** Records a failed attempt, and returns the delay before the next one. */
    long failed(MoveCause reason) {
        timeouts += reason == MoveCause.UNRESPONSIVE ? 1 : 0;
        return failures++ == 0 ? 0 : Math.min(BACKOFF_MILLIS_MAX, (long) failures * BACKOFF_STEP_MILLIS);
    }

    /** Records a refusal. After a permanent one the others probably refuse too, so they get only a short time, and the client reconnects early. */
    void refused(M member, String reason, boolean permanently, long now) {
        lastRefusal = reason;
        if (permanently) {
            refusing.add(member);
        }
        // A requested move can return to the member that it has left.
        if (permanently && cause != MoveCause.REQUESTED) {
            giveUpMillis = Math.min(giveUpMillis, now + options.heartbeatMillis());
        }
    }

    /** Gives every member another chance after the old connection is lost. They have no reason to be cautious now. */
    void connectionLost(long now) {
        refusing.clear();
        target = null;
        giveUpMillis = Math.max(giveUpMillis, now + options.silenceMillis());
    }

    void extend(long millis) {
        giveUpMillis += millis;
    }

    /** Allows time for the other members, however long the member that accepted the session has kept it. */
    void replayFailed(long now) {
        target = null;
        if (++failedReplays <= EXTENDED_REPLAYS_MAX) {
            giveUpMillis = Math.max(giveUpMillis, now + options.silenceMillis());
        }
    }

    boolean isOver(long now) {
        return now >= giveUpMillis;
    }

    String failure(long now) {
        return "no member has accepted the session within " + (now - startMillis) + " ms"
                + (lastRefusal.isEmpty() ? "" : "; last refusal: " + lastRefusal);
    }
}
