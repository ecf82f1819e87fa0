package io.zookit.console;

import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last hour of the metrics that the console shows as charts. Thread-safe. */
final class ChartSamples {
    static final int INTERVAL_MILLIS = 5_000;
    static final int SAMPLES_MAX = 3_600_000 / INTERVAL_MILLIS;

    private static final String HEAP = "heap_used";
    private static final double MILLIS_PER_SECOND = 1_000;
    private static final double ROUNDING = 1_000;

    private enum Kind {
        /** The current value. */
        GAUGE,
        /** The increase of a counter per second. */
        RATE,
        /** The mean of the observations that a summary received since the previous sample. */
        MEAN
    }

    private record Series(String metric, Kind kind) {}

    private static final List<Series> SERIES = List.of(
            new Series("packets_received", Kind.RATE),
            new Series("updatelatency", Kind.MEAN),
            new Series("readlatency", Kind.MEAN),
            new Series("fsynctime", Kind.MEAN),
            new Series("outstanding_requests", Kind.GAUGE),
            new Series("num_alive_connections", Kind.GAUGE),
            new Series("znode_count", Kind.GAUGE),
            new Series("approximate_data_size", Kind.GAUGE),
            new Series("watch_count", Kind.GAUGE),
            new Series("ephemerals_count", Kind.GAUGE),
            new Series("bytes_received_count", Kind.RATE),
            new Series(HEAP, Kind.GAUGE),
            new Series("open_file_descriptor_count", Kind.GAUGE));

    /** The values in the order of {@link #SERIES}, with NaN where there is none. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Row(long wallMillis, double[] values) {}

    private final ServerClock clock;
    // All guarded by this.
    private final Deque<Row> rows = new ArrayDeque<>();
    private Map<String, Double> previous = Map.of();
    private long previousMillis;

    ChartSamples(ServerClock clock) {
        this.clock = clock;
    }

    /**
     * Adds a sample. The metric list is empty if the server is starting or does not respond; the charts then show a
     * gap.
     */
    synchronized void add(List<Metric> metrics, long heapBytes) {
        Map<String, Double> current = new HashMap<>(Map.of(HEAP, (double) heapBytes));
        for (Metric metric : metrics) {
            for (Sample sample : metric.samples()) {
                if (sample.labels().isEmpty()) {
                    current.put(sample.name(), sample.value());
                }
            }
        }
        long nowMillis = clock.monotonicMillis();
        double seconds = (nowMillis - previousMillis) / MILLIS_PER_SECOND;
        if (rows.size() == SAMPLES_MAX) {
            rows.removeFirst();
        }
        rows.add(new Row(
                clock.wallMillis(),
                SERIES.stream()
                        .mapToDouble(series -> value(series, current, seconds))
                        .toArray()));
        previous = current;
        previousMillis = nowMillis;
    }

    private double value(Series series, Map<String, Double> current, double seconds) {
        String name = series.metric();
        return switch (series.kind()) {
            case GAUGE -> current.getOrDefault(name, Double.NaN);
            case RATE -> increase(name, current) / seconds;
            case MEAN -> increase(name + "_sum", current) / increase(name + "_count", current);
        };
    }

    /** Returns the increase of a counter since the previous sample, or NaN if the counter has been reset. */
    private double increase(String name, Map<String, Double> current) {
        double increase = current.getOrDefault(name, Double.NaN) - previous.getOrDefault(name, Double.NaN);
        return increase < 0 ? Double.NaN : increase;
    }

    /** Returns the samples that were taken after a wall-clock time, oldest first, with {@code null} for a missing value. */
    synchronized Map<String, @Nullable Object> since(long wallMillis) {
        List<Row> selected =
                rows.stream().filter(row -> row.wallMillis() > wallMillis).toList();
        Map<String, List<@Nullable Double>> series = new LinkedHashMap<>();
        for (int i = 0; i < SERIES.size(); i++) {
            List<@Nullable Double> values = new ArrayList<>();
            for (Row row : selected) {
                double value = row.values()[i];
                values.add(Double.isFinite(value) ? Double.valueOf(Math.rint(value * ROUNDING) / ROUNDING) : null);
            }
            series.put(SERIES.get(i).metric(), values);
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("now", clock.wallMillis());
        fields.put("interval", INTERVAL_MILLIS);
        fields.put("times", selected.stream().map(Row::wallMillis).toList());
        fields.put("series", series);
        return fields;
    }
}
