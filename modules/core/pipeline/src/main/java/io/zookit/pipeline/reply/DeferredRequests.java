package io.zookit.pipeline.reply;

import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.DeferredQueue;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.limits.BytesInFlight;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.session.Session;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Defers requests to apply backpressure. A request is deferred while its client has too much unread output, or while
 * the total unread output is over its limit and the response would be large. Deferred requests are executed in order as
 * soon as there is capacity.
 *
 * <p>Later requests of the client are still read and deferred too, because a client may finish writing before it starts
 * to read. The memory for deferred requests is limited. When that limit is reached, the server stops reading from the
 * connection.
 *
 * <p>A request also waits here until the leader has confirmed that its session is not about to expire (see
 * {@code SessionLeases}).
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work. <em>Proposal credits</em> limit the number
 * of outstanding writes: each write holds one credit until it is applied.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DeferredRequests {
    /** The polling interval for clients with much unread output, since a transport need not report their progress. */
    private static final int CHECK_INTERVAL_MILLIS = 50;
    /** How long a client may go without reading while other clients wait for the memory. */
    private static final int READ_TIMEOUT_WHEN_FULL_MILLIS = 5_000;
    /** How long a client without a session may go without reading. */
    private static final int READ_TIMEOUT_MILLIS = 10_000;
    /** The unread events of one client may use the total limit for unread output divided by this number. */
    private static final int EVENTS_SHARE = 8;

    private final OutboundBufferTracker unread;
    private final ResponseSequencer responses;
    private final BytesInFlight inFlight;
    private final OutstandingProposals proposals;
    private final LimitListener limits;
    private final long requestBytesMax;
    private final long eventBytesMax;
    private final ArrayDeque<ClientConnection> ready = new ArrayDeque<>();
    private final ArrayDeque<ClientConnection> waitingForMemory = new ArrayDeque<>();
    private long requestBytes;
    private long nextCheckMillis;

    public DeferredRequests(
            OutboundBufferTracker unread,
            ResponseSequencer responses,
            BytesInFlight inFlight,
            OutstandingProposals proposals,
            LimitListener limits,
            PipelineOptions options) {
        this.unread = unread;
        this.responses = responses;
        this.inFlight = inFlight;
        this.proposals = proposals;
        this.limits = limits;
        this.requestBytesMax = options.bytesInFlightMax();
        this.eventBytesMax = options.unreadBytesMax() / EVENTS_SHARE;
    }

    /**
     * Defers a request if it has to wait.
     *
     * @return whether the request was deferred
     */
    public boolean deferIfNeeded(ClientConnection connection, Request request) {
        DeferredQueue deferred = connection.deferred();
        if (deferred == null && lacksLease(connection, request)) {
            deferred = new DeferredQueue();
            connection.deferred(deferred);
        } else if (deferred == null) {
            if (mayProceed(connection, request)) {
                return false;
            }
            limits.exceeded(
                    Limit.UNREAD_ANSWERS,
                    () -> connection.peer().remoteAddress()
                            + ": requests are delayed until the client reads earlier responses");
            deferred = new DeferredQueue();
            connection.deferred(deferred);
            if (!unread.mustReadFirst(connection)) {
                waitingForMemory.add(connection);
            }
        }
        add(connection, deferred, request);
        return true;
    }

    /** Queues requests for a retry, ahead of those that the connection already has waiting here. */
    public void retry(ClientConnection connection, List<Request> requests) {
        DeferredQueue deferred = Objects.requireNonNullElseGet(connection.deferred(), DeferredQueue::new);
        connection.deferred(deferred);
        for (int i = requests.size() - 1; i >= 0; i--) {
            deferred.addFirst(requests.get(i));
            account(connection, deferred, requests.get(i));
        }
        ready.add(connection);
    }

    /**
     * Resumes the waiting requests of a connection whose lease has been extended. A lease is the period in which the
     * server may respond to the session's client.
     */
    public void leaseExtended(ClientConnection connection) {
        if (connection.deferred() != null) {
            ready.add(connection);
        }
    }

    /**
     * Returns whether a request must wait for a lease renewal. A closed connection gets no responses, so it needs no
     * lease.
     */
    private static boolean lacksLease(ClientConnection connection, Request request) {
        return !connection.hasLeaseAt(request.receivedNanos()) && !connection.isClosed();
    }

    private boolean mayProceed(ClientConnection connection, Request request) {
        if (connection.unread() == null && !unread.isFull()) {
            return true;
        }
        if (connection.isClosed()) {
            return true;
        }
        return !unread.mustReadFirst(connection) && !(unread.isFull() && hasLargeResponse(connection, request));
    }

    private boolean hasLargeResponse(ClientConnection connection, Request request) {
        return responses.expectedBytes(connection, request) > OutboundBufferTracker.LARGE_BYTES;
    }

    private void add(ClientConnection connection, DeferredQueue deferred, Request request) {
        deferred.add(request);
        account(connection, deferred, request);
    }

    private void account(ClientConnection connection, DeferredQueue deferred, Request request) {
        inFlight.remove(request);
        requestBytes += DeferredQueue.cost(request);
        // Pause reading once this client's usage exceeds the unused part of the memory budget for deferred requests. A
        // single client can therefore use at most half of the budget.
        if (deferred.bytes() > requestBytesMax - requestBytes) {
            connection.queueFull(true);
        }
    }

    /**
     * Executes the deferred requests that can proceed, while proposal credits last.
     *
     * @param carryOut executes a deferred request
     */
    public void resumeReady(long nowMillis, BiConsumer<ClientConnection, Request> carryOut) {
        unread.beginCycle();
        ClientConnection next;
        while ((next = unread.nextDrained()) != null) {
            ready.add(next);
        }
        if (unread.hasTrackedClients() && nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
            checkSlowClients(nowMillis);
        }
        while (proposals.hasCredit() && (next = ready.poll()) != null) {
            resume(next, carryOut);
        }
        while (proposals.hasCredit() && !unread.isFull() && (next = waitingForMemory.poll()) != null) {
            resume(next, carryOut);
        }
    }

    private void checkSlowClients(long nowMillis) {
        unread.forEachTracked(each -> {
            if (each.deferred() != null) {
                ready.add(each);
            }
        });
        boolean pressing = !waitingForMemory.isEmpty();
        for (ClientConnection slow :
                unread.tooSlow(nowMillis, each -> readTimeoutMillis(each, pressing), eventBytesMax)) {
            limits.exceeded(
                    Limit.SLOW_CLIENT,
                    () -> slow.peer().remoteAddress() + " closed: the client is not reading its responses");
            slow.transport().close();
        }
    }

    private static int readTimeoutMillis(ClientConnection connection, boolean pressing) {
        Session<ClientConnection> session = connection.session();
        int patience = session == null ? READ_TIMEOUT_MILLIS : session.timeoutMillis();
        return pressing ? Math.min(patience, READ_TIMEOUT_WHEN_FULL_MILLIS) : patience;
    }

    private void resume(ClientConnection connection, BiConsumer<ClientConnection, Request> carryOut) {
        DeferredQueue deferred = connection.deferred();
        if (deferred == null) {
            unread.refresh(connection);
            return;
        }
        Request first;
        while ((first = deferred.first()) != null) {
            if (!proposals.hasCredit()) {
                ready.addFirst(connection);
                return;
            }
            if (lacksLease(connection, first)) {
                resumeReading(connection, deferred);
                return;
            }
            if (!mayProceed(connection, first)) {
                if (!unread.mustReadFirst(connection)) {
                    waitingForMemory.add(connection);
                }
                resumeReading(connection, deferred);
                return;
            }
            deferred.removeFirst();
            requestBytes -= DeferredQueue.cost(first);
            inFlight.add(first);
            carryOut.accept(connection, first);
        }
        connection.deferred(null);
        resumeReading(connection, deferred);
    }

    private void resumeReading(ClientConnection connection, DeferredQueue deferred) {
        if (connection.isQueueFull() && deferred.bytes() <= Math.max(0, requestBytesMax - requestBytes) / 2) {
            connection.queueFull(false);
            connection.transport().resumeReading();
        }
    }

    /**
     * Executes the deferred requests of a closed connection as if they had never waited. If the server had already
     * abandoned the connection, discards the requests instead.
     *
     * @return whether all requests were handled; false if the proposal credits ran out
     */
    public boolean finish(ClientConnection gone, BiConsumer<ClientConnection, Request> carryOut) {
        unread.closed(gone);
        DeferredQueue deferred = gone.deferred();
        if (deferred != null && gone.isAbandoned()) {
            // Discard the requests directly. Executing them needs credits, which may be unavailable for a long time
            // without a leader.
            requestBytes -= deferred.bytes();
            gone.deferred(null);
        }
        resume(gone, carryOut);
        return gone.deferred() == null;
    }

    /**
     * Returns when this component next has work, or {@link Long#MAX_VALUE} if it has none. Responses that wait only for
     * the next cycle are due immediately. The timer triggers that cycle, so that the transport can read and write in
     * between.
     */
    public long nextDeadlineMillis(long nowMillis) {
        if (!waitingForMemory.isEmpty() && unread.isFullForThisCycle()) {
            return nowMillis;
        }
        return unread.hasTrackedClients() ? nextCheckMillis : Long.MAX_VALUE;
    }
}
