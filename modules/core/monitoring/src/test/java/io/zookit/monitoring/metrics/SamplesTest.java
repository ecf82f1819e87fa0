package io.zookit.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies the period that the exported quantiles cover. */
class SamplesTest {
    private final Samples samples = new Samples(new MetricCatalog());
    private final Measurements measurements = new Measurements();

    @Test
    void quantilesAreThoseOfTheLastMinutesAndCountsThoseOfTheWholeTime() {
        Summary sync = new Summary();
        sync.add(10);
        assertEquals(
                List.of("fsynctime{quantile=0.5} 10.0", "fsynctime_count{} 1.0", "fsynctime_sum{} 10.0"),
                scrapeAt(0, sync));
        scrapeAt(Samples.SPAN_MILLIS, sync);

        sync.add(3);
        sync.add(3);
        assertEquals(
                List.of("fsynctime{quantile=0.5} 3.0", "fsynctime_count{} 3.0", "fsynctime_sum{} 16.0"),
                scrapeAt(Samples.SPAN_MILLIS + 1, sync));

        sync.reset();
        sync.add(5);
        assertEquals(
                "fsynctime{quantile=0.5} 5.0",
                scrapeAt(Samples.SPAN_MILLIS + 2, sync).get(0));
    }

    /** The key is the same after the reset, but has a new summary. */
    @Test
    void resetClearsTheQuantilesOfAKey() {
        NamespaceCounters reads = new NamespaceCounters("read_per_namespace");
        for (int i = 0; i < 3; i++) {
            reads.add("/app", 10);
        }
        scrapeAt(0, reads);
        scrapeAt(Samples.SPAN_MILLIS, reads);

        reads.reset();
        reads.add("/app", 10);
        reads.add("/app", 12);
        reads.add("/app", 12);
        assertEquals(
                List.of(
                        "read_per_namespace{key=app, quantile=0.5} 12.0",
                        "read_per_namespace_count{key=app} 3.0",
                        "read_per_namespace_sum{key=app} 34.0"),
                scrapeAt(Samples.SPAN_MILLIS + 1, reads));
    }

    private List<String> scrapeAt(long nowMillis, Summary sync) {
        measurements.put("fsynctime", sync);
        return scrapeAt(nowMillis, "fsynctime");
    }

    private List<String> scrapeAt(long nowMillis, NamespaceCounters reads) {
        reads.writeTo(measurements);
        return scrapeAt(nowMillis, "read_per_namespace");
    }

    private List<String> scrapeAt(long nowMillis, String metricName) {
        return samples.of(measurements, nowMillis).stream()
                .filter(metric -> metric.name().equals(metricName))
                .flatMap(metric -> metric.samples().stream())
                .map(sample -> sample.name() + sample.labels() + " " + sample.value())
                .toList();
    }
}
