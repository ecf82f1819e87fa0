package io.zookit.pipeline.session;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.ensemble.EnsembleSteps;
import io.zookit.pipeline.ensemble.LeaderStep;
import io.zookit.pipeline.ensemble.LearnerStep;
import io.zookit.pipeline.request.ProposeStage;
import io.zookit.pipeline.setup.NewSessions;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.spi.session.SessionExpiry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is different for sessions that one server alone knows (client protocol, local sessions). No transaction begins or ends them,
 * this server alone watches over their silence, and they end with the role in which they began. Their clients write like all others;
 * the first ephemeral makes a session of the whole ensemble of theirs, or is refused. Runs on the owner of the state.
 *
 * <pre>
 *   open ──► local ──── upgrade ────► on its way ──── createSession applied ────► global, in ReplicaState.sessions
 *              │                          │
 *              └── close, silence ──► ◄───┴── the role ends
 * </pre>
 *
 * <p>A session that is on its way to the ensemble waits here for createSession to be applied: the leader may not have heard of it yet, and
 * would call it expired. Local sessions end with the role, as those of Apache ZooKeeper's servers do: a session that outlives the role at
 * one kind of member only is nothing a client can rely on. A leader takes an unknown session for a local one of a learner if the server
 * number in its id is not the leader's own, so a write of an expired session may still be carried out while local sessions are on, unless
 * it makes an ephemeral. Apache's leader does the same.
 */
public final class LocalSessionStep {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSessionStep.class);

    private final ReplicaState state;
    private final ServerRole role;
    private final Statistics statistics;
    private final NewSessions kind;
    private final SessionExpiry expiry;
    private final SessionIds ids;
    private final LearnerStep learner;
    private final LeaderStep leader;
    private final ProposeStage propose;
    private final ReplyStage replies;

    /**
     * @param kind what new sessions of a member of an ensemble are
     */
    public LocalSessionStep(
            ServerContext server,
            NewSessions kind,
            SessionExpiry expiry,
            SessionIds ids,
            EnsembleSteps ensemble,
            ProposeStage propose,
            ReplyStage replies) {
        this.state = server.state();
        this.role = server.role();
        this.statistics = server.statistics();
        this.kind = kind;
        this.expiry = expiry;
        this.ids = ids;
        this.learner = ensemble.learner();
        this.leader = ensemble.leader();
        this.propose = propose;
        this.replies = replies;
    }

    /** Whether a new session is a local one now: without a leader no other server can know of it. */
    public boolean opensLocal() {
        return role.readsOnly() || (!role.isAlone() && kind != NewSessions.GLOBAL);
    }

    /** Opens a session. */
    Session<ClientConnection> open(int timeoutMillis) {
        return state.localSessions().add(Session.local(ids.next(), timeoutMillis));
    }

    /**
     * The session of a client that comes back to this server: local, or on its way to become global.
     *
     * @return {@code null} when this server has none with this id: the leader may know it
     */
    @Nullable
    Session<ClientConnection> find(long sessionId) {
        return state.localSessions().find(sessionId);
    }

    /**
     * Looks at a request before it is ordered, and does what is to be done because its session is local.
     *
     * @return the request, or what answers it without another server
     */
    public Request look(ClientConnection connection, Request request) {
        Session<ClientConnection> session = connection.session();
        if (session == null || !session.isLocal() || !(request instanceof WriteRequest<?> write)) {
            return request;
        }
        if (write.code() == OpCode.CLOSE_SESSION) {
            session.markClosing();
            // The answer, in its turn, closes the connection, and with that the session goes.
            return write.refused(Refusal.andClose(OpCode.CLOSE_SESSION, ErrorCode.OK));
        }
        if (role.readsOnly() || !write.makesEphemeral()) {
            return write;
        }
        if (kind == NewSessions.LOCAL_UNTIL_EPHEMERAL) {
            upgrade(session);
            return write;
        }
        return write.refusedFor(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
    }

    /** Has the whole ensemble know a session, before anything that follows. Its id, password and connection stay. */
    private void upgrade(Session<ClientConnection> session) {
        LOG.debug("session 0x{} becomes known to the ensemble", Long.toHexString(session.id()));
        session.becomeGlobal();
        if (role.forwards()) {
            expiry.remove(session.id());
            learner.create(session.id(), session.timeoutMillis());
        } else {
            leader.opening(session);
            propose.propose(propose.nextHeader(session.id(), 0), new Txn.CreateSession(session.timeoutMillis()));
        }
    }

    /**
     * A session is known to the whole ensemble from now on.
     *
     * @return the one that was this server's, with its connection; {@code null} when there was none
     */
    @Nullable
    Session<ClientConnection> upgraded(long sessionId) {
        Session<ClientConnection> session = state.localSessions().remove(sessionId);
        if (session != null) {
            session.becomeGlobal();
        }
        return session;
    }

    /**
     * A session was silent for its timeout.
     *
     * @return whether it was a local one, and is over with that
     */
    boolean expired(long sessionId) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || !session.isLocal()) {
            return false;
        }
        session.markClosing();
        state.localSessions().remove(sessionId);
        statistics.countSessionExpired();
        LOG.info("local session 0x{} expired after {} ms", Long.toHexString(sessionId), session.timeoutMillis());
        ClientConnection connection = session.connection();
        if (connection != null) {
            replies.close(connection);
        }
        return true;
    }

    /** The connection of a session is gone: one that was about to end is over. */
    void disconnected(Session<ClientConnection> session) {
        if (session.isLocal() && session.isClosing()) {
            expiry.remove(session.id());
            state.localSessions().remove(session.id());
        }
    }

    /** The role or the mode ends, and all local sessions with it. The caller lets the clients go. */
    void end() {
        for (Session<ClientConnection> session : state.localSessions()) {
            expiry.remove(session.id());
        }
        state.localSessions().clear();
    }
}
