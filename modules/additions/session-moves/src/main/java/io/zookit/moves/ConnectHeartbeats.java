package io.zookit.moves;

import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.wire.RelayNotice.Kind;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends heartbeats to the relays that wait for their connect response, so that they wait for slow disks. A member sends each one only after a quorum
 * has confirmed its leader, which needs no disk. A relay therefore still abandons a member that is cut off.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class ConnectHeartbeats {
    private static final int NONE = -1;

    private final ServerContext server;
    private final @Nullable MemberPipeline member;
    private final Set<RelayConnection> waiting = new LinkedHashSet<>();
    private long nextMillis = Long.MAX_VALUE;

    /** The term in which a confirmation is pending. It never arrives after that term. */
    private int pendingTerm = NONE;

    /** @param member {@code null} on a standalone server */
    ConnectHeartbeats(ServerContext server, @Nullable MemberPipeline member) {
        this.server = server;
        this.member = member;
    }

    /** Adds a relay whose connect request is being handled. */
    void add(RelayConnection relay) {
        waiting.add(relay);
        nextMillis = Math.min(nextMillis, server.clock().monotonicMillis());
    }

    public void run(long nowMillis) {
        if (nowMillis < nextMillis) {
            return;
        }
        waiting.removeIf(relay -> !relay.isConnecting());
        nextMillis = waiting.isEmpty() ? Long.MAX_VALUE : nowMillis + RelayHeartbeats.INTERVAL_MILLIS_MIN;
        if (member == null) {
            beat();
        } else if (!waiting.isEmpty() && member.role.fencesSessions() && pendingTerm != member.role.term()) {
            pendingTerm = member.role.term();
            member.leases.confirmLeader(this::beat);
        }
    }

    private void beat() {
        pendingTerm = NONE;
        long nowMillis = server.clock().monotonicMillis();
        for (RelayConnection relay : waiting) {
            if (relay.isConnecting()
                    && nowMillis >= relay.state.heartbeatMillis()
                    && relay.connection.transport().pendingBytes() == 0) {
                relay.state.scheduleHeartbeat(nowMillis + relay.heartbeatMillis());
                relay.notice(Kind.HEARTBEAT, 0, new byte[0]);
            }
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return nextMillis;
    }
}
