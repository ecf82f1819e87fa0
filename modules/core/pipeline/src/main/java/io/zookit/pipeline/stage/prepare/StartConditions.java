package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.spi.ServerClock;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Decides whether the oldest entry of a connection's {@link RequestQueue} can start. If it cannot, only that
 * connection waits, until the component named below calls {@link RunQueue#wake}.
 *
 * <table>
 * <caption>What an entry waits for</caption>
 * <tr><th>entry<th>waits for<th>woken by
 * <tr><td>any<td>the {@link WriteRoute}<td>this class
 * <tr><td>request, authentication<td>a lease<td>the {@link SessionRoute}
 * <tr><td>request<td>its client to read earlier output<td>{@code SlowClients}
 * <tr><td>write, connect request<td>a proposal credit<td>this class
 * <tr><td>read, authentication<td>the earlier requests of its connection<td>{@link ResponseSequencer}
 * <tr><td>read with a large response<td>memory<td>this class
 * </table>
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class StartConditions {

    // The limits for the reads that start while an earlier request of their connection is pending.
    private static final int PENDING_REQUESTS_MAX = 2_048;
    private static final int RESERVED_BYTES_MAX = 1 << 20;
    private static final int ESTIMATE_NANOS_MAX = 200_000;

    private final RunQueue runQueue;
    private final OutstandingProposals proposals;
    private final SessionTracker sessions;
    private final ReadExecutor reads;
    private final ReplyStage replies;
    private final OutboundBufferTracker unread;
    private final MemoryAccount memory;
    private final ServerClock clock;
    private final LimitListener limits;
    private final WriteRoute route;

    // In order of arrival. A connection may still be listed after it has continued for another reason.
    private final SequencedSet<ClientConnection> awaitingRoute = new LinkedHashSet<>();
    private final SequencedSet<ClientConnection> awaitingCredit = new LinkedHashSet<>();
    private final SequencedSet<ClientConnection> awaitingSpareCredit = new LinkedHashSet<>();
    private final SequencedSet<ClientConnection> awaitingMemory = new LinkedHashSet<>();
    private long memoryGrants;

    public StartConditions(
            RunQueue runQueue,
            OutstandingProposals proposals,
            SessionTracker sessions,
            ReadExecutor reads,
            ReplyStage replies,
            MemoryAccount memory,
            ServerClock clock,
            LimitListener limits,
            WriteRoute route) {
        this.runQueue = runQueue;
        this.proposals = proposals;
        this.sessions = sessions;
        this.reads = reads;
        this.replies = replies;
        this.unread = replies.unread();
        this.memory = memory;
        this.clock = clock;
        this.limits = limits;
        this.route = route;
    }

    /** Returns whether a connection has an entry that can start. */
    boolean mayStart(ClientConnection connection) {
        RequestQueue queue = connection.queue();
        if (!queue.isEmpty() && isOldestReady(connection)) {
            return true;
        }
        // The identities of a result that has to wait already take memory.
        Authentication waiting = queue.authentication();
        if (waiting != null && !connection.isClosed()) {
            replies.chargeIdentities(connection, waiting.verdict().identityBytes());
        }
        return false;
    }

    private boolean isOldestReady(ClientConnection connection) {
        Request request = connection.queue().first();
        if (connection.isAbandoned()) {
            // The entry is discarded, which needs no resources.
            return true;
        }
        if (connection.isClosed()) {
            // The writes of a closed connection are still executed, but nothing gets a response.
            return !(request instanceof WriteRequest<?>) || hasCredit(connection);
        }
        if (route.holdsRequests(connection)) {
            awaitingRoute.add(connection);
            return false;
        }
        if (request != null) {
            return isReady(connection, request);
        }
        // The entry is an authentication result, or else a connect request.
        Authentication result = connection.queue().authentication();
        // Earlier requests must not see the new identities.
        return result == null
                ? hasCredit(connection)
                : hasLease(connection, result.receivedNanos()) && connection.waitingCount() == 0;
    }

    private boolean isReady(ClientConnection connection, Request request) {
        if (!hasLease(connection, request.receivedNanos())) {
            return false;
        }
        if (unread.mustReadFirst(connection) && !mayExceedWindow(connection)) {
            limits.exceeded(
                    Limit.UNREAD_RESPONSES,
                    () -> connection.peer().remoteAddress()
                            + ": requests are delayed until the client reads earlier responses");
            return false;
        }
        if (!(request instanceof ReadRequest<?> read)) {
            return hasCredit(connection);
        }
        if (read.needsLeader() || connection.mayOvertake(read)) {
            return true;
        }
        return connection.waitingCount() == 0 ? hasMemory(connection, read) : mayStartEarly(connection, read);
    }

    /**
     * Returns whether a connection's unread responses may exceed its window. Delaying reads until their client takes the responses costs it nothing,
     * unless writes wait behind them or the server has stopped reading. A client that does not read while it sends would then deadlock. In these
     * cases, the window applies only if others need the memory.
     */
    private boolean mayExceedWindow(ClientConnection connection) {
        RequestQueue queue = connection.queue();
        return (queue.hasLeaderRequests()
                        || queue.authentication() != null
                        || connection.input().isPaused())
                && memory.isOutputPlentiful(unread.heldBytes(connection))
                && !anyWaitsForMemory();
    }

    private boolean hasLease(ClientConnection connection, long receivedNanos) {
        if (connection.hasLeaseAt(receivedNanos)) {
            return true;
        }
        // Request a renewal. The lease may have been revoked, or the role changed, after the request arrived.
        sessions.markActive(connection);
        return false;
    }

    /**
     * Returns whether a proposal credit is available, and otherwise queues the connection for one. A connection with pending
     * requests needs a spare credit.
     */
    private boolean hasCredit(ClientConnection connection) {
        boolean isIdle = connection.waitingCount() == 0;
        if (isIdle ? proposals.hasCredit() : proposals.hasSpareCredit()) {
            return true;
        }
        (isIdle ? awaitingCredit : awaitingSpareCredit).add(connection);
        return false;
    }

    /** Returns whether the response to a read fits into memory, and otherwise queues the connection for memory. */
    private boolean hasMemory(ClientConnection connection, ReadRequest<?> read) {
        if (read.isSimple() && !memory.isOutputFull()) {
            return true;
        }
        connection.queue().responseBytes(reads.expectedBytes(connection, read));
        if (responseFits(connection)) {
            return true;
        }
        limits.exceeded(Limit.UNREAD_RESPONSES, () -> "large responses are delayed until clients read earlier ones");
        awaitingMemory.add(connection);
        return false;
    }

    private boolean responseFits(ClientConnection connection) {
        long bytes = connection.queue().responseBytes();
        return bytes <= OutboundBufferTracker.LARGE_BYTES || memory.admitsResponse(bytes);
    }

    /**
     * Returns whether a read may start while an earlier request of its connection is pending. Such a read is executed
     * when that request completes, and cannot be postponed then, because it must not see a later write. This is
     * therefore allowed only so that a later write or sync need not wait, and only for a limited amount of work.
     */
    private boolean mayStartEarly(ClientConnection connection, ReadRequest<?> read) {
        RequestQueue queue = connection.queue();
        if (!queue.hasLeaderRequests()
                || queue.isFirstExpensive()
                || connection.waitingCount() >= PENDING_REQUESTS_MAX) {
            return false;
        }
        long startNanos = read.isSimple() ? 0 : clock.monotonicNanos();
        long bytes = reads.expectedBytes(connection, read);
        if (!read.isSimple() && clock.monotonicNanos() - startNanos > ESTIMATE_NANOS_MAX) {
            queue.markFirstExpensive();
            return false;
        }
        // A pending write may enlarge each znode that is read.
        RequestBody body = read.body();
        bytes += (long) queue.largestWriteBytes()
                * Math.max(1, body == null ? 0 : body.requests().size());
        queue.responseBytes(bytes);
        return connection.reservedBytes() + bytes <= RESERVED_BYTES_MAX && !memory.isOutputFull();
    }

    /** Wakes the connections that the route no longer holds. Call once in each cycle. */
    void wakeHeld() {
        if (awaitingRoute.isEmpty()) {
            return;
        }
        for (Iterator<ClientConnection> waiting = awaitingRoute.iterator(); waiting.hasNext(); ) {
            ClientConnection next = waiting.next();
            if (!route.holdsRequests(next)) {
                waiting.remove();
                runQueue.wake(next);
            }
        }
    }

    /**
     * For each shared resource that is available, wakes the connection that has waited longest for it.
     *
     * @return whether there was such a connection
     */
    boolean wakeNext() {
        boolean credit = !awaitingCredit.isEmpty() && proposals.hasCredit() && wakeFirst(awaitingCredit);
        boolean spare = !awaitingSpareCredit.isEmpty() && proposals.hasSpareCredit() && wakeFirst(awaitingSpareCredit);
        boolean output =
                !awaitingMemory.isEmpty() && responseFits(awaitingMemory.getFirst()) && wakeFirst(awaitingMemory);
        memoryGrants += output ? 1 : 0;
        return credit || spare || output;
    }

    private boolean wakeFirst(SequencedSet<ClientConnection> waiting) {
        runQueue.wake(waiting.removeFirst());
        return true;
    }

    /** Returns whether a read waits for the memory of its response. */
    public boolean anyWaitsForMemory() {
        return !awaitingMemory.isEmpty();
    }

    /** Returns how often a read that waited for memory has been woken. */
    public long memoryGrants() {
        return memoryGrants;
    }

    /** Removes a closed connection. */
    public void remove(ClientConnection closed) {
        awaitingRoute.remove(closed);
        awaitingCredit.remove(closed);
        awaitingSpareCredit.remove(closed);
        awaitingMemory.remove(closed);
    }
}
