package io.zookit.pipeline.stage.prepare;

import io.zookit.monitoring.metrics.Counter;
import io.zookit.operation.DataLimit;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.SessionTimeouts;
import io.zookit.wire.ConnectRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this server accepts a connect request, and passes it on to {@link SessionRoute}.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ConnectHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectHandler.class);

    private final ServerContext server;
    private final Counter connectRequests;
    private final ReplicaState state;
    private final ServerRole role;
    private final SessionRoute sessions;
    private final ReplyStage replies;
    private final ConnectRateLimiter rateLimiter;
    private final DataLimit dataLimit;
    private final PipelineOptions options;

    public ConnectHandler(
            ServerContext server,
            SessionRoute sessions,
            ReplyStage replies,
            ConnectRateLimiter rateLimiter,
            DataLimit dataLimit,
            PipelineOptions options) {
        this.server = server;
        this.connectRequests = server.metrics().counter("connection_request_count");
        this.state = server.state();
        this.role = server.role();
        this.sessions = sessions;
        this.replies = replies;
        this.rateLimiter = rateLimiter;
        this.dataLimit = dataLimit;
        this.options = options;
    }

    /** Handles a connect request for a new or an existing session. */
    public void connect(ClientConnection connection, ConnectRequest request) {
        if (connection.isClosed()) {
            // The connection's close was processed while this request waited for credits. A session attached to the
            // connection now would never be detached.
            return;
        }
        if (!connection.protocol().negotiate(connection, request)) {
            return;
        }
        connectRequests.increment();
        if (!sessions.accepts(connection, request)) {
            connection.protocol().notAccepted();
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
        if (!rateLimiter.admits(
                connection.peer(), request.sessionId() != 0, server.clock().monotonicMillis())) {
            replies.close(connection);
            return;
        }
        int timeoutMillis = SessionTimeouts.negotiate(
                request.timeoutMillis(), options.sessionTimeoutMillisMin(), options.sessionTimeoutMillisMax());
        connection.activity().lastNanos = server.clock().monotonicNanos();
        if (request.sessionId() != 0) {
            sessions.resume(connection, request, timeoutMillis);
        } else if (dataLimit.admitsSession(
                state.tree(), state.sessions().size() + state.localSessions().size())) {
            sessions.open(connection, timeoutMillis);
        } else {
            replies.close(connection);
        }
    }
}
