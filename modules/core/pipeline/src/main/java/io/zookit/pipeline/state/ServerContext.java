package io.zookit.pipeline.state;

import io.zookit.monitoring.Statistics;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.ServerClock;
import java.util.Set;

/**
 * The objects that most pipeline components share.
 *
 * @param connections all client connections; the set can be iterated while they open and close
 */
public record ServerContext(
        ReplicaState state,
        ServerRole role,
        ServerClock clock,
        Statistics statistics,
        Set<ClientConnection> connections) {}
