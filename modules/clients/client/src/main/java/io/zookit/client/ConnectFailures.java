package io.zookit.client;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the most recent distinct connection failures for error messages. The last failure alone can mislead: a host may
 * have several addresses, and the server may not listen on the one that was tried last.
 */
final class ConnectFailures {
    private static final int REASONS_MAX = 4;
    private static final long LOG_INTERVAL_MILLIS = 30_000;

    private final Deque<String> newest = new ArrayDeque<>();
    private boolean reported;
    private long nextLogMillis = Long.MIN_VALUE;

    /**
     * Records a failed attempt or a lost connection.
     *
     * @param why the reason, including the server's name
     */
    void add(String why) {
        newest.remove(why);
        newest.addFirst(why);
        if (newest.size() > REASONS_MAX) {
            newest.removeLast();
        }
    }

    /** Clears the failures after a successful connection. */
    void end() {
        newest.clear();
        reported = false;
    }

    /** Returns true only for the first call since the last successful connection. */
    boolean markReported() {
        boolean first = !reported;
        reported = true;
        return first;
    }

    /** Returns true at most once in 30 seconds. */
    boolean markLogged(long now) {
        if (now < nextLogMillis) {
            return false;
        }
        nextLogMillis = now + LOG_INTERVAL_MILLIS;
        return true;
    }

    /** Returns a human-readable summary. */
    String text(ServerList servers) {
        String text = "No server of " + servers.servers() + " responds.";
        return newest.isEmpty() ? text : text + " Last tried " + String.join("; before that ", newest);
    }
}
