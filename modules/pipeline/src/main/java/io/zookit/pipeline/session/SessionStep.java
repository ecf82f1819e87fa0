package io.zookit.pipeline.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.CloseSessionOperation;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ClientConnection.Phase;
import io.zookit.pipeline.connection.HeldRequests;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.ensemble.EnsembleSteps;
import io.zookit.pipeline.ensemble.LeaderStep;
import io.zookit.pipeline.ensemble.LearnerStep;
import io.zookit.pipeline.request.AnswerStep;
import io.zookit.pipeline.request.ProposeStage;
import io.zookit.pipeline.request.RequestSteps;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.ServerClock;
import io.zookit.spi.session.SessionExpiry;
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
 * Keeps sessions: what begins with one and ends with it, whose connection it has, and when it has been silent for too long. Opening and closing
 * are transactions like any other; this is what surrounds them. Runs on the owner of the state.
 */
public final class SessionStep {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStep.class);

    /** Learners tell of their clients' signs of life when they are asked, which a leader that is stopped for a while does not do. */
    private static final int PAUSE_MILLIS = 1_000;

    private final ReplicaState state;
    private final ServerRole role;
    private final Statistics statistics;
    private final LocalSessionStep localSessions;
    private final LearnerStep learner;
    private final LeaderStep leader;
    private final ProposeStage propose;
    private final ReplyStage replies;
    private final SessionExpiry expiry;
    private final SessionPasswords passwords;
    private final SessionLeases leases;
    private final AnswerStep answers;
    private final ServerClock clock;
    private final ArrayDeque<Long> expired = new ArrayDeque<>();
    private final List<ClientConnection> heard = new ArrayList<>();
    /** Clients that want to go on with a session whose end is proposed. */
    private final Map<Long, List<ClientConnection>> late = new HashMap<>();

    private long nowMillis;
    /** Whether this server has looked at its sessions much later than it wanted to. */
    private boolean pauseIsOver;

    public SessionStep(
            ServerContext server,
            LocalSessionStep localSessions,
            EnsembleSteps ensemble,
            RequestSteps requests,
            SessionLeases leases,
            SessionExpiry expiry,
            SessionPasswords passwords) {
        this.state = server.state();
        this.role = server.role();
        this.statistics = server.statistics();
        this.localSessions = localSessions;
        this.learner = ensemble.learner();
        this.leader = ensemble.leader();
        this.propose = requests.propose();
        this.answers = requests.answers();
        this.replies = requests.replies();
        this.leases = leases;
        this.clock = server.clock();
        this.expiry = expiry;
        this.passwords = passwords;
    }

    /** A turn begins; touches in it count from this time. */
    public void turnBegins(long millis) {
        nowMillis = millis;
    }

    /** When the turn began, in milliseconds of the monotonic clock. */
    long nowMillis() {
        return nowMillis;
    }

    /** The server leads: every recovered session gets its full timeout, and ephemerals without a session go. */
    public void begin(long millis) {
        nowMillis = millis;
        for (Session<ClientConnection> session : state.sessions()) {
            expiry.touch(session.id(), session.timeoutMillis(), millis);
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
            LOG.warn(
                    "there are TTL znodes, and extendedTypesEnabled is not true: they are treated as ephemerals, and stay");
        }
    }

    /** The role has ended: the next leader decides which sessions expire, and ends that were on their way may never come. */
    public void end() {
        expired.clear();
        leases.end();
        localSessions.end();
        for (List<ClientConnection> connections : late.values()) {
            connections.forEach(replies::close);
        }
        late.clear();
        for (Session<ClientConnection> session : state.sessions()) {
            expiry.remove(session.id());
            session.stayOpen();
        }
    }

    /**
     * Whether requests of this connection may still act for its session. A client that has gone may leave requests behind; when the role of this
     * server ends before they are carried out, they are lost with it.
     */
    public boolean owns(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        return session != null
                && connection.term() == role.term()
                && !connection.isLetGo()
                && !(session.isLocal() && session.isClosing())
                && connection.isLatest();
    }

    /** A client may not go on with a session, or the session is over. */
    void refuse(ClientConnection connection, long sessionId) {
        LOG.info("{} may not resume session 0x{}", connection.peer().remoteAddress(), Long.toHexString(sessionId));
        replies.connected(connection, ConnectResponse.refused());
        replies.close(connection);
    }

    /** A client wants to go on with a session whose end is proposed: it is refused when that has happened. */
    void awaitEnd(ClientConnection connection, long sessionId) {
        late.computeIfAbsent(sessionId, unused -> new ArrayList<>()).add(connection);
    }

    /** The transaction that opens a session was applied; its client may have gone meanwhile. */
    public void opened(long sessionId, int timeoutMillis, InFlight write) {
        Session<ClientConnection> upgraded = localSessions.upgraded(sessionId);
        Session<ClientConnection> session = upgraded == null
                ? state.sessions().add(sessionId, timeoutMillis)
                : state.sessions().add(upgraded);
        if (role.leads()) {
            expiry.touch(sessionId, timeoutMillis, clock.monotonicMillis());
            leader.opened(session);
        }
        if (upgraded != null && session.connection() != null && role.fencesSessions()) {
            // A local session needs no lease. The next request waits for the first renewal.
            leases.revoke(session.connection());
        }
        ClientConnection connection = write.connection() == null ? learner.opened(sessionId) : write.connection();
        if (connection != null && !connection.isClosed()) {
            begins(connection, session);
        }
    }

    /** A connection has a new session. */
    void begins(ClientConnection connection, Session<ClientConnection> session) {
        attach(connection, session);
        connection
                .statistics()
                .answered(OpCode.CREATE_SESSION, 0, state.tree().lastZxid(), MILLISECONDS.toNanos(nowMillis), 0);
    }

    /** Disconnects the connection that a session has at this server. Its queued requests, and those of closed connections, are dropped. */
    void disconnectEarlier(long sessionId) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            disconnect(session.revoke());
        }
    }

    private void disconnect(@Nullable ClientConnection earlier) {
        if (earlier != null) {
            // The writes that it has forwarded come back before any of the next connection.
            learner.disconnected(earlier);
            earlier.letGo();
            replies.close(earlier);
        }
    }

    /** Resumes a session without a move transaction. The new connection gets no response until the session's earlier writes are applied. */
    void resume(ClientConnection connection, Session<ClientConnection> session) {
        attach(connection, session);
        long inFlightZxid = propose.newestInFlight(session.id());
        if (inFlightZxid != 0) {
            answers.awaitApplied(connection, inFlightZxid);
        }
        learner.awaitForwardedWrites(connection);
    }

    /** Makes this the only connection of a session, and sends the connect response. */
    void attach(ClientConnection connection, Session<ClientConnection> session) {
        ClientConnection before = session.attach(connection);
        disconnect(before == connection ? null : before);
        connection.session(session, role.term());
        leases.start(connection, session);
        touch(connection, clock.monotonicNanos());
        if (!session.isLocal()) {
            leader.isHere(session.id());
        }
        replies.connected(
                connection,
                new ConnectResponse(
                        session.timeoutMillis(), session.id(), passwords.password(session.id()), role.readsOnly()));
        connection.phase(Phase.OPEN);
        connection.transport().resumeReading();
    }

    /**
     * Returns whether a connection can be kept across an election: its session is global and still attached to it, and it has no deferred requests
     * other than those that wait for a lease.
     */
    public boolean mayGoOn(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        HeldRequests held = connection.held();
        Request deferred = held == null ? null : held.first();
        return session != null
                && session.connection() == connection
                && state.sessions().find(session.id()) == session
                && (deferred == null || !connection.hasLeaseAt(deferred.receivedNanos()));
    }

    /** Keeps a connection in the new role. {@link SessionMoves} shows that no other member keeps one for the same session. */
    public void goOn(ClientConnection connection) {
        Session<ClientConnection> session = Objects.requireNonNull(connection.session(), "session");
        connection.session(session, role.term());
        if (role.leads()) {
            leader.isHere(session.id());
        }
        if (!connection.hasLeaseAt(connection.activeNanos())) {
            touch(connection, clock.monotonicNanos());
        }
    }

    /** The transaction that closes a session was applied. A connection that did not ask for it learns by being closed. */
    public void closed(long sessionId, InFlight write) {
        expiry.remove(sessionId);
        leader.ended(sessionId);
        Session<ClientConnection> session = state.sessions().remove(sessionId);
        ClientConnection connection = session == null ? null : session.connection();
        if (connection != null && connection != write.connection()) {
            replies.close(connection);
        }
        List<ClientConnection> tooLate = late.remove(sessionId);
        if (tooLate != null) {
            tooLate.stream().filter(client -> !client.isClosed()).forEach(client -> refuse(client, sessionId));
        }
    }

    /** A connection is gone; its session stays for its timeout. */
    public void disconnected(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        if (session != null) {
            if (session.detach(connection)) {
                localSessions.disconnected(session);
            }
            learner.disconnected(connection);
        }
    }

    /** Something came from a connection. */
    public void heard(ClientConnection connection) {
        if (!connection.isHeard()) {
            connection.heard(true);
            heard.add(connection);
        }
    }

    /** Keeps the sessions alive that were heard from in this turn, each touched once. */
    public void touchHeard() {
        if (heard.isEmpty()) {
            return;
        }
        // Not the start of the turn: the process may have paused since, and requests may have been sent during the
        // pause.
        long nowNanos = clock.monotonicNanos();
        for (int i = 0; i < heard.size(); i++) {
            ClientConnection connection = heard.get(i);
            connection.heard(false);
            touch(connection, nowNanos);
        }
        heard.clear();
    }

    private void touch(ClientConnection connection, long nowNanos) {
        Session<ClientConnection> session = connection.session();
        if (session == null || session.isClosing() || session.connection() != connection) {
            return;
        }
        if (session.isLocal() || role.leads()) {
            expiry.touch(session.id(), session.timeoutMillis(), NANOSECONDS.toMillis(nowNanos));
        }
        if (session.isLocal()) {
            return;
        }
        if (role.fencesSessions()) {
            leases.active(connection, session, nowNanos);
        } else if (role.forwards()) {
            learner.touched(session, connection);
        }
    }

    /**
     * Ends the sessions that have been silent for too long: those of the ensemble as far as there are credits.
     *
     * @param takenMillis everything that clients sent up to this time was taken; what came later may still wait among the requests
     */
    public void expire(long takenMillis) {
        long deadlineMillis = nextDeadlineMillis();
        if (takenMillis >= deadlineMillis) {
            pauseIsOver = takenMillis - deadlineMillis > PAUSE_MILLIS;
            expiry.expired(takenMillis, this::ended);
        }
        while (!expired.isEmpty() && propose.hasCreditForRemoval()) {
            expire(expired.poll(), takenMillis);
        }
    }

    private void ended(long sessionId) {
        Session<ClientConnection> session = state.findSession(sessionId);
        ClientConnection client = session == null ? null : session.connection();
        boolean isElsewhere = client == null && role.leads() && !role.isAlone();
        if (session != null && ((isElsewhere && pauseIsOver) || (client != null && client.isKeptWaiting()))) {
            // Its signs of life may be among what waits to be read, here or at a learner.
            expiry.touch(sessionId, session.timeoutMillis(), nowMillis);
        } else if (!localSessions.expired(sessionId) && role.leads()) {
            expired.add(sessionId);
        }
    }

    private void expire(long sessionId, long takenMillis) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            // Its client was heard of again while this waited for credits, or has ended it.
            if (session.isClosing() || expiry.deadlineMillis(sessionId) > takenMillis) {
                return;
            }
            session.markClosing();
            if (session.connection() != null) {
                // A response from now on would make the client believe that its session lives.
                leases.revoke(session.connection());
            }
            statistics.countSessionExpired();
            LOG.info("session 0x{} expired after {} ms", Long.toHexString(sessionId), session.timeoutMillis());
        } else if (state.pending().ephemerals(sessionId).isEmpty()) {
            // Its client has ended it while this waited for credits.
            return;
        }
        propose.propose(propose.nextHeader(sessionId, 0), CloseSessionOperation.end(state.pending(), sessionId));
    }

    /**
     * When {@link #expire} has something to do, in milliseconds of the monotonic clock. What waits for credits is not counted: the
     * commit that gives them back brings the owner round.
     */
    public long nextDeadlineMillis() {
        return role.serves() || role.readsOnly() ? expiry.nextDeadlineMillis() : Long.MAX_VALUE;
    }
}
