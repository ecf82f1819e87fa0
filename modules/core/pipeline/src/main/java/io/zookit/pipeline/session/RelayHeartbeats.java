package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RelayState;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice.Kind;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Sends heartbeats to relays, and LEAVE before this member drains or stops.
 *
 * <p>Used only by the state thread, unless a method states otherwise.
 */
public final class RelayHeartbeats implements TimedTask {
    /** The time that a relay has to receive its outstanding responses after LEAVE. */
    public static final int LEAVE_MILLIS = 1_000;

    private static final String LEAVE_REASON = "the member is draining or stopping";
    private static final int INTERVAL_MILLIS_MIN = 50;
    private static final int INTERVAL_MILLIS_MAX = 10_000;

    private final ServerContext server;
    private final ReplyStage replies;
    private final SessionLeases leases;
    private final Set<ClientConnection> relays = new LinkedHashSet<>();
    private volatile int count;
    private long nextMillis = Long.MAX_VALUE;
    private Runnable whenEmpty = () -> {};

    public RelayHeartbeats(ServerContext server, ReplyStage replies, SessionLeases leases) {
        this.server = server;
        this.replies = replies;
        this.leases = leases;
    }

    /** Returns the number of relays that have a session. Thread-safe. */
    public int count() {
        return count;
    }

    /** Starts the heartbeats of a relay that has just received its connect response. */
    void add(ClientConnection connection) {
        connection.relay().attach();
        relays.add(connection);
        count = relays.size();
        beat(connection);
        schedule(connection, server.clock().monotonicMillis());
        if (server.role().isDraining() && !connection.isAdministrative()) {
            dismiss(connection);
        }
    }

    void remove(ClientConnection connection) {
        relays.remove(connection);
        count = relays.size();
        if (relays.isEmpty()) {
            whenEmpty.run();
        }
    }

    /** Closes a connection. A relay that can move receives LEAVE first. */
    public void dismiss(ClientConnection connection) {
        if (!relays.contains(connection) || !connection.isMovable()) {
            replies.disconnect(connection);
        } else if (connection.isReplaying()) {
            replies.refuse(connection, Kind.LEAVE, LEAVE_REASON);
        } else if (connection.relay().phase() == RelayState.Phase.SERVING) {
            replies.notice(connection, Kind.LEAVE, cursor(connection), LEAVE_REASON.getBytes(StandardCharsets.UTF_8));
            connection.relay().leave(server.clock().monotonicMillis() + LEAVE_MILLIS);
            nextMillis = Math.min(nextMillis, connection.relay().leaveMillis());
        }
    }

    /** Dismisses all relays, and runs a callback when they have left. */
    public void dismissAll(Runnable done) {
        whenEmpty = done;
        relays.forEach(this::dismiss);
        if (relays.isEmpty()) {
            done.run();
        }
    }

    @Override
    public void run(long nowMillis) {
        if (nowMillis < nextMillis) {
            return;
        }
        nextMillis = Long.MAX_VALUE;
        for (ClientConnection connection : relays) {
            RelayState relay = connection.relay();
            if (relay.phase() == RelayState.Phase.CLOSED) {
                continue;
            }
            String invalidInput = relay.invalidInput();
            if (invalidInput != null) {
                replies.refuse(connection, Kind.CLOSE, invalidInput);
            } else if (nowMillis >= relay.leaveMillis()) {
                replies.refuse(connection, Kind.LEAVE, "the time to leave has passed");
            } else {
                // Unread output already shows that this member is alive, and must not grow.
                if (nowMillis >= relay.heartbeatMillis()
                        && connection.transport().pendingBytes() == 0) {
                    beat(connection);
                }
                schedule(connection, nowMillis);
            }
        }
    }

    /** Aligns the heartbeats of all relays, which bounds the number of passes over them. */
    private void schedule(ClientConnection connection, long nowMillis) {
        RelayConnect first = connection.input().relay();
        int wanted = first == null || first.heartbeatMillis() <= 0
                ? RelayConnect.DEFAULT_HEARTBEAT_MILLIS
                : first.heartbeatMillis();
        int interval = Math.max(1, Math.min(wanted, INTERVAL_MILLIS_MAX) / INTERVAL_MILLIS_MIN) * INTERVAL_MILLIS_MIN;
        RelayState relay = connection.relay();
        relay.scheduleHeartbeat(nowMillis - Math.floorMod(nowMillis, interval) + interval);
        nextMillis = Math.min(nextMillis, Math.min(relay.heartbeatMillis(), relay.leaveMillis()));
    }

    private void beat(ClientConnection connection) {
        if (server.role().serves()) {
            connection.relay().logsMoves(server.role().fencesSessions());
        }
        connection.relay().unconfirmed(leases.isOverdue());
        replies.notice(connection, Kind.HEARTBEAT, cursor(connection), new byte[0]);
    }

    /** A transaction's events and its response are written when it is applied, unless the connection is replaying. */
    private long cursor(ClientConnection connection) {
        if (connection.isReplaying()) {
            return connection.relay().replay().zxid();
        }
        return connection.ownsSession(server.role().term())
                ? server.state().tree().lastZxid()
                : 0;
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return nextMillis;
    }
}
