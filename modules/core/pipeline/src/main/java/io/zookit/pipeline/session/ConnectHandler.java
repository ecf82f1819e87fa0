package io.zookit.pipeline.session;

import io.zookit.operation.DataLimit;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.propose.WritePath;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.session.SessionTimeouts;
import io.zookit.wire.ConnectRequest;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles connect requests: decides whether this server accepts the client, and then creates a new session or resumes
 * an existing one. On a learner, the leader makes the decision for a global session.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ConnectHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectHandler.class);

    private final ServerContext server;
    private final ReplicaState state;
    private final ServerRole role;
    private final SessionLifecycle sessions;
    private final LocalSessions localSessions;
    private final SessionResumer resumer;
    private final Supplier<WritePath> writes;
    private final ReplyStage replies;
    private final SessionIds ids;
    private final SessionPasswords passwords;
    private final ConnectRateLimiter rateLimiter;
    private final DataLimit dataLimit;
    private final PipelineOptions options;

    /**
     * Creates the handler.
     *
     * @param writes supplies the write path of the current role
     */
    public ConnectHandler(
            ServerContext server,
            SessionLifecycle sessions,
            LocalSessions localSessions,
            SessionResumer resumer,
            Supplier<WritePath> writes,
            ReplyStage replies,
            SessionIds ids,
            SessionPasswords passwords,
            ConnectRateLimiter rateLimiter,
            DataLimit dataLimit,
            PipelineOptions options) {
        this.server = server;
        this.state = server.state();
        this.role = server.role();
        this.sessions = sessions;
        this.localSessions = localSessions;
        this.resumer = resumer;
        this.writes = writes;
        this.replies = replies;
        this.ids = ids;
        this.passwords = passwords;
        this.rateLimiter = rateLimiter;
        this.dataLimit = dataLimit;
        this.options = options;
    }

    /** Returns the current probability that a connect request is dropped at random. */
    public double dropProbability() {
        return rateLimiter.dropProbability();
    }

    /** Handles a connect request for a new or an existing session. */
    public void connect(ClientConnection connection, ConnectRequest request) {
        if (connection.isClosed()) {
            // The connection's close was processed while this request waited for credits. A session attached to the
            // connection now would never be detached.
            return;
        }
        server.statistics().countConnectRequest();
        connection.negotiate(request);
        if (!serves(request, connection.isAdministrative())) {
            replies.close(connection);
            return;
        }
        if (request.lastZxidSeen() > Math.max(state.tree().lastZxid(), role.epochZxid())) {
            LOG.info(
                    "Refusing the connection from {}: the client has seen zxid 0x{}, but this server is at"
                            + " 0x{}. The client must try another server",
                    connection.peer().remoteAddress(),
                    Long.toHexString(request.lastZxidSeen()),
                    Long.toHexString(state.tree().lastZxid()));
            replies.close(connection);
            return;
        }
        if (!rateLimiter.admits(connection.peer(), request.sessionId() != 0, sessions.nowMillis())) {
            replies.close(connection);
            return;
        }
        int timeoutMillis = SessionTimeouts.negotiate(
                request.timeoutMillis(), options.sessionTimeoutMillisMin(), options.sessionTimeoutMillisMax());
        connection.activity().lastNanos = server.clock().monotonicNanos();
        if (request.sessionId() == 0) {
            open(connection, timeoutMillis);
        } else {
            resume(connection, request, timeoutMillis);
        }
    }

    /** Returns whether the server accepts this kind of client in its current role. */
    private boolean serves(ConnectRequest request, boolean administrative) {
        if (role.isDraining() && !administrative) {
            return false;
        }
        if (!role.serves()) {
            return role.readsOnly() && request.readOnly();
        }
        return administrative
                || role.isStandalone()
                || !role.leads()
                || options.ensemble().leaderServes();
    }

    private void open(ClientConnection connection, int timeoutMillis) {
        if (!dataLimit.admitsSession(
                state.tree(), state.sessions().size() + state.localSessions().size())) {
            replies.close(connection);
            return;
        }
        if (localSessions.opensLocal()) {
            sessions.attachNew(connection, localSessions.open(timeoutMillis));
            return;
        }
        writes.get().createSession(connection, ids.next(), timeoutMillis);
    }

    private void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        Session<ClientConnection> local = localSessions.find(request.sessionId());
        boolean matches = passwords.matches(request.sessionId(), request.password());
        if (role.readsOnly() && (local == null || !local.isLocal() || !matches)) {
            // Do not report the session as expired: it may still be alive on servers that have a leader.
            replies.close(connection);
        } else if (!matches) {
            sessions.refuse(connection, request.sessionId());
        } else {
            resumer.resume(connection, request, timeoutMillis);
        }
    }
}
