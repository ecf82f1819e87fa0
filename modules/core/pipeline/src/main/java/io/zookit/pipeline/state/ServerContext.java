package io.zookit.pipeline.state;

import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.ServerClock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The objects that most pipeline components share.
 *
 * @param connections all client connections; the set can be iterated while they open and close
 */
public record ServerContext(
        ReplicaState state,
        ServerRole role,
        ServerClock clock,
        MetricRegistry metrics,
        Statistics statistics,
        Set<ClientConnection> connections) {
    /** Creates the context of a server that has no connections yet. */
    public static ServerContext of(ReplicaState state, ServerRole role, ServerClock clock) {
        MetricRegistry metrics = new MetricRegistry();
        metrics.register(state);
        return new ServerContext(state, role, clock, metrics, new Statistics(metrics), ConcurrentHashMap.newKeySet());
    }
}
