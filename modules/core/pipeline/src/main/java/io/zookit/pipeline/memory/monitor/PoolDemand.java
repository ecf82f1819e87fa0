package io.zookit.pipeline.memory.monitor;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.MemoryBudget;
import java.util.Collection;
import java.util.function.LongConsumer;

/**
 * Measures the part of the pool that the data must leave for other uses, and reports it so that the data limit is lowered. These uses are ordinary connections with their watches, the {@link TxnHistory}, and two copies
 * of the largest listing or value, which reads and snapshots need. Large connections do not count, because
 * one client could then stop all writes; the {@link MemoryShedder} closes them instead.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PoolDemand implements TimedTask {
    private static final int CHECK_INTERVAL_MILLIS = 200;

    /** However many connections there are, they take at most this percentage from the data. */
    private static final int CLIENT_PERCENT_MAX = 40;

    private final ReplicaState state;
    private final MemoryAccount memory;
    private final Collection<ClientConnection> connections;
    private final LongConsumer listener;
    private long reportedBytes;
    private long nextCheckMillis = Long.MIN_VALUE;

    /** @param listener receives the demand in bytes, whenever it has changed substantially */
    public PoolDemand(
            ReplicaState state, MemoryAccount memory, Collection<ClientConnection> connections, LongConsumer listener) {
        this.state = state;
        this.memory = memory;
        this.connections = connections;
        this.listener = listener;
    }

    @Override
    public void run(long nowMillis) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
        MemoryBudget budget = memory.budget();
        long largestBytes =
                Math.max(state.tree().largestListingBytes(), state.tree().largestValueBytes());
        long copyBytes = Math.max(0, 2 * largestBytes - budget.requestReserveBytes() / 2);
        long bytes = clientBytes(budget) + state.history().bytes() + copyBytes;
        if (Math.abs(bytes - reportedBytes) >= budget.dataReserveBytes() || (bytes == 0 && reportedBytes != 0)) {
            reportedBytes = bytes;
            listener.accept(bytes);
        }
    }

    private long clientBytes(MemoryBudget budget) {
        // The other half of the reserve stays available to new clients.
        long exemptBytes = budget.clientReserveBytes() / 2;
        if (memory.residentClientBytes() <= exemptBytes) {
            return 0;
        }
        long bytes = 0;
        for (ClientConnection connection : connections) {
            long own = connection.memory().identityBytes() + state.watches().bytes(connection);
            bytes += connection.memory().connectionBytes() + (own < MemoryShedder.LARGE_CONNECTION_BYTES ? own : 0);
        }
        // The sum counts a watched path once for each of its watchers.
        long demand = Math.min(bytes, memory.residentClientBytes()) - exemptBytes;
        return Math.max(0, Math.min(demand, budget.dataBytes() / 100 * CLIENT_PERCENT_MAX));
    }
}
