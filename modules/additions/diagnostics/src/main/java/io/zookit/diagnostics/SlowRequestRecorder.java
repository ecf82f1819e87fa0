package io.zookit.diagnostics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.diagnostics.SlowRequests.Phases;
import io.zookit.model.OpCode;
import io.zookit.model.Zxid;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.ServerContext;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Divides the latency of a slow request into its phases. Not thread-safe; used only by the state thread. */
final class SlowRequestRecorder {
    private static final long LOG_WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private final ServerContext server;
    private final long serverId;
    private final UsageSamples usage;
    private final SlowRequests requests = new SlowRequests();

    SlowRequestRecorder(ServerContext server, UsageSamples usage, long serverId) {
        this.serverId = serverId;
        this.server = server;
        this.usage = usage;
    }

    /** Returns the fields of the query for slow requests. */
    Map<String, ?> report() {
        long nowMillis = server.clock().monotonicMillis();
        return Map.of(
                "slowest_log_write_millis",
                server.statistics().logStalls().slowestMillis(nowMillis - LOG_WINDOW_MILLIS, nowMillis),
                "requests",
                requests.entries().stream().map(this::row).toList());
    }

    private Map<String, @Nullable Object> row(SlowRequests.Entry request) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("time", request.wallMillis());
        row.put("member", serverId);
        row.put("total_millis", request.phases().total());
        row.put("queue_millis", request.phases().queue());
        row.put("disk_millis", request.phases().disk());
        row.put("quorum_millis", request.phases().quorum());
        row.put("execution_millis", request.phases().execution());
        row.put("operation", request.operation());
        row.put("path", request.path());
        row.put("session", Zxid.text(request.sessionId()));
        row.put("user", request.user());
        row.put("address", request.address());
        return row;
    }

    /** Records a request that has waited until {@code readyNanos}, and has then been executed for {@code executionNanos}. */
    void record(ClientConnection connection, Request request, long readyNanos, long executionNanos) {
        if (request.code() == OpCode.PING) {
            return;
        }
        long waitMillis = NANOSECONDS.toMillis(Math.max(0, readyNanos - request.receivedNanos()));
        long executionMillis = NANOSECONDS.toMillis(executionNanos);
        requests.offer(
                readyNanos,
                waitMillis + executionMillis,
                () -> entry(
                        connection,
                        request,
                        phases(request, NANOSECONDS.toMillis(readyNanos), waitMillis, executionMillis)));
    }

    private Phases phases(Request request, long readyMillis, long waitMillis, long executionMillis) {
        long commitMillis = request.needsLeader() ? Math.max(0, waitMillis - request.queuedMillis()) : 0;
        long diskMillis = server.statistics()
                .logStalls()
                .writingMillis(
                        readyMillis - commitMillis,
                        readyMillis,
                        server.state().tree().lastZxid());
        long quorumMillis = server.role().isStandalone() ? 0 : commitMillis - diskMillis;
        return new Phases(waitMillis - diskMillis - quorumMillis, diskMillis, quorumMillis, executionMillis);
    }

    private SlowRequests.Entry entry(ClientConnection connection, Request request, Phases phases) {
        RequestBody body = request.body();
        String path = body == null ? null : UsageSamples.path(body);
        return new SlowRequests.Entry(
                server.clock().wallMillis(),
                connection.sessionId(),
                usage.userNames(connection),
                UsageSamples.address(connection.peer()),
                request.code().name().toLowerCase(Locale.ROOT),
                path == null ? null : ShortKey.of(path),
                phases);
    }
}
