package io.zookit.pipeline.stage.reply;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.metrics.NamespaceCounters;
import io.zookit.operation.AccessCheck;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Limit;
import io.zookit.operation.ReadContext;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.RequestBody;
import io.zookit.operation.RequestLimits;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.ServerClock;
import io.zookit.wire.JuteWriter;

/**
 * Executes a read against the committed tree, and writes its response.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ReadExecutor {
    private final ReplicaState state;
    private final ServerClock clock;
    private final NamespaceCounters readBytes;
    private final AccessControl access;
    private final ReplyStage replies;
    private final ResponseRecorder recorder;
    private final MemoryAccount memory;
    private RequestLimits limits;

    public ReadExecutor(
            ServerContext server,
            AccessControl access,
            ReplyStage replies,
            ResponseRecorder recorder,
            MemoryAccount memory,
            RequestLimits limits) {
        this.state = server.state();
        this.clock = server.clock();
        this.readBytes = server.metrics().register(new NamespaceCounters("read_per_namespace"));
        this.access = access;
        this.replies = replies;
        this.recorder = recorder;
        this.memory = memory;
        this.limits = limits;
    }

    /** Replaces the limits for later requests. */
    public void limits(RequestLimits changed) {
        limits = changed;
    }

    /** Executes a read whose turn has come. The read of a closed connection is only counted. */
    void execute(ClientConnection connection, ReadRequest<?> request) {
        // A simple read is too short to be worth two readings of the clock.
        boolean timed = !request.isSimple();
        long startNanos = timed ? clock.monotonicNanos() : 0;
        if (!connection.isClosed()) {
            respond(connection, request);
        }
        recorder.readResponded(connection, request, timed ? clock.monotonicNanos() - startNanos : 0);
    }

    private void respond(ClientConnection connection, ReadRequest<?> request) {
        ReadContext context = context(connection);
        ErrorCode result = checkSize(connection, request, context);
        connection.beginRead(request.code());
        JuteWriter body = replies.begin(
                connection, request.xid(), request.responseZxid(state.tree().lastZxid()));
        if (result == ErrorCode.OK) {
            result = read(request, context, body);
        }
        replies.end(connection, result);
        if (request.endsConnectionAfter(result)) {
            replies.disconnect(connection);
        }
    }

    private ErrorCode read(ReadRequest<?> request, ReadContext context, JuteWriter response) {
        int start = response.size();
        ErrorCode result = request.respond(context, response);
        RequestBody body = request.body();
        String path = body == null ? null : body.znode();
        if (result == ErrorCode.OK && path != null) {
            readBytes.add(path, response.size() - start);
        }
        return result;
    }

    /** Returns what an operation needs to read for a connection now. */
    public ReadContext context(ClientConnection connection) {
        return new ReadContext(state.tree(), state.childLists(), state.watches(), access, connection, limits);
    }

    /** Checks the size of a response against the limits. Returns OK or the error code. */
    public ErrorCode checkSize(ClientConnection connection, ReadRequest<?> request, ReadContext context) {
        RequestBody body = request.body();
        if (request.isSimple() || body == null) {
            return ErrorCode.OK;
        }
        long bytes = request.readableBytes(context);
        boolean multi = request.code() == OpCode.MULTI_READ;
        ErrorCode allowed = multi ? limits.mayMultiRead(body.requests().size(), bytes, connection) : ErrorCode.OK;
        if (allowed != ErrorCode.OK
                || bytes <= OutboundBufferTracker.LARGE_BYTES
                || bytes <= memory.responseBytesMax(multi && !connection.input().usesExtendedMultiRead())) {
            return allowed;
        }
        limits.listener()
                .exceeded(
                        Limit.RESPONSE_BYTES,
                        () -> connection.peer().remoteAddress() + ": a read was refused, because its response of "
                                + bytes + " bytes does not fit into memory");
        return ErrorCode.MARSHALLING_ERROR;
    }

    /** Returns the approximate size that the response to a read would have now; 0 means that it is small. */
    public long expectedBytes(ClientConnection connection, ReadRequest<?> request) {
        // A denial is reported when the request is served.
        AccessCheck check = new AccessCheck(access, (limit, message) -> {});
        return Math.max(
                0,
                request.responseBytes(new ReadContext(
                        state.tree(),
                        state.tree(),
                        state.childLists(),
                        state.watches(),
                        access,
                        connection,
                        limits,
                        check)));
    }
}
