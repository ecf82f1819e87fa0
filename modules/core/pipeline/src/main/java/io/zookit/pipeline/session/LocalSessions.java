package io.zookit.pipeline.session;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.propose.WritePath;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.spi.session.SessionExpiry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles local sessions, which exist on one server only. They are created and closed without a transaction, and this
 * server tracks their timeouts. Clients with a local session can write like other clients, but creating an ephemeral
 * znode either upgrades the session to a global one or fails.
 *
 * <pre>
 *   open ──► local ──── upgrade ────► upgrading ──── createSession applied ────► global, in ReplicaState.sessions
 *              ▲                          │
 *              └── the next role starts ──┘
 * </pre>
 *
 * <p>A client that reconnects during an upgrade waits here until createSession is applied. The leader may not have
 * received the upgrade yet, and would then report the session as expired.
 *
 * <p>Local sessions survive an election if each of their earlier requests has been applied or will never execute.
 * {@code RoleTransitions} ends them if it cannot establish that, and when read-only mode ends.
 *
 * <p>A leader treats an unknown session as a learner's local session unless the session id contains the leader's own
 * server id. While local sessions are enabled, a write of an expired session may therefore still be executed, unless
 * the write creates an ephemeral znode. An Apache ZooKeeper leader behaves the same way.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LocalSessions {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSessions.class);

    private final ReplicaState state;
    private final ServerRole role;
    private final Statistics statistics;
    private final SessionScope scope;
    private final SessionExpiry expiry;
    private final SessionIds ids;
    private final Supplier<WritePath> writes;
    private final ReplyStage replies;

    /**
     * Creates the handler.
     *
     * @param scope whether the new sessions of an ensemble member are global or local
     * @param writes supplies the write path of the current role
     */
    public LocalSessions(
            ServerContext server,
            SessionScope scope,
            SessionExpiry expiry,
            SessionIds ids,
            Supplier<WritePath> writes,
            ReplyStage replies) {
        this.state = server.state();
        this.role = server.role();
        this.statistics = server.statistics();
        this.scope = scope;
        this.expiry = expiry;
        this.ids = ids;
        this.writes = writes;
        this.replies = replies;
    }

    /** Returns whether new sessions are local. In read-only mode they always are, since there is no leader. */
    public boolean opensLocal() {
        return role.readsOnly() || (!role.isStandalone() && scope != SessionScope.GLOBAL);
    }

    /** Returns whether this server has a local session. */
    public boolean exist() {
        return state.localSessions().size() > 0;
    }

    /** Creates a local session. */
    Session<ClientConnection> open(int timeoutMillis) {
        return state.localSessions().add(Session.local(ids.next(), timeoutMillis));
    }

    /**
     * Finds a session of this server that is local or is being upgraded.
     *
     * @return the session, or {@code null} if there is none, in which case the id may belong to a global session
     */
    @Nullable
    Session<ClientConnection> find(long sessionId) {
        return state.localSessions().find(sessionId);
    }

    /**
     * Applies the rules for local sessions to a request before it is routed, and upgrades the session if necessary.
     *
     * @return the request, or a replacement that this server responds to without the leader
     */
    public Request filter(ClientConnection connection, Request request) {
        Session<ClientConnection> session = connection.session();
        if (session == null || !session.isLocal() || !(request instanceof WriteRequest<?> write)) {
            return request;
        }
        if (write.code() == OpCode.CLOSE_SESSION) {
            session.markClosing();
            // Sending the response closes the connection, which removes the session.
            return write.refused(Refusal.andClose(OpCode.CLOSE_SESSION, ErrorCode.OK));
        }
        if (role.readsOnly() || !write.makesEphemeral()) {
            return write;
        }
        if (scope == SessionScope.LOCAL_UNTIL_EPHEMERAL) {
            upgrade(session);
            return write;
        }
        return write.refusedFor(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
    }

    /**
     * Makes a session global, before its next request is executed. The session's id, password and connection do not
     * change.
     */
    private void upgrade(Session<ClientConnection> session) {
        LOG.debug("Upgrading local session 0x{} to a global session", Long.toHexString(session.id()));
        session.becomeGlobal();
        session.loggedTimeoutMillis(session.timeoutMillis());
        if (role.forwards()) {
            expiry.remove(session.id());
        }
        writes.get().upgradeSession(session);
    }

    /**
     * Completes an upgrade when the session's createSession transaction is applied.
     *
     * @return the formerly local session, with its connection, or {@code null} if this server had none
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
     * Expires a session that has timed out, if it is local.
     *
     * @return whether the session was local and has been removed
     */
    boolean expired(long sessionId) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || !session.isLocal()) {
            return false;
        }
        session.markClosing();
        state.localSessions().remove(sessionId);
        statistics.countSessionExpired();
        LOG.info("Local session 0x{} expired after {} ms", Long.toHexString(sessionId), session.timeoutMillis());
        ClientConnection connection = session.connection();
        if (connection != null) {
            replies.close(connection);
        }
        return true;
    }

    /** Removes a closing local session when its connection has closed. */
    void disconnected(Session<ClientConnection> session) {
        if (session.isLocal() && session.isClosing()) {
            expiry.remove(session.id());
            state.localSessions().remove(session.id());
        }
    }

    /** Gives each session its full timeout when a role starts, and reverts the upgrades that will never be committed. */
    public void continueInNewRole(long nowMillis) {
        for (Session<ClientConnection> session : state.localSessions()) {
            if (!session.isLocal()) {
                session.becomeLocal();
                session.stayOpen();
                if (session.connection() != null) {
                    SessionLeases.waive(session.connection());
                }
            }
            expiry.touch(session.id(), session.timeoutMillis(), nowMillis);
        }
    }

    /**
     * Removes the sessions that are being upgraded, because the state is about to be replaced. The new state shows
     * whether such a session is global, but not whether it has been global and has ended.
     */
    public void endUpgrades() {
        removeIf(session -> !session.isLocal());
    }

    /** Removes all local sessions. The caller closes their connections. */
    public void end() {
        removeIf(session -> true);
    }

    private void removeIf(Predicate<Session<ClientConnection>> chosen) {
        List<Session<ClientConnection>> sessions = new ArrayList<>();
        state.localSessions().forEach(sessions::add);
        for (Session<ClientConnection> session : sessions) {
            if (chosen.test(session)) {
                expiry.remove(session.id());
                state.localSessions().remove(session.id());
            }
        }
    }
}
