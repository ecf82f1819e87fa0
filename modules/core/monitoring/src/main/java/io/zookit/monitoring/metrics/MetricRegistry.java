package io.zookit.monitoring.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Resets and exports the metrics of a server's components. A component registers its metrics while the server is built, under the
 * names of the {@link MetricCatalog}. Afterwards, only the state thread uses the registry.
 */
public final class MetricRegistry {
    private final Map<String, Counter> counters = new HashMap<>();
    private final Map<String, Summary> summaries = new HashMap<>();
    private final List<Source> sources = new ArrayList<>();

    /** A component that derives several metrics from its state. */
    public interface Source {
        void writeTo(Measurements measurements);

        /** Clears the values that {@code srst} resets, if there are any. */
        default void reset() {}
    }

    /** Creates an empty registry. */
    public MetricRegistry() {}

    /** Returns the counter with this name, which {@link #reset} clears. */
    public Counter counter(String name) {
        return counters.computeIfAbsent(name, _ -> new Counter());
    }

    /** Returns the summary with this name, which {@link #reset} clears. Only one thread may add values to it. */
    public Summary summary(String name) {
        return summaries.computeIfAbsent(name, _ -> new Summary());
    }

    /** Like {@link #summary}, for values that are added in nanoseconds and reported in milliseconds. */
    public Summary summaryOfNanos(String name) {
        return summaries.computeIfAbsent(name, _ -> Summary.ofNanos());
    }

    /** Registers a value that is read at each export, and is not reset. */
    public void gauge(String name, LongSupplier value) {
        sources.add(measurements -> measurements.put(name, value.getAsLong()));
    }

    /** Registers a source, and returns it. */
    public <T extends Source> T register(T source) {
        sources.add(source);
        return source;
    }

    /** Resets the metrics, for {@code srst}. */
    public void reset() {
        counters.values().forEach(Counter::reset);
        summaries.values().forEach(Summary::reset);
        sources.forEach(Source::reset);
    }

    /** Returns the current values of all metrics. */
    public Measurements measure() {
        Measurements measurements = new Measurements();
        counters.forEach((name, counter) -> measurements.put(name, counter.value()));
        summaries.forEach(measurements::put);
        sources.forEach(source -> source.writeTo(measurements));
        return measurements;
    }
}
