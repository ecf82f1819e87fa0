package io.zookit.monitoring.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of all metrics, read from {@code metrics.txt}, one per line. Apache ZooKeeper's metrics come first,
 * in the order of its {@code mntr} output, followed by Zookit's own.
 */
public final class MetricCatalog {
    private static final String FILE = "metrics.txt";
    private static final String PLUGIN_PREFIX = "plugin_";
    private static final double MEDIAN = 0.5;
    private static final Pattern UNSAFE_CHARACTER = Pattern.compile("[^A-Za-z0-9_.-]");

    private volatile @Nullable List<MetricDefinition> cachedEntries;

    /** Creates the catalog. The file is read on first use, so that it does not delay startup. */
    public MetricCatalog() {}

    /** Returns all entries in file order. Thread-safe. */
    List<MetricDefinition> entries() {
        List<MetricDefinition> known = cachedEntries;
        if (known == null) {
            known = readFile();
            cachedEntries = known;
        }
        return known;
    }

    private static List<MetricDefinition> readFile() {
        try (InputStream file = MetricCatalog.class.getResourceAsStream(FILE)) {
            if (file == null) {
                throw new IllegalStateException(FILE + " is missing beside " + MetricCatalog.class);
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(MetricDefinition::parse)
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(FILE + " cannot be read", unreadable);
        }
    }

    /**
     * Adds externally measured values. Several values of one metric are summed, unless the catalog specifies the
     * minimum.
     *
     * @param numbers the values by metric name; names that are not in the catalog are ignored
     */
    public void takeIn(Measurements measurements, Map<String, List<Double>> numbers) {
        // Without values, the file need not be read.
        for (MetricDefinition entry : numbers.isEmpty() ? List.<MetricDefinition>of() : entries()) {
            List<Double> known = numbers.getOrDefault(entry.name(), List.of());
            if (!known.isEmpty()) {
                double number = known.stream()
                        .reduce(entry.least() ? Math::min : Double::sum)
                        .orElseThrow();
                measurements.put(entry.name(), integralIfPossible(number));
            }
        }
    }

    /** Returns the values of {@code mntr} for the metrics that plugins define, which are not in the catalog. */
    public static Map<String, Number> pluginLines(Map<String, List<Double>> numbers) {
        Map<String, Number> lines = new LinkedHashMap<>();
        numbers.forEach((name, values) -> {
            if (name.startsWith(PLUGIN_PREFIX)) {
                lines.put(escape(name), integralIfPossible(values.get(0)));
            }
        });
        return lines;
    }

    private static Number integralIfPossible(double number) {
        return number == Math.rint(number) ? (Number) (long) number : (Number) number;
    }

    /**
     * Returns the values of {@code mntr} by name, without the {@code zk_} prefix. A summary yields five values, or nine
     * with percentiles.
     */
    public Map<String, Number> lines(Measurements measurements) {
        Map<String, Number> lines = new LinkedHashMap<>();
        for (MetricDefinition entry : entries()) {
            if (entry.optional() && !measurements.has(entry.name())) {
                continue;
            }
            switch (entry.type()) {
                case GAUGE, COUNTER -> addNumber(lines, entry, measurements);
                case SUMMARY -> addSummary(lines, entry, measurements);
            }
        }
        return lines;
    }

    private static void addNumber(Map<String, Number> lines, MetricDefinition entry, Measurements measurements) {
        if (entry.keyed()) {
            measurements
                    .numbersByKey(entry.name())
                    .forEach((key, value) -> lines.merge(
                            escape(key) + "_" + entry.name(),
                            value,
                            (one, other) -> one.longValue() + other.longValue()));
        } else {
            lines.put(entry.name(), measurements.number(entry.name()));
        }
    }

    private static void addSummary(Map<String, Number> lines, MetricDefinition entry, Measurements measurements) {
        if (!entry.keyed() && measurements.values(entry.name()).isEmpty()) {
            addSummary(lines, entry, entry.name(), new Summary().values());
        }
        Map<String, SummarySnapshot> byName = new LinkedHashMap<>();
        measurements
                .values(entry.name())
                .forEach((key, values) -> byName.merge(
                        key.isEmpty() ? entry.name() : escape(key) + "_" + entry.name(),
                        values,
                        SummarySnapshot::plus));
        byName.forEach((name, values) -> addSummary(lines, entry, name, values));
    }

    /**
     * Makes a key safe for use in a metric name. Parsers expect a name to be a single word, and some reject the whole
     * output otherwise. Keys that map to the same word, as non-Latin keys can, are reported together.
     */
    private static String escape(String key) {
        return UNSAFE_CHARACTER.matcher(key).replaceAll("_");
    }

    private static void addSummary(
            Map<String, Number> lines, MetricDefinition entry, String name, SummarySnapshot values) {
        lines.put("avg_" + name, values.average());
        lines.put("min_" + name, values.least());
        lines.put("max_" + name, values.greatest());
        lines.put("cnt_" + name, values.count());
        lines.put("sum_" + name, (long) values.total());
        if (entry.percentiles()) {
            lines.put("p50_" + name, values.wholeQuantile(MEDIAN));
            lines.put("p95_" + name, values.wholeQuantile(0.95));
            lines.put("p99_" + name, values.wholeQuantile(0.99));
            lines.put("p999_" + name, values.wholeQuantile(0.999));
        }
    }
}
