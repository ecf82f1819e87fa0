package io.zookit.monitoring.usage;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The keys with the greatest values among those that were offered. Values change: {@link #renew} looks at them again.
 *
 * @param <K> the keys
 */
final class Greatest<K> {
    private final int max;
    private final Map<K, Long> values = new HashMap<>();
    /** No value is smaller, while all places are taken. */
    private long least;

    /**
     * @param max how many keys are kept
     */
    Greatest(int max) {
        this.max = max;
    }

    /** Takes a key with its value now. */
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

    /** Looks at all values again, and forgets the keys that have none any more. */
    void renew(ToLongFunction<K> valueNow) {
        values.replaceAll((key, value) -> valueNow.applyAsLong(key));
        values.values().removeIf(value -> value <= 0);
        least = 0;
    }

    /** The keys with the values that were seen last. */
    Map<K, Long> values() {
        return Map.copyOf(values);
    }
}
