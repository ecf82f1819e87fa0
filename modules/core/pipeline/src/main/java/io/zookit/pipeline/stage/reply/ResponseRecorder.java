package io.zookit.pipeline.stage.reply;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.CycleClock;
import org.jspecify.annotations.Nullable;

/** Records each response in the statistics, and reports it to the {@link RequestObserver}. Used only by the state thread. */
public final class ResponseRecorder {
    private final ReplicaState state;
    private final Statistics statistics;
    private final CycleClock cycle;
    private final RequestObserver observer;

    public ResponseRecorder(ServerContext server, CycleClock cycle, RequestObserver observer) {
        this.state = server.state();
        this.statistics = server.statistics();
        this.cycle = cycle;
        this.observer = observer;
    }

    void readResponded(ClientConnection connection, Request read, long executionNanos) {
        statistics.latency(latencyNanos(read), /* update= */ false);
        responded(connection, read, read.code(), executionNanos);
    }

    void writeResponded(ClientConnection connection, Request write, Txn txn) {
        statistics.latency(latencyNanos(write), /* update= */ true);
        responded(connection, write, txn instanceof Txn.Rejected ? null : write.code(), 0);
    }

    private void responded(
            ClientConnection connection, Request request, @Nullable OpCode executed, long executionNanos) {
        if (executed != null) {
            statistics.countOperation(executed);
        }
        connection
                .statistics()
                .answered(executed, request.xid(), state.tree().lastZxid(), cycle.nanos(), latencyNanos(request));
        observer.responded(connection, request, cycle.nanos(), executionNanos);
    }

    private long latencyNanos(Request request) {
        return Math.max(0, cycle.nanos() - request.receivedNanos());
    }
}
