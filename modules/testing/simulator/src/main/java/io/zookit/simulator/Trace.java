package io.zookit.simulator;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The event trace of a run. Keeps a hash of all events, and formats them as text if there is a listener. */
final class Trace {
    private static final long GOLDEN = 0x9e37_79b9_7f4a_7c15L;

    private final @Nullable Consumer<String> listener;
    private final Map<String, Long> counts = new HashMap<>();
    private long hash;

    Trace(@Nullable Consumer<String> listener) {
        this.listener = listener;
    }

    /** Records an event of a server or client. The event name determines the meaning of the two numbers. */
    void add(long timeMicros, long who, String event, long one, long two) {
        counts.merge(event, 1L, Long::sum);
        mix(timeMicros);
        mix(who);
        mix(event.hashCode());
        mix(one);
        mix(two);
        if (listener != null) {
            listener.accept(String.format(
                    "%10d µs  %2d  %-24s %s %s", timeMicros, who, event, Long.toHexString(one), Long.toHexString(two)));
        }
    }

    private void mix(long value) {
        hash = (hash ^ value) * GOLDEN;
        hash ^= hash >>> 32;
    }

    void log(String message) {
        if (listener != null) {
            listener.accept("                   " + message);
        }
    }

    /** Returns the number of events of each kind. */
    Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    long hash() {
        return hash;
    }
}
