package io.zookit.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.operation.Limit;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MetricCatalogTest {
    private final MetricCatalog catalogue = new MetricCatalog();
    private final Samples samples = new Samples(catalogue);
    private final Measurements measurements = new Measurements();

    private Map<String, Metric> scrape() {
        return samples.of(measurements, 0).stream().collect(Collectors.toMap(Metric::name, Function.identity()));
    }

    private static List<String> texts(Metric metric) {
        return metric.samples().stream()
                .map(sample -> sample.name() + sample.labels() + " " + sample.value())
                .toList();
    }

    @Test
    void eachLineIsReadAndHasANameOfItsOwn() {
        Set<String> names = new HashSet<>();
        for (MetricDefinition entry : catalogue.entries()) {
            assertTrue(entry.name().matches("[a-z][a-z_]*"), entry.name());
            assertTrue(names.add(entry.name()), entry.name());
            assertTrue(entry.meaning().endsWith("."), entry.meaning());
        }
        for (Limit limit : Limit.values()) {
            assertTrue(names.contains(limit.counter()), limit.counter());
        }
    }

    @Test
    void malformedLineIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> MetricDefinition.parse("gauge"));
        assertThrows(IllegalArgumentException.class, () -> MetricDefinition.parse("meter x What."));
        assertThrows(IllegalArgumentException.class, () -> MetricDefinition.parse("gauge,round x What."));
    }

    @Test
    void unmeasuredMetricsAreZeroOrOmitted() {
        measurements.put("observer_sync_time", new KeyedSummaries().values());
        Map<String, Number> lines = catalogue.lines(measurements);
        assertEquals(0L, lines.get("cnt_observer_sync_time"), "looked at, and there was nothing yet");
        assertEquals(0L, lines.get("response_packet_cache_hits"));
        assertEquals(0L, lines.get("cnt_jvm_pause_time_ms"));
        assertEquals(0L, lines.get("p999_jvm_pause_time_ms"));
        assertEquals(null, lines.get("learners"));
        assertEquals(null, scrape().get("learners"));
        assertEquals(List.of(), scrape().get("ack_latency").samples());
        assertEquals(
                List.of("fsynctime{quantile=0.5} NaN", "fsynctime_count{} 0.0", "fsynctime_sum{} 0.0"),
                texts(scrape().get("fsynctime")));
    }

    @Test
    void aSummaryHasTheStandardLinesAndQuantiles() {
        Summary latency = Summary.ofNanos();
        List.of(1_500_000L, 3_000_000L).forEach(latency::add);
        measurements.put("readlatency", latency);
        Map<String, Number> lines = catalogue.lines(measurements);
        lines.keySet().removeIf(name -> !name.endsWith("_readlatency"));
        assertEquals(
                "{avg_readlatency=2.25, min_readlatency=1, max_readlatency=3, cnt_readlatency=2, sum_readlatency=4,"
                        + " p50_readlatency=1, p95_readlatency=3, p99_readlatency=3, p999_readlatency=3}",
                lines.toString());
        assertEquals(
                List.of("0.5", "0.9", "0.99"),
                scrape().get("readlatency").samples().stream()
                        .map(Sample::labels)
                        .filter(labels -> !labels.isEmpty())
                        .map(labels -> labels.get("quantile"))
                        .toList());
    }

    @Test
    void keyAppearsInTheLineNameAndAsALabel() {
        NamespaceCounters reads = new NamespaceCounters("read_per_namespace");
        reads.add("/app/lock", 10);
        reads.add("/app", 20);
        reads.add("/apple", 1);
        reads.add("/", 99);
        reads.writeTo(measurements);
        Map<String, Number> lines = catalogue.lines(measurements);
        assertEquals(30L, lines.get("sum_app_read_per_namespace"));
        assertEquals(1L, lines.get("cnt_apple_read_per_namespace"));
        assertEquals(
                List.of(
                        "read_per_namespace{key=app, quantile=0.5} 10.0",
                        "read_per_namespace_count{key=app} 2.0",
                        "read_per_namespace_sum{key=app} 30.0"),
                texts(scrape().get("read_per_namespace")).subList(0, 3));
    }

    @Test
    void aKeyIsOneWordInTheNameOfALine() {
        NamespaceCounters writes = new NamespaceCounters("write_per_namespace");
        writes.add("/my app's \u00e4", 10);
        writes.add("/my-app.v2", 10);
        writes.writeTo(measurements);
        Map<String, Number> lines = catalogue.lines(measurements);
        assertEquals(1L, lines.get("cnt_my_app_s___write_per_namespace"));
        assertEquals(1L, lines.get("cnt_my-app.v2_write_per_namespace"));
        assertEquals(
                "my app's \u00e4",
                scrape().get("write_per_namespace").samples().get(0).labels().get("key"));
    }

    @Test
    void keysWithTheSameSanitizedNameAreMerged() {
        NamespaceCounters reads = new NamespaceCounters("read_per_namespace");
        reads.add("/配置", 10);
        reads.add("/配置", 12);
        reads.add("/数据", 5);
        reads.writeTo(measurements);
        Map<String, Number> lines = catalogue.lines(measurements);
        assertEquals(3L, lines.get("cnt____read_per_namespace"));
        assertEquals(27L, lines.get("sum____read_per_namespace"));
        assertEquals(5L, lines.get("min____read_per_namespace"));
        assertEquals(12L, lines.get("max____read_per_namespace"));
    }

    @Test
    void metricsOfSeveralPluginsAreMerged() {
        catalogue.takeIn(
                measurements,
                Map.of(
                        "unsuccessful_handshake", List.of(2.0, 3.0),
                        "certificate_days_left", List.of(30.5, 7.25),
                        "nosuch", List.of(1.0)));
        Map<String, Number> lines = catalogue.lines(measurements);
        assertEquals(5L, lines.get("unsuccessful_handshake"));
        assertEquals(7.25, lines.get("certificate_days_left"));
        assertEquals(null, lines.get("nosuch"));
    }
}
