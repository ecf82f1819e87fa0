package io.zookit.metrics.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.SettingException;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.tck.MetricsExporterContract;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PrometheusExporterTest extends MetricsExporterContract {
    private static final Map<String, String> LOOPBACK = Map.of("host", "127.0.0.1", "port", "0");
    private static final WatchedServer STARTING = new WatchedServer() {
        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "reading \"everything\"");
        }

        @Override
        public Health readiness() {
            return new Health(false, "reading \"everything\"");
        }

        @Override
        public List<Command> commands() {
            return List.of();
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            return CommandAnswer.failed("there are no commands");
        }
    };

    private record Answer(int status, String body) {}

    @Override
    protected MetricsExporterProvider provider() {
        return new PrometheusProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return LOOPBACK;
    }

    @Override
    protected String exported(MetricsExporter exporter) throws Exception {
        return get(exporter, "/metrics").body();
    }

    private static Answer get(MetricsExporter exporter, String path) throws IOException {
        int port = ((PrometheusExporter) exporter).address().getPort();
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Answer(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static String written(Metric metric) {
        PrometheusText text = new PrometheusText(Set.of());
        text.add(metric);
        return text.toString();
    }

    @Test
    void theQuerySelectsSamplesByName() throws IOException {
        try (MetricsExporter exporter = PluginUnderTest.create(provider(), LOOPBACK)) {
            exporter.start(STARTING);
            String body = get(
                            exporter,
                            "/metrics?name[]=jvm_threads_current&name%5B%5D=jvm_gc_collection_seconds_count&name[]=none")
                    .body();
            assertEquals(
                    Set.of("jvm_threads_current", "jvm_gc_collection_seconds_count"),
                    body.lines()
                            .filter(line -> !line.startsWith("#"))
                            .map(line -> line.split("[{ ]", 2)[0])
                            .collect(Collectors.toSet()));
            assertEquals(4, body.lines().filter(line -> line.startsWith("#")).count(), body);
        }
    }

    @Test
    void specialCharactersAreEscaped() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("key", "a\"b\\c\nd");
        labels.put("quantile", "0.5");
        Metric metric = new Metric(
                "x",
                Metric.Type.SUMMARY,
                "Says \"x\"\nand \\.",
                List.of(new Sample("x", labels, Double.POSITIVE_INFINITY), new Sample("x_count", 12)));
        assertEquals("""
                # HELP x Says "x"\\nand \\\\.
                # TYPE x summary
                x{key="a\\"b\\\\c\\nd",quantile="0.5"} +Inf
                x_count 12.0
                """, written(metric));
    }

    @Test
    void theNamesAreThoseOfTheChosenVersion() {
        Metric counter =
                new Metric("commit_count", Metric.Type.COUNTER, "Some.", List.of(new Sample("commit_count", 3)));
        Metric gauge = new Metric("znode_count", Metric.Type.GAUGE, "Some.", List.of());
        assertEquals(List.of(counter), Naming.OF_3_9.named(counter));
        assertEquals(
                "# HELP commit_count_total Some.\n# TYPE commit_count_total counter\ncommit_count_total 3.0\n",
                written(Naming.OF_3_10.named(counter).get(0)));
        assertEquals(
                List.of("commit_count", "commit_count_total"),
                Naming.BOTH.named(counter).stream().map(Metric::name).toList());
        assertEquals(List.of(gauge), Naming.BOTH.named(gauge));
        assertThrows(SettingException.class, () -> PluginUnderTest.create(provider(), Map.of("names", "4")));
    }

    @Test
    void aServerThatStartsIsAliveAndNotReady() throws Exception {
        MetricsExporter exporter = PluginUnderTest.create(provider(), LOOPBACK);
        exporter.start(STARTING);
        try {
            assertEquals(200, get(exporter, "/livez").status());
            Answer ready = get(exporter, "/readyz");
            assertEquals(503, ready.status());
            assertEquals("{\n  \"ready\" : false,\n  \"reason\" : \"reading \\\"everything\\\"\"\n}", ready.body());
            assertEquals(404, get(exporter, "/").status());
        } finally {
            exporter.close();
        }
    }

    @Test
    void processMetricsUseStandardNames() throws Exception {
        MetricsExporter exporter = PluginUnderTest.create(provider(), LOOPBACK);
        exporter.start(STARTING);
        String text;
        try {
            text = exported(exporter);
        } finally {
            exporter.close();
        }
        for (String begin : List.of(
                "jvm_memory_bytes_used{area=\"heap\"} ",
                "jvm_memory_pool_bytes_max{pool=\"",
                "jvm_gc_collection_seconds_sum{gc=\"",
                "jvm_threads_current ",
                "jvm_threads_deadlocked 0.0",
                "jvm_threads_state{state=\"RUNNABLE\"} ",
                "jvm_classes_loaded ",
                "jvm_classes_loaded_total ",
                "jvm_info{",
                "# TYPE jvm_memory_pool_allocated_bytes_total counter",
                "jvm_buffer_pool_used_bytes{pool=\"direct\"} ",
                "process_cpu_seconds_total ",
                "process_start_time_seconds ")) {
            assertTrue(text.contains("\n" + begin), () -> begin + " is not in " + text);
        }
        Map<String, String> without = new LinkedHashMap<>(LOOPBACK);
        without.put("jvm", "false");
        MetricsExporter small = PluginUnderTest.create(provider(), without);
        small.start(STARTING);
        try {
            assertEquals("", exported(small));
        } finally {
            small.close();
        }
    }

    @Test
    void portInUseIsNotFatal() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            MetricsExporter exporter = PluginUnderTest.create(
                    provider(), Map.of("host", "127.0.0.1", "port", Integer.toString(taken.getLocalPort())));
            exporter.start(STARTING);
            assertNull(((PrometheusExporter) exporter).address());
            exporter.close();
        }
    }
}
