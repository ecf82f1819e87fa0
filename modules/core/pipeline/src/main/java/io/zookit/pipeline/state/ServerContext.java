package io.zookit.pipeline.state;

import io.zookit.monitoring.Statistics;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The objects that most pipeline components share.
 *
 * @param state the replicated state
 * @param role the server's current role
 * @param clock the server's clock
 * @param statistics the server's metrics
 * @param consensus the consensus of an ensemble member, or {@code null} on a standalone server
 */
public record ServerContext(
        ReplicaState state,
        ServerRole role,
        ServerClock clock,
        Statistics statistics,
        @Nullable EnsembleConsensus consensus) {

    /** Returns the consensus for a message to another member, which a standalone server never sends. */
    public EnsembleConsensus ensemble() {
        return Objects.requireNonNull(consensus, "a standalone server has no ensemble");
    }
}
