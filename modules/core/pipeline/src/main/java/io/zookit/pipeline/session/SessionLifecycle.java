package io.zookit.pipeline.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.CloseSessionOperation;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.propose.ProposeStage;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.ServerClock;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the session lifecycle: attaches connections, tracks activity, and expires idle sessions. Sessions are created
 * and closed by ordinary transactions; this class does the work that precedes and follows those transactions.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work. <em>Proposal credits</em> limit the number
 * of outstanding writes: each write holds one credit until it is applied. A <em>global</em> session is replicated to
 * all servers, and a <em>local</em> session exists on one server only. A <em>move</em> transaction transfers a global
 * session to a new connection (see {@link SessionMoves}). If the ensemble's leader supports leases, a server responds
 * to a client only while it holds a <em>lease</em> for the session (see {@link SessionLeases}).
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLifecycle.class);

    /**
     * If an expiry check runs this much later than scheduled, this server is assumed to have been paused. Sessions at
     * learners may then only appear idle: learners may report session activity only when the leader polls them, and a
     * paused leader does not poll.
     */
    private static final int PAUSE_MILLIS = 1_000;

    private final ReplicaState state;
    private final ServerRole role;
    private final Statistics statistics;
    private final LocalSessions localSessions;
    private final SessionReplication replication;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final ReplyStage replies;
    private final SessionExpiry expiry;
    private final SessionPasswords passwords;
    private final ResponseSequencer responses;
    private final ServerClock clock;
    private final ArrayDeque<Long> expired = new ArrayDeque<>();
    private final List<ClientConnection> activeConnections = new ArrayList<>();
    /** The connections that are trying to resume a session whose close is proposed, by session id. */
    private final Map<Long, List<ClientConnection>> awaitingClose = new HashMap<>();

    private long nowMillis;
    /** Whether the latest expiry check ran so late that this server must have been paused. */
    private boolean resumedFromPause;

    public SessionLifecycle(
            ServerContext server,
            LocalSessions localSessions,
            SessionReplication replication,
            OutstandingProposals proposals,
            ProposeStage propose,
            ResponseSequencer responses,
            ReplyStage replies,
            SessionExpiry expiry,
            SessionPasswords passwords) {
        this.state = server.state();
        this.role = server.role();
        this.statistics = server.statistics();
        this.localSessions = localSessions;
        this.replication = replication;
        this.proposals = proposals;
        this.propose = propose;
        this.responses = responses;
        this.replies = replies;
        this.clock = server.clock();
        this.expiry = expiry;
        this.passwords = passwords;
    }

    /** Records the start time of a cycle. */
    public void beginCycle(long millis) {
        nowMillis = millis;
    }

    /** Returns the start time of the current cycle, in milliseconds of the monotonic clock. */
    long nowMillis() {
        return nowMillis;
    }

    /**
     * Starts session expiry when this server begins to lead. Every session gets its full timeout, and ephemeral znodes
     * whose session no longer exists are scheduled for deletion.
     */
    public void begin(long millis) {
        nowMillis = millis;
        for (Session<ClientConnection> session : state.sessions()) {
            // The client may have negotiated the longer timeout with another member.
            expiry.touch(session.id(), Math.max(session.timeoutMillis(), session.loggedTimeoutMillis()), millis);
        }
        int ttlOwners = 0;
        for (long owner : state.tree().ephemeralsBySession().keySet()) {
            if (EphemeralOwner.isTtl(owner)) {
                ttlOwners++;
            } else if (state.sessions().find(owner) == null) {
                expired.add(owner);
            }
        }
        if (ttlOwners > 0) {
            LOG.warn("Found TTL znodes, but extendedTypesEnabled is not true; they are treated as ephemeral"
                    + " znodes and do not expire");
        }
    }

    /**
     * Stops session expiry when a role ends. The next leader decides which sessions expire, and closes that were in
     * flight may never be committed.
     */
    public void end() {
        expired.clear();
        replication.roleEnded();
        for (List<ClientConnection> connections : awaitingClose.values()) {
            connections.forEach(replies::close);
        }
        awaitingClose.clear();
        for (Session<ClientConnection> session : state.sessions()) {
            expiry.remove(session.id());
            session.stayOpen();
        }
    }

    /** Returns the sessions that exist only on this server. */
    public LocalSessions local() {
        return localSessions;
    }

    /**
     * Returns whether the requests of a connection may still act for its session. A disconnected client may leave
     * queued requests; they are dropped if the server's role ends before they are executed.
     */
    public boolean owns(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        return session != null
                && connection.term() == role.term()
                && !connection.isAbandoned()
                && !(session.isLocal() && session.isClosing())
                && connection.isLatest();
    }

    /** Rejects an attempt to resume a session that has ended or whose password is wrong, and closes the connection. */
    void refuse(ClientConnection connection, long sessionId) {
        LOG.info(
                "Refusing the request from {} to resume session 0x{}: the session has ended or the password is"
                        + " wrong",
                connection.peer().remoteAddress(),
                Long.toHexString(sessionId));
        replies.connected(connection, ConnectResponse.refused());
        replies.close(connection);
    }

    /**
     * Delays an attempt to resume a session whose close is proposed, and rejects the attempt once the close is applied.
     */
    private void awaitEnd(ClientConnection connection, long sessionId) {
        awaitingClose.computeIfAbsent(sessionId, unused -> new ArrayList<>()).add(connection);
    }

    /**
     * Handles an applied createSession transaction. The client may have disconnected by now. For an existing session,
     * the transaction only records a longer timeout.
     */
    public void opened(long sessionId, int timeoutMillis, InFlight write) {
        Session<ClientConnection> existing = state.sessions().find(sessionId);
        if (existing != null) {
            existing.loggedTimeoutMillis(timeoutMillis);
            return;
        }
        Session<ClientConnection> upgraded = localSessions.upgraded(sessionId);
        Session<ClientConnection> session = upgraded == null
                ? state.sessions().add(sessionId, timeoutMillis)
                : state.sessions().add(upgraded);
        session.loggedTimeoutMillis(timeoutMillis);
        if (role.leads()) {
            expiry.touch(sessionId, timeoutMillis, clock.monotonicMillis());
        }
        replication.created(session);
        if (upgraded != null && session.connection() != null && (role.fencesSessions() || !role.serves())) {
            // The session needed no lease while it was local, but it does now. Revoking the lease makes the session's
            // next request wait for the first renewal.
            SessionLeases.revoke(session.connection());
        }
        ClientConnection connection =
                write.connection() == null ? replication.takeWaitingConnection(sessionId) : write.connection();
        if (connection == null || connection.isClosed()) {
            return;
        }
        if (upgraded == null) {
            attachNew(connection, session);
        } else {
            // The client has reconnected during the upgrade, and writes of its earlier connection may follow in the
            // log.
            resume(connection, session, session.timeoutMillis());
        }
    }

    /** Attaches a connection to its newly created session. */
    void attachNew(ClientConnection connection, Session<ClientConnection> session) {
        attach(connection, session);
        statistics.countOperation(OpCode.CREATE_SESSION);
        connection
                .statistics()
                .answered(OpCode.CREATE_SESSION, 0, state.tree().lastZxid(), MILLISECONDS.toNanos(nowMillis), 0);
    }

    /**
     * Disconnects the connection that a session has at this server. The queued requests of that connection, and of the
     * session's already closed connections, are dropped.
     */
    void disconnectEarlier(long sessionId) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            disconnect(session.revoke());
        }
    }

    private void disconnect(@Nullable ClientConnection earlier) {
        if (earlier != null) {
            // Record now that no client waits for this connection's forwarded writes. The leader sends back their
            // transactions earlier than the transaction of any write from the session's next connection.
            replication.disconnected(earlier);
            replies.disconnect(earlier);
        }
    }

    /**
     * Resumes a global session on a leader or a standalone server, or rejects the attempt. This is the
     * {@link SessionResumer} of a standalone server.
     */
    public void resumeAtLeader(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        Session<ClientConnection> session = state.sessions().find(request.sessionId());
        if (session == null) {
            refuse(connection, request.sessionId());
        } else if (session.isClosing()) {
            // The close is only proposed, and a session has ended only when its close is committed. A paused leader may
            // propose expiring a session before it detects that it was replaced, and that proposal never commits.
            awaitEnd(connection, session.id());
        } else {
            resume(connection, session, timeoutMillis);
        }
    }

    /** Resumes a session without a move transaction. The new connection gets no response until the session's earlier writes are applied. */
    void resume(ClientConnection connection, Session<ClientConnection> session, int timeoutMillis) {
        session.timeoutMillis(timeoutMillis);
        attach(connection, session);
        long inFlightZxid = proposals.newestInFlight(session.id());
        if (inFlightZxid != 0) {
            responses.awaitApplied(connection, inFlightZxid);
        }
        replication.resumed(connection);
    }

    /** Makes this the only connection of a session, and sends the connect response. */
    void attach(ClientConnection connection, Session<ClientConnection> session) {
        ClientConnection before = session.attach(connection);
        disconnect(before == connection ? null : before);
        connection.session(session, role.term());
        replication.attached(connection, session);
        touch(connection, clock.monotonicNanos());
        replies.connected(
                connection,
                new ConnectResponse(
                        session.timeoutMillis(), session.id(), passwords.password(session.id()), role.readsOnly()));
        connection.acceptRequests();
    }

    /** Returns whether a connection can be kept across an election, because it is still attached to its session. */
    public boolean canRetain(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        return session != null && session.connection() == connection && state.findSession(session.id()) == session;
    }

    /**
     * Keeps a connection open in the new role. The protocol described in {@link SessionMoves} guarantees that no other
     * member keeps a connection for the same session.
     */
    public void retain(ClientConnection connection) {
        Session<ClientConnection> session = Objects.requireNonNull(connection.session(), "session");
        connection.session(session, role.term());
        if (!session.isLocal()) {
            replication.retained(session);
        }
        if (!connection.hasLeaseAt(connection.activity().lastNanos)) {
            touch(connection, clock.monotonicNanos());
        }
    }

    /**
     * Handles an applied closeSession transaction. Closes the session's connection, unless that connection requested
     * the close.
     */
    public void closed(long sessionId, InFlight write) {
        expiry.remove(sessionId);
        replication.closed(sessionId);
        Session<ClientConnection> session = state.sessions().remove(sessionId);
        ClientConnection connection = session == null ? null : session.connection();
        if (connection != null && connection != write.connection()) {
            replies.close(connection);
        }
        List<ClientConnection> tooLate = awaitingClose.remove(sessionId);
        if (tooLate != null) {
            tooLate.stream().filter(client -> !client.isClosed()).forEach(client -> refuse(client, sessionId));
        }
    }

    /** Detaches a closed connection. Its session stays alive until it times out. */
    public void disconnected(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        if (session != null) {
            if (session.detach(connection)) {
                localSessions.disconnected(session);
            }
            replication.disconnected(connection);
        }
    }

    /** Records activity on a connection in the current cycle. */
    public void markActive(ClientConnection connection) {
        if (!connection.activity().inThisCycle) {
            connection.activity().inThisCycle = true;
            activeConnections.add(connection);
        }
    }

    /** Restarts the timeout of each session that was active in this cycle, once per session. */
    public void touchActive() {
        if (activeConnections.isEmpty()) {
            return;
        }
        // Read the clock again instead of using the cycle's start time: the process may have paused during this cycle,
        // and the requests may have arrived during that pause.
        long nowNanos = clock.monotonicNanos();
        for (int i = 0; i < activeConnections.size(); i++) {
            ClientConnection connection = activeConnections.get(i);
            connection.activity().inThisCycle = false;
            touch(connection, nowNanos);
        }
        activeConnections.clear();
    }

    private void touch(ClientConnection connection, long nowNanos) {
        Session<ClientConnection> session = connection.session();
        if (session == null || session.isClosing() || session.connection() != connection) {
            return;
        }
        if (session.isLocal() || role.leads()) {
            expiry.touch(session.id(), session.timeoutMillis(), NANOSECONDS.toMillis(nowNanos));
        }
        if (!session.isLocal()) {
            replication.active(connection, session, nowNanos);
        }
    }

    /**
     * Expires the sessions that have timed out. Global sessions are closed while proposal credits last.
     *
     * @param takenMillis the time up to which all received requests have counted as activity
     */
    public void expire(long takenMillis) {
        long deadlineMillis = nextDeadlineMillis();
        if (takenMillis >= deadlineMillis) {
            resumedFromPause = takenMillis - deadlineMillis > PAUSE_MILLIS;
            expiry.expired(takenMillis, this::ended);
        }
        while (!expired.isEmpty() && proposals.hasCreditForRemoval()) {
            expire(expired.poll(), takenMillis);
        }
    }

    private void ended(long sessionId) {
        Session<ClientConnection> session = state.findSession(sessionId);
        ClientConnection client = session == null ? null : session.connection();
        boolean isElsewhere = client == null && role.leads() && !role.isStandalone();
        if (session != null
                && ((isElsewhere && resumedFromPause)
                        || (client != null && client.input().isPaused()))) {
            // Restart the timeout instead of expiring the session: its latest activity may not have been read yet,
            // because reading from its connection is paused or because a learner has not reported the activity.
            expiry.touch(sessionId, session.timeoutMillis(), nowMillis);
        } else if (!localSessions.expired(sessionId) && role.leads()) {
            expired.add(sessionId);
        }
    }

    private void expire(long sessionId, long takenMillis) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            // While this expiry waited for credits, the client became active again or closed the session.
            if (session.isClosing() || expiry.deadlineMillis(sessionId) > takenMillis) {
                return;
            }
            session.markClosing();
            if (session.connection() != null) {
                // Stop responding, because any further response would lead the client to assume that its session is
                // alive.
                SessionLeases.revoke(session.connection());
            }
            statistics.countSessionExpired();
            LOG.info("Session 0x{} expired after {} ms", Long.toHexString(sessionId), session.timeoutMillis());
        } else if (state.pending().ephemerals(sessionId).isEmpty()) {
            // The client closed the session while this expiry waited for credits.
            return;
        }
        propose.propose(propose.nextHeader(sessionId, 0), CloseSessionOperation.end(state.pending(), sessionId));
    }

    /**
     * Returns when {@link #expire} is needed next, in milliseconds of the monotonic clock. Expiries that wait for
     * credits are not included, because the commit that returns a credit triggers a cycle.
     */
    public long nextDeadlineMillis() {
        return role.serves() || role.readsOnly() ? expiry.nextDeadlineMillis() : Long.MAX_VALUE;
    }
}
