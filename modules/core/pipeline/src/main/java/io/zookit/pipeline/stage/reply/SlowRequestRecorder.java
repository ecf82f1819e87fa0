package io.zookit.pipeline.stage.reply;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.model.OpCode;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.monitoring.usage.SlowRequests;
import io.zookit.monitoring.usage.SlowRequests.Phases;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.ServerContext;
import java.util.Locale;

/** Divides the latency of a slow request into its phases. Not thread-safe; used only by the state thread. */
final class SlowRequestRecorder {
    private final ServerContext server;
    private final UsageSamples usage;
    private final SlowRequests requests = new SlowRequests();

    SlowRequestRecorder(ServerContext server, UsageSamples usage) {
        this.server = server;
        this.usage = usage;
    }

    SlowRequests requests() {
        return requests;
    }

    /** Records a request that has waited until {@code readyNanos}, and has then been executed for {@code executionNanos}. */
    void record(ClientConnection connection, Request request, long readyNanos, long executionNanos) {
        if (request.code() == OpCode.PING || request.code() == OpCode.NOTIFICATION) {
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
                .logHang()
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
