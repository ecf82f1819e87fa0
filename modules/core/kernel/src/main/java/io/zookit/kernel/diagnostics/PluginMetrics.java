package io.zookit.kernel.diagnostics;

import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginKind;
import io.zookit.spi.StatusFact;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sources of metrics and status facts that plugins register while they are being created. Thread-safe. */
public final class PluginMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(PluginMetrics.class);
    private static final String PREFIX = "plugin_";

    private final List<Measured> all = new CopyOnWriteArrayList<>();

    private final List<Published> published = new CopyOnWriteArrayList<>();

    private final List<FactSource> factSources = new CopyOnWriteArrayList<>();

    private record FactSource(PluginName plugin, Supplier<Optional<StatusFact>> fact) {}

    private record Measured(PluginName plugin, String metric, DoubleSupplier number) {
        /** Returns NaN if the source throws. */
        double value() {
            try {
                return number.getAsDouble();
            } catch (Throwable broken) {
                LOG.debug("Omitting metric {}: the plugin threw an exception", metric, broken);
                return Double.NaN;
            }
        }
    }

    private record Published(Metric.Type type, String meaning, Measured source) {}

    /**
     * Adds a metric that a plugin defines.
     *
     * @throws IllegalArgumentException if the name is invalid or already published
     */
    public synchronized void publish(
            PluginName plugin, String name, Metric.Type type, String meaning, DoubleSupplier number) {
        if (!name.matches("[a-z0-9_]+")) {
            throw new IllegalArgumentException(
                    "the metric name \"" + name + "\" must consist of lowercase letters, digits and underscores");
        }
        String metric = PREFIX + plugin.kind().word() + "_" + plugin.id().replace('-', '_') + "_" + name;
        if (published.stream().anyMatch(each -> each.source().metric().equals(metric))) {
            throw new IllegalArgumentException("the metric " + metric + " is already published");
        }
        Measured source = new Measured(plugin, metric, number);
        published.add(new Published(type, meaning, source));
        all.add(source);
    }

    /** Replaces the sources of one kind of plugin with those of a load of only that kind. */
    public synchronized void replace(PluginKind kind, PluginMetrics next) {
        published.removeIf(each -> each.source().plugin().kind() == kind);
        all.removeIf(each -> each.plugin().kind() == kind);
        published.addAll(next.published);
        all.addAll(next.all);
        factSources.removeIf(each -> each.plugin().kind() == kind);
        factSources.addAll(next.factSources);
    }

    /** Returns whether a plugin has defined a metric. */
    public boolean isPublisher(PluginName plugin) {
        return published.stream().anyMatch(each -> each.source().plugin().equals(plugin));
    }

    /** Returns the metrics that plugins define. A source that throws or returns NaN is skipped. */
    public List<Metric> published() {
        List<Metric> metrics = new ArrayList<>();
        for (Published each : published) {
            String name = each.source().metric();
            double value = each.source().value();
            if (!Double.isNaN(value)) {
                metrics.add(new Metric(name, each.type(), each.meaning(), List.of(new Sample(name, value))));
            }
        }
        return metrics;
    }

    /** Adds a source for one of the server's metrics. The names of published metrics are reserved, and ignored here. */
    public void add(PluginName plugin, String metric, DoubleSupplier number) {
        if (!metric.startsWith(PREFIX)) {
            all.add(new Measured(plugin, metric, number));
        }
    }

    /** Adds a source for a fact in the server's status. */
    public void add(PluginName plugin, Supplier<Optional<StatusFact>> fact) {
        factSources.add(new FactSource(plugin, fact));
    }

    /** Returns the current facts. A source that throws is skipped. */
    public List<StatusFact> facts() {
        List<StatusFact> facts = new ArrayList<>();
        for (FactSource source : factSources) {
            try {
                source.fact().get().ifPresent(facts::add);
            } catch (Throwable broken) {
                LOG.debug("Omitting a status fact of {}: the plugin threw an exception", source.plugin(), broken);
            }
        }
        return facts;
    }

    /** Returns the current values by metric name. A source that throws or returns NaN is skipped. */
    public Map<String, List<Double>> now() {
        Map<String, List<Double>> now = new LinkedHashMap<>();
        for (Measured measured : all) {
            double number = measured.value();
            if (!Double.isNaN(number)) {
                now.computeIfAbsent(measured.metric(), _ -> new ArrayList<>()).add(number);
            }
        }
        return now;
    }
}
