package io.zookit.pipeline.stage.reply;

import io.zookit.model.Check;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.usage.SlowRequests;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.operation.AccessCheck;
import io.zookit.operation.AccessControl;
import io.zookit.operation.CapacityError;
import io.zookit.operation.Limit;
import io.zookit.operation.ReadContext;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.ServerClock;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayNotice.Kind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends responses in the request order of each connection. A request gets an immediate response if no earlier request
 * of its connection is pending; otherwise it is queued. The PREPARE and APPLY stages use this class to decide when the
 * REPLY stage may write a response.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ResponseSequencer {
    private final ReplicaState state;
    private final AccessControl access;
    private final ReplyStage replies;
    private final MemoryAccount memory;
    private final Statistics statistics;
    private RequestLimits limits;
    private final AuditedWrites audit;
    private final UsageSamples usage;
    private final RunQueue runQueue;
    private final MoveReplay replay;
    private final ServerClock clock;
    private final SlowRequestRecorder slow;
    private final ArrayDeque<InFlight> barriers = new ArrayDeque<>();
    private long nowNanos;
    /** The result of the current read. It is a field because the callback that writes the response sets it. */
    private ErrorCode readResult = ErrorCode.OK;

    public ResponseSequencer(
            ServerContext server,
            AccessControl access,
            ReplyStage replies,
            MemoryAccount memory,
            RunQueue runQueue,
            RequestLimits limits,
            AuditedWrites audit,
            UsageSamples usage) {
        this.state = server.state();
        this.access = access;
        this.replies = replies;
        this.memory = memory;
        this.runQueue = runQueue;
        this.statistics = server.statistics();
        this.limits = limits;
        this.audit = audit;
        this.usage = usage;
        this.clock = server.clock();
        this.slow = new SlowRequestRecorder(server, usage);
        this.replay = new MoveReplay(server, replies, memory, audit);
    }

    /** Replaces the limits for later requests. */
    public void limits(RequestLimits changed) {
        limits = changed;
    }

    /** Records the start of a cycle. The latencies of the cycle's responses are measured up to this time. */
    public void beginCycle(long nanos) {
        nowNanos = nanos;
    }

    /** Returns the samples of load by path, client and user. */
    public UsageSamples usage() {
        return usage;
    }

    public SlowRequests slowRequests() {
        return slow.requests();
    }

    /** Returns the start time of the current cycle. */
    public long cycleNanos() {
        return nowNanos;
    }

    /**
     * Responds to a read, or queues it if it has to wait.
     *
     * @param readyZxid the zxid that must be applied before the response
     */
    public void respondOrQueue(ClientConnection connection, Request request, long readyZxid) {
        if ((connection.waitingCount() == 0 || connection.mayOvertake(request))
                && readyZxid <= state.tree().lastZxid()) {
            respond(connection, (ReadRequest<?>) request);
            return;
        }
        InFlight waiting = InFlight.read(connection, request, readyZxid);
        connection.waiting().add(waiting);
        if (readyZxid > state.tree().lastZxid()) {
            barriers.add(waiting);
        }
    }

    /** Returns the approximate size that the response to a read would have now; 0 means that it is small. */
    public long expectedBytes(ClientConnection connection, ReadRequest<?> request) {
        // A denial is reported when the request is served.
        AccessCheck check = new AccessCheck(access, (limit, message) -> {});
        return Math.max(
                0,
                request.answerBytes(new ReadContext(
                        state.tree(), state.childLists(), state.watches(), access, connection, limits, check)));
    }

    /** Reserves memory for the response to a read, if {@link #respondOrQueue} has just queued that read. */
    public void reserve(ClientConnection connection, Request request, long bytes) {
        InFlight last =
                connection.waitingCount() == 0 ? null : connection.waiting().peekLast();
        if (last != null && last.request() == request) {
            last.reservedBytes(bytes);
            replies.unread().reserve(connection, bytes);
        }
    }

    /** Passes a request of a replaying connection to {@link MoveReplay#handle}. */
    public boolean replay(ClientConnection connection, Request request) {
        return replay.handle(connection, request, context(connection));
    }

    private ReadContext context(ClientConnection connection) {
        return new ReadContext(state.tree(), state.childLists(), state.watches(), access, connection, limits);
    }

    /** Responds to the requests at the head of a connection's queue that are ready. */
    public void release(ClientConnection connection) {
        ArrayDeque<InFlight> waiting = connection.waiting();
        InFlight first;
        while ((first = waiting.peek()) != null
                && first.readyZxid() <= state.tree().lastZxid()) {
            waiting.poll();
            ended(connection, first);
            Request request = first.request();
            if (request == null) {
                // An entry without a request is a session creation or a barrier (see awaitApplied). Free the queue if
                // it is empty, because the connection may stay idle from now on.
                connection.endWaiting();
            } else if (request instanceof WriteRequest<?> write) {
                respondToWrite(connection, write, first.txn(), first.outcome());
            } else {
                respond(connection, (ReadRequest<?>) request);
            }
        }
        runQueue.wake(connection);
    }

    /** Delays the responses of a connection until a zxid has been applied. */
    public void awaitApplied(ClientConnection connection, long zxid) {
        InFlight barrier = InFlight.barrier(connection, zxid);
        connection.waiting().add(barrier);
        barriers.add(barrier);
    }

    /**
     * Responds to all requests that a client sent before a write. Call this directly before the write is applied, so
     * that no earlier read sees the write.
     *
     * <p>An earlier sync is complete at this point even if the leader's response to the sync is still in flight: the
     * write was proposed after the sync arrived, and everything committed before the write has been applied. This
     * method does nothing if the write was rejected with SESSION_MOVED, because that rejection may belong to a request
     * with the same xid from another connection.
     */
    public void respondAheadOf(InFlight write) {
        ClientConnection connection = write.connection();
        if (connection == null || connection.waiting().peek() == write) {
            return;
        }
        if (write.txn() instanceof Txn.Rejected rejected && rejected.code() == ErrorCode.SESSION_MOVED.code()) {
            return;
        }
        for (InFlight earlier : connection.waiting()) {
            if (earlier == write) {
                break;
            }
            if (earlier.isUndecided() && !isWrite(earlier)) {
                earlier.markDecided();
            }
        }
        release(connection);
    }

    /** Releases the requests that were waiting for a zxid that has now been applied. */
    public void releaseBarriers() {
        InFlight first;
        while ((first = barriers.peek()) != null
                && first.readyZxid() <= state.tree().lastZxid()) {
            releaseBarrier(barriers.remove());
        }
    }

    /** Releases all barriers when a role starts, because their transactions have been applied or never will be. */
    public void endBarriers() {
        while (!barriers.isEmpty()) {
            releaseBarrier(barriers.remove());
        }
    }

    private void releaseBarrier(InFlight barrier) {
        ClientConnection connection = barrier.connection();
        if (connection != null) {
            barrier.markDecided();
            release(connection);
        }
    }

    /**
     * Abandons the pending requests of each connection that waits for one of the given writes and matches the
     * predicate.
     */
    public void abandon(Queue<InFlight> proposed, Predicate<ClientConnection> chosen) {
        for (InFlight write : proposed) {
            ClientConnection connection = write.connection();
            if (connection != null && chosen.test(connection)) {
                abandon(connection);
                write.detachConnection();
            }
        }
    }

    /** Abandons the pending requests of a connection and releases their resources. They get no response. */
    public void abandon(ClientConnection connection) {
        connection.waiting().forEach(waiting -> {
            ended(connection, waiting);
            done(connection, waiting.request());
        });
        connection.waiting().clear();
        runQueue.wake(connection);
    }

    private static boolean isWrite(InFlight waiting) {
        return waiting.request() instanceof WriteRequest<?>;
    }

    /**
     * Removes the requests of a connection that must be retried with a new leader. The log now holds everything that
     * earlier leaders have committed, so a write that is not in the log was never executed. A pending sync is retried
     * too, unless a logged write follows the sync ({@link #respondAheadOf}).
     *
     * @return the first such request and all later ones, in order
     */
    public List<Request> undecided(ClientConnection connection) {
        ArrayDeque<InFlight> waiting = connection.waiting();
        int kept = waiting.size();
        int index = 0;
        boolean writeLost = false;
        for (InFlight each : waiting) {
            if (each.isUndecided()) {
                kept = Math.min(kept, index);
                writeLost |= isWrite(each);
            } else if (isWrite(each)) {
                Check.state(!writeLost, "a write was decided before an earlier one");
                kept = waiting.size();
            }
            index++;
        }
        ArrayDeque<Request> again = new ArrayDeque<>();
        while (waiting.size() > kept) {
            InFlight last = waiting.removeLast();
            ended(connection, last);
            Request request = last.request();
            if (request != null) {
                again.addFirst(request);
            }
        }
        release(connection);
        return List.copyOf(again);
    }

    /** Releases the reservation of a request that has left its connection's queue. */
    private void ended(ClientConnection connection, InFlight waited) {
        replies.unread().reserve(connection, -waited.reservedBytes());
        waited.reservedBytes(0);
    }

    /** Releases the memory of a request that has completed or was abandoned. */
    public void done(ClientConnection connection, @Nullable Request request) {
        if (request != null) {
            memory.releaseRequest(connection.memory(), request.heapBytes());
            connection.releaseIdentitiesIfUnused(memory);
        }
    }

    private void respond(ClientConnection connection, ReadRequest<?> request) {
        // A simple read is too short to be worth two readings of the clock.
        boolean timed = !request.isSimple();
        long startNanos = timed ? clock.monotonicNanos() : 0;
        if (!connection.isClosed()) {
            long zxid = request.replyZxid(state.tree().lastZxid());
            ReadContext context = context(connection);

            readResult = checkSize(connection, request, context);
            if (readResult != ErrorCode.OK) {
                replies.reply(connection, request.xid(), zxid, readResult);
            } else {
                replies.reply(connection, request.xid(), zxid, writer -> {
                    long before = writer.size();
                    ErrorCode error = request.answer(context, writer);
                    RequestBody body = request.body();
                    String path = body == null ? null : body.znode();
                    if (error == ErrorCode.OK && path != null) {
                        statistics.countRead(path, writer.size() - before);
                    }
                    readResult = error;
                    return error;
                });
            }

            if (request.endsConnectionAfter(readResult)) {
                replies.disconnect(connection);
            }
        }
        responded(connection, request, request.code(), false, timed ? clock.monotonicNanos() - startNanos : 0);
    }

    /** Checks the size of a response against the limits. Returns OK or the error code. */
    private ErrorCode checkSize(ClientConnection connection, ReadRequest<?> request, ReadContext context) {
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
                        Limit.ANSWER_BYTES,
                        () -> connection.peer().remoteAddress() + ": a read was refused, because its response of "
                                + bytes + " bytes does not fit into memory");
        return ErrorCode.MARSHALLING_ERROR;
    }

    private void respondToWrite(ClientConnection connection, WriteRequest<?> request, Txn txn, Outcome outcome) {
        audit.decided(connection, connection.peer(), request.code(), request.body(), outcome);
        if (outcome.failedWith(ErrorCode.SESSION_MOVED)) {
            // As in ZooKeeper, close the connection without a response. The session may in fact belong to this server
            // while the leader's record of its owner is outdated. The client's reconnect corrects that record.
            replies.refuse(connection, Kind.LEAVE, "the leader has another owner for the session");
            done(connection, request);
            return;
        }
        replies.reply(
                connection,
                request.xid(),
                state.tree().lastZxid(),
                writer -> writeResponse(connection, request, txn, outcome, writer));
        if (txn instanceof Txn.CloseSession) {
            replies.close(connection);
        }
        responded(connection, request, txn instanceof Txn.Rejected ? null : request.code(), true, 0);
    }

    /** Writes the response body of an applied write, and returns its error code. */
    static ErrorCode writeResponse(
            ClientConnection connection, WriteRequest<?> request, Txn txn, Outcome outcome, JuteWriter writer) {
        Outcome reported = connection.isZookitClient() ? CapacityError.asRetried(outcome) : outcome;
        if (reported.error() == ErrorCode.OK) {
            request.writeReply(txn, reported, writer);
        }
        return reported.error();
    }

    private void responded(
            ClientConnection connection,
            Request request,
            @Nullable OpCode operation,
            boolean update,
            long executionNanos) {
        long latencyNanos = Math.max(0, nowNanos - request.receivedNanos());
        statistics.latency(latencyNanos, update);
        if (latencyNanos + executionNanos >= SlowRequests.THRESHOLD_NANOS) {
            slow.record(connection, request, nowNanos, executionNanos);
        }
        if (operation != null) {
            statistics.countOperation(operation);
        }
        long bytes = connection.isClosed() ? 0 : statistics.lastResponseBytes();
        // An operator's queries do not count as load.
        if (operation != OpCode.NOTIFICATION) {
            usage.answered(connection, connection.peer(), request.body(), request.frameBytes() + bytes, nowNanos);
        }
        connection.statistics().answered(operation, request.xid(), state.tree().lastZxid(), nowNanos, latencyNanos);
        done(connection, request);
    }
}
