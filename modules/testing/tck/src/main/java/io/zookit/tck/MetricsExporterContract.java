package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PluginKind;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for a {@link MetricsExporter}: it exports every metric, and tolerates a server that has no metrics yet.
 */
public abstract class MetricsExporterContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final double VALUE = 48_611;
    /** The number of initial queries for which the server has no metrics. */
    private static final int UNANSWERED = 2;
    /** The maximum number of outputs that a test reads. It allows for an exporter that sends each metric separately. */
    private static final int EXPORTS_MAX = 100;

    private static final List<Metric> METRICS = List.of(
            new Metric("first_gauge", Metric.Type.GAUGE, "A gauge.", List.of(new Sample("first_gauge", VALUE))),
            new Metric(
                    "waiting_time",
                    Metric.Type.SUMMARY,
                    "A summary with \"quotes\" and a \\.",
                    List.of(
                            new Sample("waiting_time", Map.of("quantile", "0.5"), Double.NaN),
                            new Sample("waiting_time_count", VALUE + 1),
                            new Sample("waiting_time_sum", Map.of("key", "a \"b\"\n\\c"), VALUE + 2))),
            new Metric("keyed", Metric.Type.SUMMARY, "A summary whose keys are not known yet.", List.of()),
            new Metric(
                    "last_counter", Metric.Type.COUNTER, "A counter.", List.of(new Sample("last_counter", VALUE + 3))));

    private final List<MetricsExporter> exporters = new ArrayList<>();

    /** Constructor for subclasses. */
    protected MetricsExporterContract() {}

    /** Returns the provider of the exporter. */
    protected abstract MetricsExporterProvider provider();

    /** Returns the settings of the exporter by name. They must allow several instances to run at once. */
    protected abstract Map<String, String> settings();

    /**
     * Returns the next output of a started exporter as text, in any format: a fetched page, or the next packet, line or
     * file that it sends. This method blocks until there is output, and the test calls it again for more output. An
     * exporter that sends nothing while the server is busy or has no metrics needs no special handling, because the
     * test server provides metrics after a few queries.
     *
     * <p>For a periodic exporter, configure a short interval in {@link #settings}: each test times out after one
     * minute.
     */
    protected abstract String exported(MetricsExporter exporter) throws Exception;

    /** Waits until the exporter has output all the given strings, together or separately. */
    private void assertExported(MetricsExporter exporter, List<String> words) throws Exception {
        StringBuilder output = new StringBuilder();
        for (int i = 0; i < EXPORTS_MAX; i++) {
            output.append(Objects.requireNonNull(exported(exporter), "exported"))
                    .append('\n');
            if (words.stream().allMatch(word -> output.indexOf(word) >= 0)) {
                return;
            }
        }
        for (String word : words) {
            assertTrue(
                    output.indexOf(word) >= 0,
                    () -> word + " is not in what was exported " + EXPORTS_MAX + " times:\n" + output);
        }
    }

    /** Returns a metrics source that has metrics only after the first few queries. */
    private static Supplier<List<Metric>> later(Supplier<List<Metric>> first) {
        AtomicInteger calls = new AtomicInteger();
        return () -> calls.incrementAndGet() <= UNANSWERED ? first.get() : METRICS;
    }

    private MetricsExporter start(Supplier<List<Metric>> metrics) {
        MetricsExporter exporter = PluginUnderTest.create(provider(), settings());
        exporters.add(exporter);
        exporter.start(new WatchedServer() {
            @Override
            public List<Metric> metrics() {
                return metrics.get();
            }

            @Override
            public Health life() {
                return new Health(true, "testing");
            }

            @Override
            public Health readiness() {
                return new Health(true, "testing");
            }

            @Override
            public List<Command> commands() {
                return List.of(new Command("monitor", List.of("mntr")));
            }

            @Override
            public CommandAnswer run(String command, Map<String, String> parameters) {
                Map<String, Object> numbers = new LinkedHashMap<>();
                for (Metric metric : metrics.get()) {
                    metric.samples()
                            .forEach(sample -> numbers.put(sample.name() + sample.labels(), (long) sample.value()));
                }
                return new CommandAnswer(numbers, null);
            }
        });
        return exporter;
    }

    @AfterEach
    @Remedy("Let close() release the plugin's resources without throwing, also when it is called again.")
    void closeExporters() {
        exporters.forEach(MetricsExporter::close);
    }

    @Test
    @Remedy("List the provider in META-INF/services, and do not override kind().")
    void theProviderIsFoundByItsKind() {
        assertEquals(PluginKind.METRICS, provider().kind());
        assertTrue(
                ServiceLoader.load(MetricsExporterProvider.class).stream()
                        .anyMatch(found -> found.type() == provider().getClass()),
                "META-INF/services does not name the provider");
    }

    @Test
    @Remedy("Export the name and the value of every metric, of each type.")
    void everyMetricIsExported() throws Exception {
        List<String> words = new ArrayList<>(List.of("first_gauge", "waiting_time", "last_counter"));
        for (int i = 0; i <= 3; i++) {
            words.add(Long.toString((long) VALUE + i));
        }
        assertExported(start(() -> METRICS), words);
    }

    @Test
    @Remedy("Query the WatchedServer for each export, also after an empty result.")
    void aServerWithoutMetricsIsQueriedAgain() throws Exception {
        assertExported(start(later(List::of)), List.of("first_gauge"));
    }

    @Test
    @Remedy("Catch ServerBusyException, and query the WatchedServer again for the next export.")
    void anUnresponsiveServerDoesNotStopTheExporter() throws Exception {
        Supplier<List<Metric>> busy = later(() -> {
            throw new ServerBusyException("busy");
        });
        assertExported(start(busy), List.of("first_gauge"));
    }

    @Test
    @Remedy("Keep no static state, and stop exporting in close().")
    void instancesAreIndependentAndAClosedOneStaysClosed() throws Exception {
        MetricsExporter one = start(() -> METRICS);
        MetricsExporter other = start(() -> METRICS);
        one.close();
        one.close();
        assertExported(other, List.of("first_gauge"));
    }
}
