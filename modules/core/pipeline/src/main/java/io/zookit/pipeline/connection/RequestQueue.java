package io.zookit.pipeline.connection;

import io.zookit.operation.Request;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.wire.ConnectRequest;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection that have been received but not started, in order.
 *
 * <p>A connect request or the result of an authentication step is always the last entry, because no later request is
 * added until that entry has been handled. Only pings can overtake a slow login.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestQueue {

    private static final int INITIAL_CAPACITY_MAX = 1_024;

    /** The result of an authentication step, and the packet that carried the credentials. */
    public record Authentication(int xid, boolean saslRequest, AuthVerdict verdict, long receivedNanos) {}

    /** Exists only while there are requests, because most connections are idle. */
    private @Nullable ArrayDeque<Request> requests;

    private @Nullable ConnectRequest connect;
    private @Nullable Authentication authentication;
    private int leaderRequests;

    /** The number of requests since the deque was created. The next one gets that capacity, and need not grow. */
    private int burst;

    private boolean firstIsExpensive;
    private long responseBytes;
    private int largestWriteBytes;

    // The fields of RunQueue.
    boolean runnable;
    long virtualNanos;
    long arrival;

    RequestQueue() {}

    /** Adds a request at the end. */
    public void add(Request request) {
        requests().add(request);
        burst = Math.min(burst + 1, INITIAL_CAPACITY_MAX);
        leaderRequests += request.needsLeader() ? 1 : 0;
    }

    void addFirst(Request request) {
        requests().addFirst(request);
        leaderRequests += request.needsLeader() ? 1 : 0;
        firstIsExpensive = false;
    }

    private ArrayDeque<Request> requests() {
        if (requests == null) {
            requests = new ArrayDeque<>(burst);
            burst = 0;
        }
        return requests;
    }

    /** Returns the oldest request, or {@code null} if there is none. */
    public @Nullable Request first() {
        return requests == null ? null : requests.peek();
    }

    /** Returns the newest request, or {@code null} if there is none. */
    public @Nullable Request last() {
        return requests == null ? null : requests.peekLast();
    }

    /** Removes the oldest request. */
    public void removeFirst() {
        leaderRequests -= requests().remove().needsLeader() ? 1 : 0;
        if (requests().isEmpty()) {
            requests = null;
        }
        firstIsExpensive = false;
        responseBytes = 0;
    }

    /** Returns the number of requests. */
    public int size() {
        return requests == null ? 0 : requests.size();
    }

    /** Returns whether there is no entry of any kind. */
    public boolean isEmpty() {
        return requests == null && connect == null && authentication == null;
    }

    /** Returns whether the queue holds a write or a sync. */
    public boolean hasLeaderRequests() {
        return leaderRequests > 0;
    }

    /** Removes and returns the connect request, or returns {@code null} if none is queued. */
    public @Nullable ConnectRequest takeConnect() {
        ConnectRequest request = connect;
        connect = null;
        return request;
    }

    public void add(ConnectRequest request) {
        connect = request;
    }

    /** Returns the result of an authentication step, or {@code null} if none is queued. */
    public @Nullable Authentication authentication() {
        return authentication;
    }

    /** Removes and returns the result of an authentication step, which must be queued. */
    public Authentication takeAuthentication() {
        Authentication result = Objects.requireNonNull(authentication, "authentication");
        authentication = null;
        return result;
    }

    public void add(Authentication result) {
        authentication = result;
    }

    /** Returns the expected size of the response to the oldest request, or 0 if it has not been estimated. */
    public long responseBytes() {
        return responseBytes;
    }

    public void responseBytes(long expected) {
        responseBytes = expected;
    }

    /** Returns whether the oldest request has been found to take much time. */
    public boolean isFirstExpensive() {
        return firstIsExpensive;
    }

    public void markFirstExpensive() {
        firstIsExpensive = true;
    }

    /** Returns the length of the largest write that was started since the connection last had no pending request. */
    public int largestWriteBytes() {
        return largestWriteBytes;
    }

    public void largestWriteBytes(int length) {
        largestWriteBytes = length;
    }
}
