package io.zookit.relay;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The search for a member that takes a session: its current {@link Move}, step, candidate and deadlines. Not thread-safe.
 *
 * @param <M> identifies a member
 */
final class MemberSearch<M> {
    static final long NEVER = Long.MAX_VALUE;

    /** How long a planned move waits for outstanding responses. A leaving member waits twice as long. */
    private static final int DRAIN_MILLIS = 500;

    /** The step of the search. */
    enum Step {
        NONE,
        /** Waiting for outstanding responses before a planned move. */
        DRAINING,
        /** Waiting for the next attempt. */
        BACKOFF,
        CONNECTING,
        /** Waiting for the candidate's decision. Until the candidate is confirmed, the member's frames are deferred, so that the cursor stays. */
        HANDSHAKING
    }

    private final RelayOptions options;
    private final RelayEffects<M> effects;

    /** Lasts until the end of its replay, and therefore longer than the search. */
    private @Nullable Move<M> move;

    private @Nullable M candidate;
    private Step step = Step.NONE;
    private long stepDeadline = NEVER;

    /** Whether the candidate has sent a heartbeat. Its move may take effect whatever the relay does, and it allows a later cursor. */
    private boolean confirmed;

    /** When a handshake is abandoned because the member responds again. */
    private long recoveryDeadline = NEVER;

    /** When a requested move is abandoned because it delays the client's pings. */
    private long holdDeadline = NEVER;

    MemberSearch(RelayOptions options, RelayEffects<M> effects) {
        this.options = options;
        this.effects = effects;
    }

    /** Begins a move. It makes no attempt after {@code limitMillis} unless the session still has a member connection. */
    void begin(MoveCause cause, long startMillis, long limitMillis) {
        move = new Move<>(options, cause, startMillis, startMillis + limitMillis);
    }

    /** Takes a candidate to which the caller has sent a connect request. The caller enforces its timeout. */
    void adopt(M connected) {
        candidate = connected;
        enter(Step.HANDSHAKING, NEVER);
    }

    /** Waits for the outstanding responses. For a requested move, also limits how long the client's requests are held. */
    void drain(int sessionTimeoutMillis, long now) {
        long drainMillis = DRAIN_MILLIS;
        if (move().cause() == MoveCause.REQUESTED) {
            // A client waits for the response to a ping for a third of its session timeout.
            long holdMillis = sessionTimeoutMillis / 6;
            holdDeadline = now + holdMillis;
            drainMillis = Math.min(drainMillis, holdMillis / 2);
        }
        enter(Step.DRAINING, now + drainMillis);
    }

    /**
     * Starts to connect to the next candidate. Returns false if there is none.
     *
     * @param member the member that still has the session, or {@code null}
     */
    boolean connect(@Nullable M member, long now) {
        Move<M> current = move();
        if (member == null && current.isOver(now)) {
            return false;
        }
        candidate = effects.connect(each -> !each.equals(member) && current.allows(each));
        if (candidate == null
                && member != null
                && current.cause() != MoveCause.REQUESTED
                && !current.hasPermanentRefusal()) {
            // The member has the only address, which may be a load balancer with other members behind it.
            candidate = effects.connect(member::equals);
        }
        if (candidate != null) {
            enter(Step.CONNECTING, now + current.attemptTimeoutMillis());
        }
        return candidate != null;
    }

    /** Counts the timeout of the current attempt from a later time, and optionally gives the whole move as much more. */
    void restartTimeout(long millis, boolean extendsMove) {
        if (hasCandidate()) {
            long delayMillis = Math.max(0, millis + move().attemptTimeoutMillis() - stepDeadline);
            stepDeadline += delayMillis;
            move().extend(extendsMove ? delayMillis : 0);
        }
    }

    /** Sends the candidate its first frame, and waits for its decision. */
    void handshake(byte[] frame, long deadline) {
        enter(Step.HANDSHAKING, deadline);
        effects.sendToCandidate(frame);
    }

    /** Handles a heartbeat of the candidate. The attempt lasts for as long as they arrive. */
    void confirm(long now) {
        confirmed = true;
        stepDeadline = Math.max(stepDeadline, now + move().attemptTimeoutMillis());
        recoveryDeadline = NEVER;
        holdDeadline = NEVER;
    }

    boolean isConfirmed() {
        return confirmed;
    }

    /** Schedules the next attempt after a failed one. */
    void backOff(MoveCause reason, long now) {
        enter(Step.BACKOFF, now + move().failed(reason));
    }

    /** Schedules the next attempt when there is no candidate. */
    void postpone(long now) {
        move().failed(MoveCause.REFUSED);
        enter(Step.BACKOFF, now + options.silenceMillis());
    }

    /** Shortens a handshake that is no longer needed. It does not end at once, because the candidate may have taken the session already. */
    void memberRecovered(long now) {
        recoveryDeadline = confirmed ? NEVER : Math.min(recoveryDeadline, now + options.heartbeatMillis());
    }

    /** Removes the deadlines at which the session would return to its member. */
    void memberClosed() {
        recoveryDeadline = NEVER;
        holdDeadline = NEVER;
    }

    /** Ends the search. The caller promotes or closes the candidate. */
    void stop() {
        enter(Step.NONE, NEVER);
        holdDeadline = NEVER;
    }

    void endMove() {
        move = null;
    }

    private void enter(Step next, long deadline) {
        step = next;
        stepDeadline = deadline;
        confirmed = false;
        recoveryDeadline = NEVER;
    }

    boolean is(Step expected) {
        return step == expected;
    }

    boolean isActive() {
        return step != Step.NONE;
    }

    boolean hasCandidate() {
        return step == Step.CONNECTING || step == Step.HANDSHAKING;
    }

    /** Returns whether new requests must wait instead of going to the member. */
    boolean holdsRequests() {
        return step == Step.HANDSHAKING || (isActive() && move().holdsRequests());
    }

    boolean isAttemptDue(long now) {
        return !hasCandidate() && now >= stepDeadline;
    }

    /** Returns why the current attempt must be abandoned now, or {@code null}. */
    @Nullable
    MoveCause timeout(long now) {
        if (!hasCandidate() || now < deadlineMillis()) {
            return null;
        }
        return now >= Math.min(stepDeadline, holdDeadline) ? MoveCause.UNRESPONSIVE : MoveCause.REQUESTED;
    }

    long deadlineMillis() {
        return Math.min(stepDeadline, Math.min(recoveryDeadline, holdDeadline));
    }

    boolean hasMove() {
        return move != null;
    }

    Move<M> move() {
        return Objects.requireNonNull(move);
    }

    M candidate() {
        return Objects.requireNonNull(candidate);
    }
}
