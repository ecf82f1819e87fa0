package io.zookit.metrics.prometheus;

import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Writes metrics in the Prometheus text format, version 0.0.4.
 *
 * <p>The writer of the Prometheus library is not used because it always appends {@code _total} to counter names. The counters of
 * ZooKeeper 3.9, which existing dashboards and alerts query, do not have that suffix.
 */
final class PrometheusText {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder();

    private final Set<String> names;

    /**
     * Creates an empty document.
     *
     * @param names the names of the samples to write; empty for all
     */
    PrometheusText(Set<String> names) {
        this.names = names;
    }

    void add(Metric metric) {
        List<Sample> samples = metric.samples().stream()
                .filter(sample -> names.isEmpty() || names.contains(sample.name()))
                .toList();
        if (samples.isEmpty() && !names.isEmpty()) {
            return;
        }
        text.append("# HELP ").append(metric.name()).append(' ');
        escape(metric.meaning(), false);
        text.append("\n# TYPE ")
                .append(metric.name())
                .append(' ')
                .append(metric.type().name().toLowerCase(Locale.ROOT))
                .append('\n');
        samples.forEach(this::add);
    }

    private void add(Sample sample) {
        text.append(sample.name());
        char before = '{';
        for (Map.Entry<String, String> label : sample.labels().entrySet()) {
            text.append(before).append(label.getKey()).append("=\"");
            escape(label.getValue(), true);
            text.append('"');
            before = ',';
        }
        text.append(before == '{' ? " " : "} ").append(number(sample.value())).append('\n');
    }

    private static String number(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        return Double.toString(value);
    }

    /** Appends an escaped value. Double quotes need escaping only within a quoted label value. */
    private void escape(String value, boolean quoted) {
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            switch (next) {
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '"' -> text.append(quoted ? "\\\"" : "\"");
                default -> text.append(next);
            }
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
