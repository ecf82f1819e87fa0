package io.zookit.metrics.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.zookit.spi.metrics.Metric;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(120)
class ProcessMetricsTest {
    /** Prints the names of the metrics. */
    static final class Scrape {
        private Scrape() {}

        public static void main(String[] arguments) {
            System.out.print(names());
        }

        static List<String> names() {
            return ProcessMetrics.read().stream().map(Metric::name).toList();
        }
    }

    /** Each of these settings alone makes the library's configuration fail. */
    @Test
    void theSettingsOfThePrometheusLibraryHaveNoEffect(@TempDir Path directory) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dprometheus.config=" + directory.resolve("missing.properties"),
                        "-Dio.prometheus.unknown=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Scrape.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment()
                .putAll(Map.of(
                        "PROMETHEUS_CONFIG", directory.resolve("prometheus.yml").toString(),
                        "IO_PROMETHEUS_SERVICE_HOST", "192.0.2.1",
                        "IO_PROMETHEUS_METRICS_EXEMPLARS_ENABLED", "perhaps"));
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor());
        assertEquals(Scrape.names().toString(), output);
    }

    /** A new release of the library may add a collector. */
    @Test
    void everyMetricOfTheLibraryIsExported() {
        PrometheusRegistry library = new PrometheusRegistry();
        JvmMetrics.builder().register(library);
        assertEquals(library.scrape().size(), ProcessMetrics.read().size());
    }

    @Test
    void allocationsAreCountedAfterACollection() {
        AllocatedBytes allocated = AllocatedBytes.listen();
        // The JVM delivers its notifications in another thread.
        while (allocated.metric().samples().stream().noneMatch(sample -> sample.value() > 0)) {
            System.gc();
        }
        assertEquals(
                List.of("pool"),
                List.copyOf(allocated.metric().samples().getFirst().labels().keySet()));
    }
}
