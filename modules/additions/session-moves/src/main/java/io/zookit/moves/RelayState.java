package io.zookit.moves;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.operation.WatchReplay;
import io.zookit.wire.RelayNotice;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The member's side of a relay's connection. {@code RelayMoves} explains why a move is safe.
 *
 * <pre>
 *   CONNECTING --attach--&gt; REPLAYING --finishReplay--&gt; SERVING --leave--&gt; LEAVING
 *   CONNECTING --attach, without a move--------------&gt; SERVING
 *   any phase  --close---&gt; CLOSED
 * </pre>
 *
 * <p>Used only by the state thread, unless a method states otherwise.
 */
final class RelayState {
    /** A small part of even the shortest history. */
    static final int CURSOR_AGE_MAX = 2_000;

    static final int EARLY_INTERVAL_MILLIS = 250;

    /** The phases of the connection. */
    enum Phase {
        /** The connect request has no response yet. */
        CONNECTING,
        /** The relay receives what it has missed. No request of it is executed. */
        REPLAYING,
        /** Requests are executed as for any client. */
        SERVING,
        /** Like SERVING, but the relay has been notified to move, and is disconnected at a deadline. */
        LEAVING,
        /** The last notice has been written. */
        CLOSED
    }

    private Phase phase = Phase.CONNECTING;

    /** Present from the admission of a move until its replay ends. */
    private @Nullable WatchReplay replay;

    /** The memory of the watches that the relay has announced. */
    private long announcedBytes;

    /** Whether the leader logs reconnects and checks moves against them. */
    private boolean logsMoves;

    /** Whether the leader has left lease renewals unconfirmed for a while. */
    private boolean unconfirmed;

    /** Whether a move would lose identities, or interrupt a login. */
    private boolean identitiesPinned;

    private long heartbeatMillis = Long.MIN_VALUE;
    private long lastBeatMillis;
    private long lastBeatZxid;
    private long leaveMillis = Long.MAX_VALUE;
    private volatile @Nullable String invalidInput;

    Phase phase() {
        return phase;
    }

    // ---- transitions

    /** Records that the relay's move has been admitted. */
    void beginMove(WatchReplay missed, long watchBytes) {
        Check.state(phase == Phase.CONNECTING, "a move begins on a connection that has a session");
        replay = missed;
        announcedBytes = watchBytes;
    }

    /** Records that the connection has its session. */
    void attach() {
        if (phase != Phase.CLOSED) {
            Check.state(phase == Phase.CONNECTING, "a connection gets a second session");
            phase = replay == null ? Phase.SERVING : Phase.REPLAYING;
        }
    }

    /** Ends the replay. Returns false if the connection was closed during its last step. */
    boolean finishReplay() {
        if (phase == Phase.CLOSED) {
            return false;
        }
        Check.state(phase == Phase.REPLAYING, "there is no replay to finish");
        replay = null;
        phase = Phase.SERVING;
        return true;
    }

    /** Records that the relay has been notified to move before a time on the monotonic clock. */
    void leave(long deadlineMillis) {
        // Writing the notice can exhaust the output memory, which may close this connection.
        if (phase != Phase.CLOSED) {
            Check.state(phase == Phase.SERVING, "only a serving connection can be asked to leave");
            leaveMillis = deadlineMillis;
            phase = Phase.LEAVING;
        }
    }

    /** Returns whether a replay was unfinished. The queued requests may then have been executed elsewhere. */
    boolean close() {
        boolean unfinished = replay != null;
        replay = null;
        phase = Phase.CLOSED;
        return unfinished;
    }

    // ---- the replay

    /** Returns the replay of a connection in the phase REPLAYING. */
    WatchReplay replay() {
        return Objects.requireNonNull(replay, "replay");
    }

    long replayBytes() {
        return replay == null ? 0 : Math.max(announcedBytes, replay.heapBytes());
    }

    // ---- the flags of notices

    /** Records whether the current leader checks moves. */
    void logsMoves(boolean logs) {
        logsMoves = logs;
    }

    /** Records whether lease renewals are overdue. */
    void unconfirmed(boolean overdue) {
        unconfirmed = overdue;
    }

    /** Records whether a move would lose identities. Returns whether that has changed. */
    boolean pinIdentities(boolean pinned) {
        boolean changed = pinned != identitiesPinned;
        identitiesPinned = pinned;
        return changed;
    }

    boolean allowsMove() {
        return logsMoves && !identitiesPinned;
    }

    int memberFlags() {
        return RelayNotice.REPLAYS_READS | RelayNotice.REPLAYS_ALL_READS | (unconfirmed ? RelayNotice.UNCONFIRMED : 0);
    }

    // ---- timers, on the monotonic clock

    long heartbeatMillis() {
        return heartbeatMillis;
    }

    void heartbeatSent(long nowMillis, long lastZxid) {
        lastBeatMillis = nowMillis;
        lastBeatZxid = lastZxid;
    }

    /** Returns whether a heartbeat is due early, so that heavy writes do not push an idle relay's cursor out of the members' history. */
    boolean hasOldCursor(long nowMillis, long lastZxid) {
        long age = Zxid.epoch(lastZxid) == Zxid.epoch(lastBeatZxid) ? lastZxid - lastBeatZxid : Zxid.counter(lastZxid);
        return age >= CURSOR_AGE_MAX
                && Math.floorDiv(nowMillis, EARLY_INTERVAL_MILLIS)
                        > Math.floorDiv(lastBeatMillis, EARLY_INTERVAL_MILLIS);
    }

    void scheduleHeartbeat(long millis) {
        heartbeatMillis = millis;
    }

    /** Returns when the connection is closed if the relay has not left, or {@link Long#MAX_VALUE}. */
    long leaveMillis() {
        return leaveMillis;
    }

    /** Records why the transport thread has stopped reading. The next heartbeat closes the connection. Thread-safe. */
    void rejectInput(String reason) {
        invalidInput = reason;
    }

    @Nullable
    String invalidInput() {
        return invalidInput;
    }
}
