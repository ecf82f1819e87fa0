package io.zookit.metrics.prometheus;

import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The naming convention of exported metrics. ZooKeeper 3.10 uses a different Prometheus library than 3.9. That library
 * appends {@code _total} to every counter name and renames some JVM metrics.
 */
enum Naming {
    /** The names of ZooKeeper 3.9, which existing dashboards and alerts query. */
    OF_3_9("3.9"),
    /** The names of ZooKeeper 3.10. */
    OF_3_10("3.10"),
    /** Both names, where they differ. */
    BOTH("both");

    private static final String TOTAL = "_total";
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("jvm_info", "jvm_runtime_info"),
            Map.entry("jvm_classes_loaded", "jvm_classes_currently_loaded"),
            Map.entry("jvm_memory_bytes_used", "jvm_memory_used_bytes"),
            Map.entry("jvm_memory_bytes_committed", "jvm_memory_committed_bytes"),
            Map.entry("jvm_memory_bytes_max", "jvm_memory_max_bytes"),
            Map.entry("jvm_memory_bytes_init", "jvm_memory_init_bytes"),
            Map.entry("jvm_memory_pool_bytes_used", "jvm_memory_pool_used_bytes"),
            Map.entry("jvm_memory_pool_bytes_committed", "jvm_memory_pool_committed_bytes"),
            Map.entry("jvm_memory_pool_bytes_max", "jvm_memory_pool_max_bytes"),
            Map.entry("jvm_memory_pool_bytes_init", "jvm_memory_pool_init_bytes"));

    private final String word;

    Naming(String word) {
        this.word = word;
    }

    /** Returns the convention for a setting value, or empty if the value is invalid. */
    static Optional<Naming> of(String word) {
        return Stream.of(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    /** Returns the name in ZooKeeper 3.9 of a JVM metric of 3.10. */
    static String nameIn39(String name) {
        return RENAMED.keySet().stream()
                .filter(former -> name.equals(RENAMED.get(former)))
                .findAny()
                .orElse(name);
    }

    /** Returns a metric under each name that this convention exports. */
    List<Metric> named(Metric metric) {
        Metric later = renamed(metric);
        return switch (this) {
            case OF_3_9 -> List.of(metric);
            case OF_3_10 -> List.of(later);
            case BOTH -> later.name().equals(metric.name()) ? List.of(metric) : List.of(metric, later);
        };
    }

    private static Metric renamed(Metric metric) {
        boolean counter = metric.type() == Metric.Type.COUNTER && !metric.name().endsWith(TOTAL);
        String name = counter ? metric.name() + TOTAL : RENAMED.getOrDefault(metric.name(), metric.name());
        if (name.equals(metric.name())) {
            return metric;
        }
        List<Sample> samples = metric.samples().stream()
                .map(sample -> new Sample(name, sample.labels(), sample.value()))
                .toList();
        return new Metric(name, metric.type(), metric.meaning(), samples);
    }
}
