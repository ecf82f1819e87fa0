package io.zookit.tck;

import java.util.ArrayDeque;
import java.util.Deque;

/** The last calls of a test, for its failure message. Thread-safe. */
final class RecentCalls {
    private static final int CALLS_MAX = 8;

    private final Deque<String> calls = new ArrayDeque<>();

    /** Records a call before it is made. */
    synchronized void add(String call) {
        if (calls.size() == CALLS_MAX) {
            calls.removeFirst();
        }
        calls.addLast(call);
    }

    /** Returns a failure whose message has the situation, the cause and the calls, because a build's summary omits causes. */
    synchronized AssertionError failure(String situation, Throwable cause) {
        return new AssertionError(situation + ": " + reason(cause) + describe("The last calls"), cause);
    }

    /** Returns a heading and the calls, each on a new line, or an empty string if there are none. */
    synchronized String describe(String heading) {
        return calls.isEmpty() ? "" : "\n" + heading + ", oldest first:\n  " + String.join("\n  ", calls);
    }

    static String reason(Throwable cause) {
        return (cause instanceof AssertionError && cause.getMessage() != null) ? cause.getMessage() : cause.toString();
    }
}
