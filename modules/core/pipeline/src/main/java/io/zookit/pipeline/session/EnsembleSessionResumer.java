package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.wire.ConnectRequest;
import org.jspecify.annotations.Nullable;

/**
 * Resumes sessions on a member of an ensemble. A local session resumes at once. A global session is moved to this
 * server by a transaction ({@link SessionMoves}). If the leader does not support such transactions, ZooKeeper's
 * REVALIDATE exchange is used instead.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class EnsembleSessionResumer implements SessionResumer {
    private final ReplicaState state;
    private final ServerRole role;
    private final SessionLifecycle sessions;
    private final LocalSessions localSessions;
    private final SessionMoves moves;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final ReplyStage replies;

    public EnsembleSessionResumer(
            ReplicaState state,
            ServerRole role,
            SessionLifecycle sessions,
            LocalSessions localSessions,
            SessionMoves moves,
            RequestForwarder forwarder,
            LeaderRequestHandler leader,
            ReplyStage replies) {
        this.state = state;
        this.role = role;
        this.sessions = sessions;
        this.localSessions = localSessions;
        this.moves = moves;
        this.forwarder = forwarder;
        this.leader = leader;
        this.replies = replies;
    }

    @Override
    public void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        long sessionId = request.sessionId();
        Session<ClientConnection> local = localSessions.find(sessionId);
        if (movesByTransaction(sessionId, local)) {
            moves.request(connection, sessionId, timeoutMillis);
        } else if (local != null) {
            resumeHere(connection, local, timeoutMillis);
        } else if (role.forwards()) {
            sessions.disconnectEarlier(sessionId);
            forwarder.supersede(sessionId, replies);
            forwarder.resume(connection, sessionId, timeoutMillis);
        } else if (state.sessions().find(sessionId) == null && leader.isOpening(sessionId)) {
            forwarder.awaitOpened(sessionId, connection);
        } else {
            sessions.resumeAtLeader(connection, request, timeoutMillis);
        }
    }

    /**
     * Returns whether a session is moved by a transaction. With local sessions enabled, an unknown id is probably a
     * local session that has ended, and is rejected without a transaction.
     */
    private boolean movesByTransaction(long sessionId, @Nullable Session<ClientConnection> local) {
        if (!role.fencesSessions()) {
            return false;
        }
        if (local != null) {
            return !local.isLocal();
        }
        return !localSessions.opensLocal() || state.sessions().find(sessionId) != null || leader.isOpening(sessionId);
    }

    private void resumeHere(ClientConnection connection, Session<ClientConnection> local, int timeoutMillis) {
        if (!local.isLocal()) {
            forwarder.awaitOpened(local.id(), connection);
        } else if (local.isClosing()) {
            sessions.refuse(connection, local.id());
        } else {
            sessions.resume(connection, local, timeoutMillis);
        }
    }

    /** Handles the leader's response to a session revalidation. */
    public void revalidated(long sessionId, boolean valid) {
        RequestForwarder.PendingResume client = forwarder.revalidated(sessionId);
        if (client == null
                || client.connection().isClosed()
                || client.connection().isAbandoned()) {
            return;
        }
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (!valid) {
            sessions.refuse(client.connection(), sessionId);
        } else if (role.fencesSessions()) {
            moves.request(client.connection(), sessionId, client.timeoutMillis());
        } else if (session == null) {
            forwarder.awaitOpened(sessionId, client.connection());
        } else {
            sessions.resume(client.connection(), session, client.timeoutMillis());
        }
    }
}
