package io.zookit.pipeline.connection;

import io.zookit.operation.Request;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Orders the connections that may have a request to start, by start-time fair queuing. Each connection has a
 * <em>virtual time</em>, which advances by the time that its requests take, and the connection with the lowest one is
 * served next. A connection that was idle continues at the virtual time of the connection that was served last. It
 * therefore precedes all busy connections, but cannot save up time.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RunQueue {

    /**
     * The longest that one turn can delay the next turn of its connection. A turn may have taken long through no fault
     * of the client, for example because of a garbage collection.
     */
    private static final long DELAY_NANOS_MAX = 1_000_000_000;

    private final PriorityQueue<ClientConnection> runnable = new PriorityQueue<>(RunQueue::compare);
    private long virtualNanos;
    private long arrivals;

    /** Creates an empty queue. */
    public RunQueue() {}

    private static int compare(ClientConnection one, ClientConnection other) {
        int byTime = Long.compare(one.queue().virtualNanos, other.queue().virtualNanos);
        return byTime != 0 ? byTime : Long.compare(one.queue().arrival, other.queue().arrival);
    }

    /** Adds a connection whose oldest request may have become able to start. Does nothing if it has no request. */
    public void wake(ClientConnection connection) {
        RequestQueue queue = connection.queue();
        if (!queue.runnable && !queue.isEmpty()) {
            queue.runnable = true;
            queue.virtualNanos = Math.max(queue.virtualNanos, virtualNanos);
            queue.arrival = arrivals++;
            runnable.add(connection);
        }
    }

    /** Queues requests for a retry, ahead of the connection's other requests. */
    public void retry(ClientConnection connection, List<Request> requests) {
        for (int i = requests.size() - 1; i >= 0; i--) {
            connection.queue().addFirst(requests.get(i));
        }
        wake(connection);
    }

    /** Returns whether no connection is runnable. */
    public boolean isEmpty() {
        return runnable.isEmpty();
    }

    /** Removes and returns the connection whose turn is next, or {@code null}. {@link #endTurn} must follow. */
    public @Nullable ClientConnection beginTurn() {
        ClientConnection next = runnable.poll();
        if (next != null) {
            virtualNanos = next.queue().virtualNanos;
        }
        return next;
    }

    /** Charges a connection for its turn. It has no further turn until {@link #wake} is called. */
    public void endTurn(ClientConnection connection, long elapsedNanos) {
        RequestQueue queue = connection.queue();
        queue.virtualNanos += Math.min(elapsedNanos, DELAY_NANOS_MAX / (runnable.size() + 1));
        queue.runnable = false;
    }
}
