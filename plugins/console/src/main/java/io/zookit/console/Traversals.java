package io.zookit.console;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Holds the latest traversal of each browser session, so that the next HTTP request can continue it. Each kind of
 * traversal uses a separate instance. A traversal holds unvisited names in memory, so the least recently used
 * traversals are evicted when a limit is exceeded. Thread-safe.
 */
final class Traversals {
    static final int TRAVERSALS_MAX = 8;

    private final String kind;
    // Both guarded by this.
    private final Map<WebSession, Running> last = new LinkedHashMap<>(16, 0.75f, true);
    private int begun;

    private record Running(int id, Traversal traversal) {}

    /** @param kind the noun for error messages, such as {@code search} */
    Traversals(String kind) {
        this.kind = kind;
    }

    /** Starts a traversal, replacing the visitor's previous one, and returns its first response with the field {@code id}. */
    Map<String, Object> begin(WebSession visitor, Traversal traversal) {
        return resume(visitor, add(visitor, traversal));
    }

    private synchronized int add(WebSession visitor, Traversal traversal) {
        if (visitor.isGone()) {
            throw RefusedException.loginRequired();
        }
        last.put(visitor, new Running(++begun, traversal));
        return begun;
    }

    /**
     * Continues a traversal and returns its next response. A traversal that fails is discarded, because it may have
     * skipped znodes.
     */
    Map<String, Object> resume(WebSession visitor, int id) {
        Running running = find(visitor, id);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", id);
        try {
            fields.putAll(running.traversal().next());
        } catch (RuntimeException failure) {
            discard(visitor, running);
            throw failure;
        }
        return fields;
    }

    /** Returns a traversal without advancing it. */
    Traversal get(WebSession visitor, int id) {
        return find(visitor, id).traversal();
    }

    private synchronized Running find(WebSession visitor, int id) {
        Running running = last.get(visitor);
        if (running == null || running.id() != id) {
            throw new RefusedException(RefusedException.NOT_FOUND, "this " + kind + " has expired; start it again");
        }
        evictOldest();
        return running;
    }

    /** Evicts the least recently used traversals, but never the most recent one. */
    private void evictOldest() {
        long bytes = heldBytes();
        Iterator<Running> oldest = last.values().iterator();
        while (last.size() > TRAVERSALS_MAX || (last.size() > 1 && bytes > ResponseLimits.BUFFER_BYTES)) {
            bytes -= oldest.next().traversal().heldBytes();
            oldest.remove();
        }
    }

    synchronized long heldBytes() {
        return last.values().stream()
                .mapToLong(running -> running.traversal().heldBytes())
                .sum();
    }

    private synchronized void discard(WebSession visitor, Running running) {
        last.remove(visitor, running);
    }

    /** Discards the traversal of a visitor that has logged out or expired. */
    synchronized void forget(WebSession visitor) {
        last.remove(visitor);
    }
}
