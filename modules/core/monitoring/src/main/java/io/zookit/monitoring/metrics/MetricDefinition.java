package io.zookit.monitoring.metrics;

import io.zookit.spi.metrics.Metric;
import java.util.List;
import java.util.Set;

/**
 * The definition of a metric.
 *
 * @param name the name, spelled as in ZooKeeper
 * @param percentiles for a summary, whether the higher quantiles are also reported
 * @param keyed whether the metric has separate values per key
 * @param optional whether the metric is omitted when it is not measured, such as a leader metric on a follower
 * @param least whether several values are combined by taking the minimum instead of the sum
 * @param meaning a one-sentence description
 */
record MetricDefinition(
        String name,
        Metric.Type type,
        boolean percentiles,
        boolean keyed,
        boolean optional,
        boolean least,
        String meaning) {
    /**
     * Parses a catalog line, such as {@code summary,percentiles,keyed ack_latency Description.}
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    static MetricDefinition parse(String line) {
        String[] parts = line.split(" ", 3);
        if (parts.length != 3) {
            throw new IllegalArgumentException("invalid line in the metric catalog: " + line);
        }
        List<String> words = List.of(parts[0].split(",", -1));
        List<String> flags = words.subList(1, words.size());
        for (String flag : flags) {
            if (!Set.of("percentiles", "keyed", "optional", "least").contains(flag)) {
                throw new IllegalArgumentException("unknown word " + flag + ": " + line);
            }
        }
        Metric.Type type = switch (words.getFirst()) {
            case "gauge" -> Metric.Type.GAUGE;
            case "counter" -> Metric.Type.COUNTER;
            case "summary" -> Metric.Type.SUMMARY;
            default -> throw new IllegalArgumentException("unknown type " + words.getFirst() + ": " + line);
        };
        return new MetricDefinition(
                parts[1],
                type,
                flags.contains("percentiles"),
                flags.contains("keyed"),
                flags.contains("optional"),
                flags.contains("least"),
                parts[2]);
    }
}
