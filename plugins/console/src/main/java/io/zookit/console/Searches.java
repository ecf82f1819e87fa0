package io.zookit.console;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Holds the latest search of each visitor, so that it can be continued. Each search holds unvisited names in memory, so
 * the least recently used ones are evicted when a limit is exceeded. Thread-safe.
 */
final class Searches {
    static final int SEARCHES_MAX = 8;

    // Both guarded by this.
    private final Map<Visitor, Search> last = new LinkedHashMap<>(16, 0.75f, true);
    private int begun;

    /** Starts a search, replacing the visitor's previous one. */
    synchronized Search begin(Visitor visitor, String start, Wanted wanted, boolean values) {
        if (visitor.isGone()) {
            throw new RefusedException(RefusedException.UNKNOWN, "log in to see the znodes");
        }
        Search search = new Search(++begun, visitor.znodes(), start, wanted, values);
        last.put(visitor, search);
        evictOldest();
        return search;
    }

    /** Never evicts the search that was used last. */
    private void evictOldest() {
        long bytes = last.values().stream().mapToLong(Search::heldBytes).sum();
        Iterator<Search> oldest = last.values().iterator();
        while (last.size() > SEARCHES_MAX || (last.size() > 1 && bytes > ResponseLimits.BUFFER_BYTES)) {
            bytes -= oldest.next().heldBytes();
            oldest.remove();
        }
    }

    /** Returns a search to continue. */
    synchronized Search goOn(Visitor visitor, int id) {
        Search search = last.get(visitor);
        if (search == null || search.id() != id) {
            throw new RefusedException(RefusedException.NOT_FOUND, "this search is over; begin it again");
        }
        evictOldest();
        return search;
    }

    /** Discards the search of a visitor that has logged out or expired. */
    synchronized void forget(Visitor visitor) {
        last.remove(visitor);
    }
}
