package io.zookit.monitoring.metrics;

import java.util.HashMap;
import java.util.Map;

/**
 * A snapshot of measurements, keyed by the metric names of the {@link MetricCatalog}. Not thread-safe; one thread fills it
 * and then hands it to another.
 */
public final class Measurements {
    private final Map<String, Number> numbers = new HashMap<>();
    private final Map<String, Map<String, SummarySnapshot>> values = new HashMap<>();
    private final Map<String, Map<String, Long>> keyedNumbers = new HashMap<>();

    /** Creates an empty snapshot. */
    public Measurements() {}

    /** Sets the value of a gauge or counter. */
    public void put(String name, Number number) {
        numbers.put(name, number);
    }

    /** Sets the values of a gauge or counter that has one value per key. */
    public void putByKey(String name, Map<String, Long> byKey) {
        keyedNumbers.put(name, byKey);
    }

    /** Returns the values of a keyed gauge or counter. */
    Map<String, Long> numbersByKey(String name) {
        return keyedNumbers.getOrDefault(name, Map.of());
    }

    /** Stores the current values of a summary. */
    public void put(String name, Summary summary) {
        put(name, Map.of("", summary.values()));
    }

    /** Stores one summary per key. A metric without keys uses the empty key. */
    public void put(String name, Map<String, SummarySnapshot> byKey) {
        values.put(name, byKey);
    }

    /** Returns the value of a gauge or counter, or 0 if it was not measured. */
    public Number number(String name) {
        return numbers.getOrDefault(name, 0L);
    }

    /** Returns the values of a summary by key. */
    Map<String, SummarySnapshot> values(String name) {
        return values.getOrDefault(name, Map.of());
    }

    boolean has(String name) {
        return numbers.containsKey(name) || values.containsKey(name);
    }
}
