package io.zookit.console;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The searches that can go on: the last one of each visitor, until the visitor is gone. Of many the one that rested longest makes way, since each
 * holds names it has not looked at yet. Any thread.
 */
final class Searches {
    static final int SEARCHES_MAX = 8;

    // Both guarded by this.
    private final Map<Visitor, Search> last = new LinkedHashMap<>(16, 0.75f, true);
    private int begun;

    /** Begins a search, which ends the visitor's one before. */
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

    /** A search that goes on. */
    synchronized Search goOn(Visitor visitor, int id) {
        Search search = last.get(visitor);
        if (search == null || search.id() != id) {
            throw new RefusedException(RefusedException.NOT_FOUND, "this search is over; begin it again");
        }
        evictOldest();
        return search;
    }

    /** The visitor is gone. */
    synchronized void forget(Visitor visitor) {
        last.remove(visitor);
    }
}
