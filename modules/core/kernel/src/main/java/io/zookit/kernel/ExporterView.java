package io.zookit.kernel;

import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts the view of the server that a metrics exporter receives. An exporter that declares itself monitoring-only
 * cannot read or change znodes. Any other exporter can, but a deprecation warning is logged when it first does so.
 * Thread-safe.
 *
 * <p>Methods that this class does not override keep the interface's default implementation, so a management method
 * added later is not exposed to exporters by accident.
 */
final class ExporterView implements WatchedServer {
    private static final Logger LOG = LoggerFactory.getLogger(ExporterView.class);

    private final PluginName plugin;
    private final WatchedServer server;
    private final boolean monitoringOnly;
    private final AtomicBoolean warned = new AtomicBoolean();

    private ExporterView(PluginName plugin, WatchedServer server, boolean monitoringOnly) {
        this.plugin = plugin;
        this.server = server;
        this.monitoringOnly = monitoringOnly;
    }

    static WatchedServer of(DiscoveredPlugin exporter, WatchedServer server) {
        return new ExporterView(
                exporter.name(), server, ((MetricsExporterProvider) exporter.provider()).monitoringOnly());
    }

    @Override
    public List<Metric> metrics() {
        return server.metrics();
    }

    @Override
    public Health life() {
        return server.life();
    }

    @Override
    public Health readiness() {
        return server.readiness();
    }

    @Override
    public Health readinessExcludingQuorum() {
        return server.readinessExcludingQuorum();
    }

    @Override
    public List<Command> commands() {
        return server.commands();
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        return server.run(command, parameters);
    }

    @Override
    public OptionalLong changeCount() {
        return server.changeCount();
    }

    @Override
    public Optional<StateAccess> state() {
        return allowsManagement("state") ? server.state() : Optional.empty();
    }

    @Override
    public List<PluginPages> pages() {
        return allowsManagement("pages") ? server.pages() : List.of();
    }

    @Override
    public Connection connect(PeerFacts peer, ByteReceiver answers) {
        if (!allowsManagement("connect")) {
            throw new ServerBusyException("plugin " + plugin
                    + " only monitors the server; in-process connections require a management plugin");
        }
        return server.connect(peer, answers);
    }

    private boolean allowsManagement(String method) {
        if (!monitoringOnly && !warned.getAndSet(true)) {
            LOG.warn(
                    "Plugin {} uses management access (WatchedServer.{}), which is deprecated for metrics plugins."
                            + " Change its provider to implement ManagementProvider.",
                    plugin,
                    method);
        }
        return !monitoringOnly;
    }
}
