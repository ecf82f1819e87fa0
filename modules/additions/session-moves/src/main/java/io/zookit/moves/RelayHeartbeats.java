package io.zookit.moves;

import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.Relays;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.wire.RelayNotice.Kind;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends heartbeats to relays, and LEAVE before this member drains or stops.
 *
 * <p>Used only by the state thread, unless a method states otherwise.
 */
final class RelayHeartbeats {
    private static final String LEAVE_REASON = "the member is draining or stopping";
    static final int INTERVAL_MILLIS_MIN = 50;
    private static final int INTERVAL_MILLIS_MAX = 10_000;

    final ConnectHeartbeats connecting;

    private final ServerContext server;
    private final ReplyStage replies;
    private final @Nullable MemberPipeline member;
    private final Set<RelayConnection> relays = new LinkedHashSet<>();
    private volatile int count;
    private long nextMillis = Long.MAX_VALUE;
    private Runnable whenEmpty = () -> {};

    /** @param member {@code null} on a standalone server */
    RelayHeartbeats(ServerContext server, ReplyStage replies, @Nullable MemberPipeline member) {
        this.server = server;
        this.replies = replies;
        this.member = member;
        this.connecting = new ConnectHeartbeats(server, member);
    }

    /** Returns the number of relays that have a session. Thread-safe. */
    int count() {
        return count;
    }

    /** Starts the heartbeats of a relay that has just received its connect response. */
    void add(RelayConnection relay) {
        relays.add(relay);
        count = relays.size();
        sendHeartbeat(relay);
        schedule(relay, server.clock().monotonicMillis());
        if (member != null && member.role.isDraining() && !relay.connection.isAdministrative()) {
            dismissOrClose(relay);
        }
    }

    void remove(RelayConnection relay) {
        relays.remove(relay);
        count = relays.size();
        if (relays.isEmpty()) {
            whenEmpty.run();
        }
    }

    /** Sends LEAVE to a relay, and closes its connection now or at a deadline. Returns false, and does neither, if it cannot move. */
    boolean dismiss(RelayConnection relay) {
        if (!relays.contains(relay) || !relay.isMovable()) {
            return false;
        } else if (relay.isReplaying()) {
            replies.disconnect(relay.connection, Closure.TRY_ANOTHER_SERVER, LEAVE_REASON);
        } else if (relay.state.phase() == RelayState.Phase.SERVING) {
            relay.notice(Kind.LEAVE, cursor(relay), LEAVE_REASON.getBytes(StandardCharsets.UTF_8));
            relay.state.leave(server.clock().monotonicMillis() + Relays.LEAVE_MILLIS);
            nextMillis = Math.min(nextMillis, relay.state.leaveMillis());
        }
        return true;
    }

    private void dismissOrClose(RelayConnection relay) {
        if (!dismiss(relay)) {
            replies.disconnect(relay.connection);
        }
    }

    /** Dismisses all relays, and runs a callback when they have left. */
    void dismissAll(Runnable done) {
        whenEmpty = done;
        relays.forEach(this::dismissOrClose);
        if (relays.isEmpty()) {
            done.run();
        }
    }

    public void run(long nowMillis) {
        if (nowMillis < nextMillis) {
            return;
        }
        nextMillis = Long.MAX_VALUE;
        for (RelayConnection relay : relays) {
            if (relay.state.phase() == RelayState.Phase.CLOSED) {
                continue;
            }
            String invalidInput = relay.state.invalidInput();
            if (invalidInput != null) {
                replies.disconnect(relay.connection, Closure.FINAL, invalidInput);
            } else if (nowMillis >= relay.state.leaveMillis()) {
                replies.disconnect(relay.connection, Closure.TRY_ANOTHER_SERVER, "the time to leave has passed");
            } else {
                boolean isDue = nowMillis >= relay.state.heartbeatMillis()
                        || relay.state.hasOldCursor(
                                nowMillis, server.state().tree().lastZxid());
                // Unread output already shows that this member is alive, and must not grow.
                if (isDue && relay.connection.transport().pendingBytes() == 0) {
                    sendHeartbeat(relay);
                }
                schedule(relay, nowMillis);
            }
        }
    }

    /** Aligns the heartbeats of all relays, which bounds the number of passes over them. */
    private void schedule(RelayConnection relay, long nowMillis) {
        int interval = Math.max(1, Math.min(relay.heartbeatMillis(), INTERVAL_MILLIS_MAX) / INTERVAL_MILLIS_MIN)
                * INTERVAL_MILLIS_MIN;
        relay.state.scheduleHeartbeat(nowMillis - Math.floorMod(nowMillis, interval) + interval);
        nextMillis = Math.min(nextMillis, Math.min(relay.state.heartbeatMillis(), relay.state.leaveMillis()));
    }

    private void sendHeartbeat(RelayConnection relay) {
        if (member != null) {
            if (member.role.serves()) {
                relay.state.logsMoves(member.leaderChecksMoves());
            }
            relay.state.unconfirmed(member.leases.isOverdue());
        }
        relay.state.heartbeatSent(
                server.clock().monotonicMillis(), server.state().tree().lastZxid());
        relay.notice(Kind.HEARTBEAT, cursor(relay), new byte[0]);
    }

    /**
     * Returns the zxid up to which a connection has been sent its events, or 0 if it does not own its session. A transaction's events and its
     * response are written when it is applied, unless the connection is replaying.
     */
    private long cursor(RelayConnection relay) {
        if (relay.isReplaying()) {
            return relay.state.replay().zxid();
        }
        return relay.connection.ownsSession(server.role().term())
                ? server.state().tree().lastZxid()
                : 0;
    }

    public long nextDeadlineMillis(long nowMillis) {
        return nextMillis;
    }
}
