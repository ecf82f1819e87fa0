package io.zookit.pipeline.stage.reply;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteWriter;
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
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ResponseSequencer {
    private final ReplicaState state;
    private final ReplyStage replies;
    private final MemoryAccount memory;
    private final AuditedWrites audit;
    private final RunQueue runQueue;
    private final ReadExecutor reads;
    private final ResponseRecorder recorder;

    /** The reads and barriers of all connections that wait for a zxid to be applied, oldest first. */
    private final ArrayDeque<InFlight.Barrier> barriers = new ArrayDeque<>();

    public ResponseSequencer(
            ReplicaState state,
            ReadExecutor reads,
            ReplyStage replies,
            ResponseRecorder recorder,
            MemoryAccount memory,
            RunQueue runQueue,
            AuditedWrites audit) {
        this.state = state;
        this.reads = reads;
        this.replies = replies;
        this.recorder = recorder;
        this.memory = memory;
        this.runQueue = runQueue;
        this.audit = audit;
    }

    /** Responds to a read, or queues it behind the pending requests of its connection. */
    public void respondOrQueue(ClientConnection connection, Request request) {
        respondOrQueue(connection, request, 0);
    }

    /** Responds to a read, or queues it until a zxid has been applied and no earlier request is pending. */
    public void respondOrQueue(ClientConnection connection, Request request, long readyZxid) {
        if ((connection.waitingCount() == 0 || connection.mayOvertake(request))
                && readyZxid <= state.tree().lastZxid()) {
            respond(connection, (ReadRequest<?>) request);
            return;
        }
        InFlight.Read waiting = new InFlight.Read(connection, request, readyZxid);
        connection.waiting().add(waiting);
        if (readyZxid > state.tree().lastZxid()) {
            barriers.add(waiting);
        }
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

    /** Responds to the requests at the head of a connection's queue that are ready. */
    public void release(ClientConnection connection) {
        ArrayDeque<InFlight> waiting = connection.waiting();
        InFlight first;
        while ((first = waiting.peek()) != null && first.isReady(state.tree().lastZxid())) {
            waiting.poll();
            releaseReservation(connection, first);
            Request request = first.request();
            if (request == null) {
                // An entry without a request is a session creation or a barrier (see awaitApplied). Free the queue if
                // it is empty, because the connection may stay idle from now on.
                connection.endWaiting();
            } else if (request instanceof WriteRequest<?> write) {
                PendingTxn applied = ((InFlight.Write) first).txn();
                respondToWrite(connection, write, applied.txn(), applied.outcome());
            } else {
                respond(connection, (ReadRequest<?>) request);
            }
        }
        runQueue.wake(connection);
    }

    /** Delays the responses of a connection until a zxid has been applied. */
    public void awaitApplied(ClientConnection connection, long zxid) {
        InFlight.Barrier barrier = new InFlight.Barrier(connection, zxid);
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
    public void respondAheadOf(PendingTxn next) {
        ClientConnection connection = next.connection();
        if (connection == null || connection.waiting().peek() == next.write()) {
            return;
        }
        if (next.txn() instanceof Txn.Rejected rejected && rejected.code() == ErrorCode.SESSION_MOVED.code()) {
            return;
        }
        for (InFlight earlier : connection.waiting()) {
            if (earlier == next.write()) {
                break;
            }
            if (earlier instanceof InFlight.Sync sync) {
                sync.confirm();
            }
        }
        release(connection);
    }

    /** Releases the requests that were waiting for a zxid that has now been applied. */
    public void releaseBarriers() {
        InFlight first;
        while ((first = barriers.peek()) != null && first.isReady(state.tree().lastZxid())) {
            releaseBarrier(barriers.remove());
        }
    }

    /** Releases all barriers when a role starts, because their transactions have been applied or never will be. */
    public void endBarriers() {
        while (!barriers.isEmpty()) {
            releaseBarrier(barriers.remove());
        }
    }

    private void releaseBarrier(InFlight.Barrier barrier) {
        ClientConnection connection = barrier.connection();
        if (connection != null) {
            barrier.lift();
            release(connection);
        }
    }

    /**
     * Abandons the pending requests of each connection that waits for one of the given writes and matches the
     * predicate.
     */
    public void abandon(Queue<PendingTxn> proposed, Predicate<ClientConnection> shouldAbandon) {
        for (PendingTxn txn : proposed) {
            InFlight.Write write = txn.write();
            ClientConnection connection = txn.connection();
            if (write != null && connection != null && shouldAbandon.test(connection)) {
                abandon(connection);
                write.detachConnection();
            }
        }
    }

    /** Abandons the pending requests of a connection and releases their resources. They get no response. */
    public void abandon(ClientConnection connection) {
        connection.waiting().forEach(waiting -> {
            releaseReservation(connection, waiting);
            done(connection, waiting.request());
        });
        connection.waiting().clear();
        runQueue.wake(connection);
    }

    /** Removes the pending requests of a connection except the oldest ones, and returns them in order, so that they can be retried. */
    public List<Request> withdraw(ClientConnection connection, int kept) {
        ArrayDeque<InFlight> waiting = connection.waiting();
        ArrayDeque<Request> withdrawn = new ArrayDeque<>();
        while (waiting.size() > kept) {
            InFlight last = waiting.removeLast();
            releaseReservation(connection, last);
            Request request = last.request();
            if (request != null) {
                withdrawn.addFirst(request);
            }
        }
        release(connection);
        return List.copyOf(withdrawn);
    }

    /** Releases the reservation of a request that has left its connection's queue. */
    private void releaseReservation(ClientConnection connection, InFlight inFlight) {
        replies.unread().reserve(connection, -inFlight.reservedBytes());
        inFlight.reservedBytes(0);
    }

    /** Releases the memory of a request that has completed or was abandoned. */
    public void done(ClientConnection connection, @Nullable Request request) {
        if (request != null) {
            memory.releaseRequest(connection.memory(), request.heapBytes());
            connection.releaseIdentitiesIfUnused(memory);
        }
    }

    private void respond(ClientConnection connection, ReadRequest<?> request) {
        reads.execute(connection, request);
        done(connection, request);
    }

    private void respondToWrite(ClientConnection connection, WriteRequest<?> request, Txn txn, Outcome outcome) {
        audit.decided(connection, connection.peer(), request.code(), request.body(), outcome);
        if (outcome.failedWith(ErrorCode.SESSION_MOVED)) {
            // As in ZooKeeper, close the connection without a response. The session may in fact belong to this server
            // while the leader's record of its owner is outdated. The client's reconnect corrects that record.
            replies.disconnect(connection, Closure.TRY_ANOTHER_SERVER, "the leader has another owner for the session");
            done(connection, request);
            return;
        }
        if (!connection.isClosed()) {
            JuteWriter body =
                    replies.begin(connection, request.xid(), state.tree().lastZxid());
            replies.end(connection, writeResponse(request, txn, outcome, body));
        }
        if (txn instanceof Txn.CloseSession) {
            replies.close(connection);
        }
        recorder.writeResponded(connection, request, txn);
        done(connection, request);
    }

    /** Writes the response body of an applied write, and returns its error code. */
    public static ErrorCode writeResponse(WriteRequest<?> request, Txn txn, Outcome outcome, JuteWriter writer) {
        if (outcome.error() == ErrorCode.OK) {
            request.writeResponse(txn, outcome, writer);
        }
        return outcome.error();
    }
}
