package io.zookit.kernel;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.WatchedServer;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Restricts the view of the server that a metrics exporter receives. The exporter cannot read or change znodes.
 * Thread-safe.
 *
 * <p>Methods that this class does not override keep the interface's default implementation, so a management method
 * added later is not exposed to exporters by accident.
 */
record ExporterView(WatchedServer server) implements WatchedServer {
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
}
