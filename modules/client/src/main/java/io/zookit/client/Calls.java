package io.zookit.client;

import io.zookit.model.OpCode;
import io.zookit.wire.WireFormatException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of a session that are not done: some wait for a connection, some for their answers. Servers answer in order. */
final class Calls {
    /** After so many connections that have ended at the same request, it is that request which ends them. */
    private static final int LOSSES_MAX = 3;

    private final Deque<Call<?>> unsent = new ArrayDeque<>();
    private final Deque<Call<?>> unanswered = new ArrayDeque<>();
    private int lastXid;

    /** Keeps a request for the next connection. */
    void hold(Call<?> call) {
        unsent.add(call);
    }

    /** A request leaves: gives it its number. */
    void send(Call<?> call) {
        call.xid = nextXid();
        unanswered.addLast(call);
    }

    /** For a request that no caller waits for. */
    int nextXid() {
        lastXid = lastXid == Integer.MAX_VALUE ? 1 : lastXid + 1;
        return lastXid;
    }

    /**
     * The request that an answer is for.
     *
     * @throws WireFormatException when it is not the one whose turn it is
     */
    Call<?> take(int xid) {
        Call<?> call = unanswered.pollFirst();
        if (call == null || call.xid != xid) {
            if (call != null) {
                unanswered.addFirst(call);
            }
            throw new WireFormatException("an answer to request " + xid + " came, expected "
                    + (call == null ? "none" : Integer.toString(call.xid)));
        }
        return call;
    }

    /** All that wait for a connection, in order; nothing waits afterwards. */
    List<Call<?>> takeUnsent() {
        List<Call<?>> waiting = new ArrayList<>(unsent);
        unsent.clear();
        return waiting;
    }

    /**
     * Handles the end of the connection. Outstanding reads wait for the next one, unless a write was sent after them: requests must take effect
     * in the order sent, and that write may have been executed.
     *
     * @param patienceEnds when they give up
     * @return the requests that fail, in order
     */
    Deque<Call<?>> lose(long patienceEnds) {
        Deque<Call<?>> lost = new ArrayDeque<>();
        Call<?> first = unanswered.peekFirst();
        if (first != null) {
            first.losses++;
        }
        boolean writeFollows = false;
        while (!unanswered.isEmpty()) {
            Call<?> call = unanswered.removeLast();
            writeFollows |= call.isWrite();
            boolean repeats = call.isRepeatable() && call.losses < LOSSES_MAX;
            if (repeats && writeFollows && call.operation != OpCode.CLOSE_SESSION) {
                call.overtaken = true;
                lost.addFirst(call);
            } else if (repeats) {
                call.patienceEnds = patienceEnds;
                unsent.addFirst(call);
            } else {
                lost.addFirst(call);
            }
        }
        return lost;
    }

    /** Those whose callers have waited long enough for a connection. */
    List<Call<?>> takeImpatient(long now) {
        List<Call<?>> impatient = new ArrayList<>();
        unsent.removeIf(call -> {
            boolean over = now > call.patienceEnds;
            if (over) {
                impatient.add(call);
            }
            return over;
        });
        return impatient;
    }

    /** When the first of those that wait for a connection gives up, or {@code null}. */
    @Nullable
    Long firstPatienceEnds() {
        Call<?> first = unsent.peekFirst();
        return first == null ? null : first.patienceEnds;
    }

    /** Whether a request that is under way sets a watch of a type on a path. */
    boolean isWatching(WatchType type, String path) {
        return watching(type, path).findAny().isPresent();
    }

    /** A watcher is to hear no more: the watches that are being set for it are of no use. */
    void undo(Call.Undoing undoing) {
        watching(undoing.type(), undoing.path())
                .filter(call -> call.watching != null && call.watching.watcher().equals(undoing.watcher()))
                .forEach(call -> call.undoing = undoing);
    }

    private Stream<Call<?>> watching(WatchType type, String path) {
        return Stream.concat(unsent.stream(), unanswered.stream())
                .filter(call -> call.watching != null
                        && call.watching.kind().isOf(type)
                        && call.watching.path().equals(path));
    }

    /** Those that were sent and have no answer; nothing waits for one afterwards. */
    List<Call<?>> takeUnanswered() {
        List<Call<?>> sent = new ArrayList<>(unanswered);
        unanswered.clear();
        return sent;
    }
}
