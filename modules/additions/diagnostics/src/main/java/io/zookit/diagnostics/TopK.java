package io.zookit.diagnostics;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Keeps the k keys with the largest values seen so far. Because the value of a key can change, {@link #renew} reads the
 * current values of the retained keys.
 *
 * @param <K> the key type
 */
final class TopK<K> {
    private final int max;
    private final Map<K, Long> values = new HashMap<>();
    /** A lower bound of the tracked values, valid while the tracker is full. */
    private long least;

    /**
     * Creates an empty tracker.
     *
     * @param max the maximum number of keys to keep
     */
    TopK(int max) {
        this.max = max;
    }

    /** Offers a key with its current value. */
    void offer(K key, long value) {
        if (value <= 0 || (values.size() == max && value <= least && !values.containsKey(key))) {
            return;
        }
        Long before = values.put(key, value);
        if (before != null) {
            least = Math.min(least, value);
            return;
        }
        if (values.size() > max) {
            values.remove(smallest());
        }
        if (values.size() == max) {
            least = values.getOrDefault(smallest(), 0L);
        }
    }

    private K smallest() {
        return values.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    /** Refreshes all values and removes the keys whose value is no longer positive. */
    void renew(ToLongFunction<K> valueNow) {
        values.replaceAll((key, value) -> valueNow.applyAsLong(key));
        values.values().removeIf(value -> value <= 0);
        least = 0;
    }

    /** Returns the keys with their last observed values. */
    Map<K, Long> values() {
        return Map.copyOf(values);
    }
}
