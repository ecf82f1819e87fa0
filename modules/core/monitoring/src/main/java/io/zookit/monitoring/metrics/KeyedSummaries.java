package io.zookit.monitoring.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One {@link Summary} per key. The number of keys is bounded; further keys share one overflow summary. Only one thread
 * adds values; any thread may read them.
 */
public final class KeyedSummaries {
    static final int KEYS_MAX = 100;
    static final String OTHERS = "(others)";

    private volatile Term term = new Term(0);

    /** Creates an empty set of summaries. */
    public KeyedSummaries() {}

    /** The period between two resets. Each period has its own map, so that no summary survives a reset. */
    private record Term(int resets, Map<String, Summary> byKey) {
        Term(int resets) {
            this(resets, new ConcurrentHashMap<>());
        }
    }

    /** Returns the summary for a key, creating it if necessary. Call only from the thread that adds values. */
    public Summary of(String key) {
        Term now = term;
        Summary known = now.byKey.get(key);
        if (known != null) {
            return known;
        }
        return now.byKey.computeIfAbsent(now.byKey.size() < KEYS_MAX ? key : OTHERS, _ -> new Summary(now.resets));
    }

    /** Discards all values and keys. Must not be called by two threads concurrently. */
    public void reset() {
        term = new Term(term.resets + 1);
    }

    /** Returns the total number of values over all keys. */
    public long count() {
        return term.byKey.values().stream().mapToLong(Summary::count).sum();
    }

    /** Returns a snapshot of every summary, sorted by key. */
    public Map<String, SummarySnapshot> values() {
        Map<String, SummarySnapshot> values = new TreeMap<>();
        term.byKey.forEach((key, summary) -> values.put(key, summary.values()));
        return values;
    }
}
