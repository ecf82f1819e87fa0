package io.zookit.pipeline.member.session;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.model.OpCode;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.session.Session;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.TouchedSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reports the activity of global sessions to the leader, which restarts their timeouts and thereby renews their
 * <em>leases</em> (see {@code SessionTransitions}). A request that arrives after the lease has ended waits in its
 * connection's queue for the next renewal.
 *
 * <p>Renewals are sent in batches while a client is active, so the client's requests do not wait. Only the first
 * request after an idle period has to wait, and that request is usually a ping.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionLeases implements SessionTracker.ActivityListener {
    /**
     * The maximum interval between renewal batches. Activity is reported after 1/16 of the session timeout or after
     * this interval, whichever is shorter.
     */
    private static final int BATCH_INTERVAL_MILLIS_MAX = 250;

    /**
     * The maximum number of sessions per renewal request, which keeps the request far below the size limit of quorum
     * packets.
     */
    private static final int BATCH_SESSIONS_MAX = 4_096;

    /** The minimum interval between two reports of a session to a leader that grants no leases. */
    private static final int REPORT_INTERVAL_MILLIS = 50;

    /** The time without a response after which relays learn that this member may be cut off from its leader. */
    private static final int OVERDUE_MILLIS = 500;

    private final MemberContext server;
    private final MemberRole role;
    private final MemberChannel channel;
    private final RunQueue runQueue;

    private final ArrayDeque<ClientConnection> queued = new ArrayDeque<>();

    /** When each batch without a response was sent, oldest first. */
    private final ArrayDeque<Long> batchesInFlight = new ArrayDeque<>();

    private long lastBatchMillis;
    private long dueMillis = Long.MAX_VALUE;

    /** Whether a request other than a ping waits for a renewal that has not been sent. */
    private boolean urgent;

    /**
     * A requested lease renewal. The renewed lease counts from {@code startNanos}, which is safe because the leader
     * restarts the session's timeout no earlier than that.
     */
    private record Renewal(ClientConnection connection, Session<ClientConnection> session, long startNanos) {
        TouchedSession touched() {
            return new TouchedSession(session.id(), session.timeoutMillis());
        }
    }

    public SessionLeases(MemberContext server, MemberChannel channel, SessionOwners owners, RunQueue runQueue) {
        this.role = server.role();
        this.server = server;
        this.channel = channel;
        this.runQueue = runQueue;
        this.lastBatchMillis = server.clock().monotonicMillis() - BATCH_INTERVAL_MILLIS_MAX;
        channel.serve(
                LeaseMessages.TYPE,
                request -> LeaseMessages.response(owners.restartTimeouts(LeaseMessages.sessions(request))));
    }

    /** Queues a connection for the next renewal, or reports its activity to a leader that grants no leases. */
    @Override
    public void active(ClientConnection connection, Session<ClientConnection> session, long nowNanos) {
        if (role.fencesSessions()) {
            connection.activity().lastNanos = nowNanos;
            queue(connection, session);
            Request newest = connection.queue().last();
            urgent |= newest != null && newest.code() != OpCode.PING && !connection.hasLeaseAt(newest.receivedNanos());
        } else if (role.forwards() && NANOSECONDS.toMillis(nowNanos) >= connection.activity().nextReportMillis) {
            connection.activity().nextReportMillis = NANOSECONDS.toMillis(nowNanos) + REPORT_INTERVAL_MILLIS;
            server.ensemble().handle(new ConsensusEvent.Touch(session.id(), session.timeoutMillis()));
        }
    }

    private void queue(ClientConnection connection, Session<ClientConnection> session) {
        if (!connection.activity().awaitsRenewal) {
            connection.activity().awaitsRenewal = true;
            queued.add(connection);
            int intervalMillis = Math.min(session.timeoutMillis() / 16, BATCH_INTERVAL_MILLIS_MAX);
            dueMillis = Math.min(dueMillis, lastBatchMillis + intervalMillis);
        }
    }

    /** Sends the renewals that are due. */
    public void run(long nowMillis) {
        if (nowMillis < nextDeadlineMillis(nowMillis)) {
            return;
        }
        while (!queued.isEmpty()) {
            sendBatch();
        }
        lastBatchMillis = nowMillis;
        dueMillis = Long.MAX_VALUE;
        urgent = false;
    }

    private void sendBatch() {
        List<Renewal> batch = new ArrayList<>();
        while (!queued.isEmpty() && batch.size() < BATCH_SESSIONS_MAX) {
            ClientConnection next = queued.remove();
            next.activity().awaitsRenewal = false;
            Session<ClientConnection> session = next.session();
            // Also report a connection that has closed in the meantime, because its last request must still restart the
            // session's timeout.
            if (session != null && next.isLatest()) {
                batch.add(new Renewal(next, session, next.activity().lastNanos));
            }
        }
        if (batch.isEmpty()) {
            return;
        }
        batchesInFlight.add(server.clock().monotonicMillis());
        // The leader restarted its own sessions' timeouts when the requests arrived, and only needs the quorum.
        List<TouchedSession> sessions =
                role.leads() ? List.of() : batch.stream().map(Renewal::touched).toList();
        channel.request(
                LeaseMessages.request(sessions),
                response -> renewed(batch, new HashSet<>(LeaseMessages.refused(response))));
    }

    /**
     * Applies the leader's response to a batch of renewals. The leader refuses a session that is closing, or whose upgrade has not reached it yet. An
     * open one is retried.
     */
    private void renewed(List<Renewal> batch, Set<Long> refused) {
        batchesInFlight.poll();
        for (Renewal renewal : batch) {
            ClientConnection connection = renewal.connection();
            Session<ClientConnection> session = renewal.session();
            if (refused.contains(session.id())) {
                if (!session.isClosing() && session.connection() == connection) {
                    queue(connection, session);
                }
            } else if (session.onLeaseRenewed(connection, renewal.startNanos())) {
                runQueue.wake(connection);
            }
        }
    }

    /** Runs a callback once a quorum has confirmed the leader, unless the role ends first. The leader must grant leases. */
    public void confirmLeader(Runnable confirmed) {
        channel.request(LeaseMessages.request(List.of()), response -> confirmed.run());
    }

    /** Returns whether a renewal has waited for so long that this member may soon be unable to respond. */
    public boolean isOverdue() {
        Long oldest = batchesInFlight.peek();
        return oldest != null && server.clock().monotonicMillis() - oldest >= OVERDUE_MILLIS;
    }

    public long nextDeadlineMillis(long nowMillis) {
        // An urgent renewal is due at once, unless a batch is in flight: the time of the last batch has passed.
        return urgent && batchesInFlight.isEmpty() ? lastBatchMillis : dueMillis;
    }

    /** Drops the renewals of a role that has ended. The leases remain valid, because the next leader grants every session its full timeout. */
    void end() {
        queued.forEach(connection -> connection.activity().awaitsRenewal = false);
        queued.clear();
        batchesInFlight.clear();
        dueMillis = Long.MAX_VALUE;
        urgent = false;
    }
}
