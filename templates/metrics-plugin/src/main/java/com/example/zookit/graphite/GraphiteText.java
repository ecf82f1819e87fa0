package com.example.zookit.graphite;

import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.List;
import java.util.Map;

/**
 * Formats metrics in Graphite's plaintext protocol: {@code zookeeper.znode_count 42 1767225600}, and with labels
 * {@code zookeeper.waiting_time;quantile=0.5 3.0 1767225600}.
 *
 * @param prefix the prefix of each metric name, without the dot
 */
record GraphiteText(String prefix) {
    /** Formats all metrics; returns an empty string if there are none. */
    String of(List<Metric> metrics, long wallMillis) {
        StringBuilder text = new StringBuilder();
        for (Metric metric : metrics) {
            for (Sample sample : metric.samples()) {
                // Skip NaN, which is the value of a quantile without observations.
                if (!Double.isNaN(sample.value())) {
                    add(text, sample, wallMillis / 1000);
                }
            }
        }
        return text.toString();
    }

    private void add(StringBuilder text, Sample sample, long seconds) {
        text.append(prefix).append('.').append(sample.name());
        for (Map.Entry<String, String> label : sample.labels().entrySet()) {
            text.append(';').append(label.getKey()).append('=').append(word(label.getValue()));
        }
        text.append(' ').append(sample.value()).append(' ').append(seconds).append('\n');
    }

    /**
     * Replaces unsafe characters with underscores. A value may be any text, such as a znode path, but spaces,
     * semicolons and line breaks are delimiters in this format.
     */
    private static String word(String value) {
        String word = value.replaceAll("[^A-Za-z0-9_./:-]", "_");
        return word.isEmpty() ? "_" : word;
    }
}
