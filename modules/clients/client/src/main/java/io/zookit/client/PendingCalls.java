package io.zookit.client;

import io.zookit.model.OpCode;
import io.zookit.wire.WireFormatException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pending requests of a session: those waiting for a connection, and those waiting for a response. Servers respond
 * in request order.
 */
final class PendingCalls {
    /**
     * If one request was the oldest outstanding request during this many connection losses, that request is assumed to
     * cause the losses.
     */
    private static final int LOSSES_MAX = 3;

    private final Deque<Call<?>> unsent = new ArrayDeque<>();
    private final Deque<Call<?>> outstanding = new ArrayDeque<>();
    private int lastXid;

    /** Queues a request until it can be sent. */
    void hold(Call<?> call) {
        unsent.add(call);
    }

    /** Assigns an xid to a request and records it as outstanding. */
    void send(Call<?> call) {
        call.xid = nextXid();
        outstanding.addLast(call);
    }

    /** Allocates an xid. Also used for internal requests that have no caller. */
    int nextXid() {
        lastXid = lastXid == Integer.MAX_VALUE ? 1 : lastXid + 1;
        return lastXid;
    }

    /**
     * Removes and returns the request that a response belongs to.
     *
     * @throws WireFormatException if the xid is not that of the oldest outstanding request
     */
    Call<?> take(int xid) {
        Call<?> call = outstanding.pollFirst();
        if (call == null || call.xid != xid) {
            if (call != null) {
                outstanding.addFirst(call);
            }
            throw new WireFormatException("received the response to request " + xid + ", expected "
                    + (call == null ? "none" : Integer.toString(call.xid)));
        }
        return call;
    }

    /** Removes and returns all unsent requests, in order. */
    List<Call<?>> takeUnsent() {
        List<Call<?>> waiting = new ArrayList<>(unsent);
        unsent.clear();
        return waiting;
    }

    /**
     * Handles a connection loss. Outstanding reads wait for the next connection, unless a write was sent after those
     * reads: requests must take effect in the order sent, and that write may have been executed.
     *
     * @param connectionDeadline the deadline for getting the next connection
     * @return the requests that fail, in order
     */
    Deque<Call<?>> lose(long connectionDeadline) {
        Deque<Call<?>> lost = new ArrayDeque<>();
        Call<?> first = outstanding.peekFirst();
        if (first != null) {
            first.losses++;
        }
        // Go from the newest request to the oldest, so that each read knows whether a write follows it.
        boolean writeFollows = false;
        while (!outstanding.isEmpty()) {
            Call<?> call = outstanding.removeLast();
            writeFollows |= call.isWrite();
            boolean mayRetry = call.isRepeatable() && call.losses < LOSSES_MAX;
            if (mayRetry && writeFollows && call.operation != OpCode.CLOSE_SESSION) {
                call.overtaken = true;
                lost.addFirst(call);
            } else if (mayRetry) {
                call.connectionDeadline = connectionDeadline;
                unsent.addFirst(call);
            } else {
                lost.addFirst(call);
            }
        }
        return lost;
    }

    /** Removes and returns the requests that have timed out waiting for a connection. */
    List<Call<?>> takeTimedOut(long now) {
        List<Call<?>> timedOut = new ArrayList<>();
        unsent.removeIf(call -> {
            boolean expired = now > call.connectionDeadline;
            if (expired) {
                timedOut.add(call);
            }
            return expired;
        });
        return timedOut;
    }

    /** Returns the deadline of the oldest unsent request, or {@code null} if there is none. */
    @Nullable
    Long firstDeadline() {
        Call<?> first = unsent.peekFirst();
        return first == null ? null : first.connectionDeadline;
    }

    /** Returns whether a pending request sets a watch of the given type on the path. */
    boolean isWatching(WatchType type, String path) {
        return watching(type, path).findAny().isPresent();
    }

    /**
     * Marks the pending requests that would register the removed watcher, so that their responses do not register that
     * watcher.
     */
    void undo(Call.WatcherRemoval watcherRemoval) {
        watching(watcherRemoval.type(), watcherRemoval.path())
                .filter(call -> call.watching != null && call.watching.watcher().equals(watcherRemoval.watcher()))
                .forEach(call -> call.watcherRemoval = watcherRemoval);
    }

    private Stream<Call<?>> watching(WatchType type, String path) {
        return Stream.concat(unsent.stream(), outstanding.stream())
                .filter(call -> call.watching != null
                        && call.watching.kind().isOf(type)
                        && call.watching.path().equals(path));
    }

    /** Removes and returns all requests that were sent and have no response. */
    List<Call<?>> takeOutstanding() {
        List<Call<?>> sent = new ArrayList<>(outstanding);
        outstanding.clear();
        return sent;
    }
}
