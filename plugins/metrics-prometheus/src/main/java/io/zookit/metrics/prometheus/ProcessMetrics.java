package io.zookit.metrics.prometheus;

import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmNativeMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the JVM and process metrics from the Prometheus library, under the names that ZooKeeper 3.9 uses. Thread-safe. */
final class ProcessMetrics {
    /** The first scrape initializes this class, so the library does not delay the startup. */
    private static final PrometheusRegistry REGISTRY = newRegistry();

    private static final AllocatedBytes ALLOCATED = AllocatedBytes.listen();

    private ProcessMetrics() {}

    /**
     * Registers the collectors without a configuration, which they do not use. The library's configuration class must stay uninitialized: it
     * fails for good if PROMETHEUS_CONFIG names no readable file, or if a variable IO_PROMETHEUS* or a property io.prometheus* is unknown to
     * it. Those may be meant for another program. Its collector of allocations needs that class, so {@link AllocatedBytes} replaces it.
     */
    private static PrometheusRegistry newRegistry() {
        PrometheusRegistry registry = new PrometheusRegistry();
        JvmBufferPoolMetrics.builder(null).register(registry);
        JvmClassLoadingMetrics.builder(null).register(registry);
        JvmCompilationMetrics.builder(null).register(registry);
        JvmGarbageCollectorMetrics.builder(null).register(registry);
        JvmMemoryMetrics.builder(null).register(registry);
        JvmNativeMemoryMetrics.builder(null).register(registry);
        JvmRuntimeInfoMetric.builder(null).register(registry);
        JvmThreadsMetrics.builder(null).register(registry);
        io.prometheus.metrics.instrumentation.jvm.ProcessMetrics.builder(null).register(registry);
        return registry;
    }

    static List<Metric> read() {
        return Stream.concat(REGISTRY.scrape().stream().map(ProcessMetrics::convert), Stream.of(ALLOCATED.metric()))
                .toList();
    }

    private static Metric convert(MetricSnapshot metric) {
        boolean counter = metric instanceof CounterSnapshot;
        String suffix = counter ? "_total" : metric instanceof InfoSnapshot ? "_info" : "";
        String name = Naming.nameIn39(metric.getMetadata().getPrometheusName() + suffix);
        List<Sample> samples = new ArrayList<>();
        for (DataPointSnapshot point : metric.getDataPoints()) {
            Map<String, String> labels = new LinkedHashMap<>();
            point.getLabels().forEach(label -> labels.put(label.getName(), label.getValue()));
            if (point instanceof SummaryDataPointSnapshot summary) {
                samples.add(new Sample(name + "_count", labels, (double) summary.getCount()));
                samples.add(new Sample(name + "_sum", labels, summary.getSum()));
            } else if (point instanceof CounterDataPointSnapshot total) {
                samples.add(new Sample(name, labels, total.getValue()));
            } else {
                // The value of an info metric is always 1.
                samples.add(
                        new Sample(name, labels, point instanceof GaugeDataPointSnapshot gauge ? gauge.getValue() : 1));
            }
        }
        Metric.Type type = counter
                ? Metric.Type.COUNTER
                : metric instanceof SummarySnapshot ? Metric.Type.SUMMARY : Metric.Type.GAUGE;
        return new Metric(name, type, String.valueOf(metric.getMetadata().getHelp()), samples);
    }
}
