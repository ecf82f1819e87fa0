package io.zookit.diagnostics;

import io.zookit.model.OpCode;
import io.zookit.model.Zxid;
import io.zookit.operation.Request;
import io.zookit.operation.UserNames;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.operator.Diagnostics;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.Session;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.wire.MemberQuery;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the requests of one server, and executes the queries about them. Not thread-safe; used only by the state thread. */
final class ServerDiagnostics implements Diagnostics {
    private static final Logger LOG = LoggerFactory.getLogger(ServerDiagnostics.class);

    private final ServerContext server;
    private final UsageSamples usage;
    private final SlowRequestRecorder slow;
    private final SessionReports reports;

    ServerDiagnostics(ServerContext server, UserNames users, long serverId) {
        this.server = server;
        this.usage = new UsageSamples(
                users,
                server.state()::tree,
                server.state().watches(),
                server.clock().monotonicNanos());
        this.slow = new SlowRequestRecorder(server, usage, serverId);
        this.reports = new SessionReports(server, usage, serverId);
    }

    @Override
    public void responded(ClientConnection connection, Request request, long readyNanos, long executionNanos) {
        // An operator's queries do not count as load.
        if (request.code() == OpCode.NOTIFICATION) {
            return;
        }
        if (Math.max(0, readyNanos - request.receivedNanos()) + executionNanos >= SlowRequests.THRESHOLD_NANOS) {
            slow.record(connection, request, readyNanos, executionNanos);
        }
        long responseBytes = connection.isClosed() ? 0 : server.statistics().lastResponseBytes();
        usage.answered(connection, connection.peer(), request.body(), request.frameBytes() + responseBytes, readyNanos);
    }

    @Override
    public void detached(ClientConnection connection) {
        reports.disconnected(connection);
    }

    @Override
    public CommandAnswer top(Map<String, String> parameters, UnaryOperator<String> pathMask, boolean showsUsers) {
        return new TopCommand(server, usage, pathMask, showsUsers).top(parameters);
    }

    @Override
    public Map<String, ?> execute(MemberQuery query, SessionRoute sessions) {
        long argument = query.argument();
        return switch (query.kind()) {
            case OWN_SESSIONS, ALL_SESSIONS -> reports.page(query, sessions);
            case SESSION -> reports.details(argument, sessions);
            case OWNER ->
                OwnerReport.of(
                        server.state().tree(), query.path(), server.clock().wallMillis());
            case TOP -> rankings(argument);
            case SLOW_REQUESTS -> slow.report();
            case CLOSE_SESSION, CLOSE_SESSION_NOW -> close(query, sessions);
            default -> throw new IllegalArgumentException(query.kind() + " is not a diagnostic query");
        };
    }

    private Map<String, ?> rankings(long count) {
        CommandAnswer answer = new TopCommand(server, usage, UnaryOperator.identity(), true).rankings(count);
        return answer.error() == null ? answer.facts() : MemberQueries.failure(answer.error());
    }

    /** Closes a session on an operator's request. A session that is closed now expires although its client may still rely on its lease. */
    private Map<String, ?> close(MemberQuery query, SessionRoute sessions) {
        long sessionId = query.argument();
        boolean now = query.kind() == MemberQuery.Kind.CLOSE_SESSION_NOW;
        Session<ClientConnection> session = server.state().findSession(sessionId);
        if (session == null || !sessions.revoke(session)) {
            return Map.of("accepted", false);
        }
        if (!session.isLocal()) {
            if (now) {
                sessions.tracker().expireNow(sessionId);
            } else {
                sessions.tracker().expireAfterLease(session);
            }
        }
        LOG.info(
                "Session {} was closed by an operator; it expires {}",
                Zxid.text(sessionId),
                now ? "now" : "within its timeout");
        return Map.of("accepted", true);
    }
}
