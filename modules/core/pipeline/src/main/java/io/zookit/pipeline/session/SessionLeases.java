package io.zookit.pipeline.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.zookit.model.OpCode;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.TouchedSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Prevents a server from responding to a client whose session may be about to expire. A client treats a response as
 * proof that its session will stay alive for another two thirds of the session timeout, and lock holders rely on that.
 *
 * <p>The server may respond only while it holds a <em>lease</em> for the session. To renew the lease, the server
 * reports the session's activity to the leader. The leader restarts the session's timeout, and confirms the renewal
 * once a quorum has confirmed its leadership. The lease is also renewed when the creation of the session, or its move
 * to a new connection ({@link SessionMoves}), is committed.
 *
 * <p>The lease lasts for one third of the timeout, counted from the reported activity. The session cannot expire during
 * the full timeout, even after an election, because a new leader restarts all timeouts. A request that arrives after
 * the lease has ended waits in its connection's queue for the next renewal. A partitioned server or a replaced leader
 * cannot renew its leases, and so stops responding.
 *
 * <p>Renewals are sent in batches while a client is active, so the client's requests do not wait. Only the first
 * request after an idle period has to wait, and that request is usually a ping.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionLeases implements TimedTask {
    /** A lease lasts 5/16 of the session timeout: one third, less a margin for clocks that run at different rates. */
    private static final int LEASE_SIXTEENTHS = 5;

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

    private final ServerRole role;
    private final ServerClock clock;
    private final EnsembleConsensus consensus;
    private final RunQueue runQueue;

    private final ArrayDeque<ClientConnection> queued = new ArrayDeque<>();
    private final ArrayDeque<List<Renewal>> inFlight = new ArrayDeque<>();
    private long lastBatchMillis;
    private long dueMillis = Long.MAX_VALUE;

    /** Whether a request other than a ping waits for a renewal that has not been sent. */
    private boolean urgent;

    /**
     * A requested lease renewal. The renewed lease counts from {@code startNanos}, which is safe because the leader
     * restarts the session's timeout no earlier than that.
     */
    private record Renewal(ClientConnection connection, Session<ClientConnection> session, long startNanos) {}

    public SessionLeases(ServerContext server, EnsembleConsensus consensus, RunQueue runQueue) {
        this.role = server.role();
        this.clock = server.clock();
        this.consensus = consensus;
        this.runQueue = runQueue;
        this.lastBatchMillis = clock.monotonicMillis() - BATCH_INTERVAL_MILLIS_MAX;
    }

    /**
     * Starts the lease of a connection whose session has been opened or moved by a transaction. The lease counts from the connect request, which
     * was processed before that transaction was proposed.
     */
    void start(ClientConnection connection, Session<ClientConnection> session) {
        if (role.fencesSessions() && !session.isLocal()) {
            extend(connection, session, connection.activity().lastNanos);
        }
    }

    private void extend(ClientConnection connection, Session<ClientConnection> session, long startNanos) {
        connection.leaseEndNanos(startNanos + MILLISECONDS.toNanos(session.timeoutMillis()) * LEASE_SIXTEENTHS / 16);
        runQueue.wake(connection);
    }

    /** Ends the lease of a connection, so that it gets no response to further requests until a renewal succeeds. */
    static void revoke(ClientConnection connection) {
        connection.leaseEndNanos(Long.MIN_VALUE);
    }

    /** Lets a connection get responses without a lease, because its session is local. */
    static void waive(ClientConnection connection) {
        connection.leaseEndNanos(Long.MAX_VALUE);
    }

    /**
     * Queues a connection for the next renewal.
     *
     * @param nowNanos the time of the activity, which must not be earlier than the arrival of the connection's latest
     *     request. If this server is the leader, it has already restarted the session's timeout, counting from this
     *     time.
     */
    void active(ClientConnection connection, Session<ClientConnection> session, long nowNanos) {
        connection.activity().lastNanos = nowNanos;
        queue(connection, session);
        Request newest = connection.queue().last();
        urgent |= newest != null && newest.code() != OpCode.PING && !connection.hasLeaseAt(newest.receivedNanos());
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
    @Override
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
        inFlight.add(batch);
        if (role.leads()) {
            // The leader restarted its own sessions' timeouts when the requests arrived, so it only needs a quorum to
            // confirm its leadership.
            consensus.confirmLeases(List.of());
        } else {
            List<TouchedSession> sessions = new ArrayList<>(batch.size());
            for (Renewal renewal : batch) {
                sessions.add(new TouchedSession(
                        renewal.session().id(), renewal.session().timeoutMillis()));
            }
            consensus.renewLeases(sessions);
        }
    }

    /**
     * Completes the oldest renewal batch and extends its leases. The leader refuses to renew a session that is closing,
     * or a local session whose upgrade to a global session has not reached the leader yet. A refused session that is
     * still open here is queued for another renewal.
     */
    public void renewed(List<Long> refused) {
        Set<Long> refusedIds = new HashSet<>(refused);
        for (Renewal renewal : Objects.requireNonNullElse(inFlight.poll(), List.<Renewal>of())) {
            ClientConnection connection = renewal.connection();
            Session<ClientConnection> session = renewal.session();
            if (session.isClosing() || session.connection() != connection) {
                continue;
            }
            if (refusedIds.contains(session.id())) {
                queue(connection, session);
            } else {
                extend(connection, session, renewal.startNanos());
            }
        }
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return urgent && inFlight.isEmpty() ? lastBatchMillis : dueMillis;
    }

    /** Drops the renewals of a role that has ended. The leases remain valid, because the next leader grants every session its full timeout. */
    void end() {
        queued.forEach(connection -> connection.activity().awaitsRenewal = false);
        queued.clear();
        inFlight.clear();
        dueMillis = Long.MAX_VALUE;
        urgent = false;
    }
}
