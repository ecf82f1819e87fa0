package io.zookit.pipeline.memory.monitor;

import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.spi.MemoryBudget;
import java.util.function.LongConsumer;

/**
 * Reports the part of the pool that the data must leave for other uses, so that the data limit is lowered. These uses are the
 * connections with their watches, the {@link TxnHistory}, and two copies of the largest listing or value, which reads and
 * snapshots need. The memory of the connections counts for some time after its release, so that they can reconnect and restore their watches.
 * That time passes only while the server serves clients, and starts again after a restart.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PoolDemand {
    private static final int CHECK_INTERVAL_MILLIS = 50;

    private static final int PERIOD_MILLIS_MIN = 30_000;
    private static final int PERIOD_MILLIS_MAX = 300_000;

    /** The clients' demand is the highest of the current and the previous period of this length. */
    private final int periodMillis;

    private final ReplicaState state;
    private final ServerRole role;
    private final StoredDemand stored;
    private final MemoryAccount memory;
    private final LongConsumer listener;
    private long reportedBytes;
    private long nextCheckMillis = Long.MIN_VALUE;
    private boolean wasServing;
    private long periodEndMillis;
    private long peakBytes;
    private long previousPeakBytes;

    /**
     * Reports the stored demand, if there is one.
     *
     * @param sessionTimeoutMillisMax the longest time that a client may take to reconnect
     * @param listener receives the demand in bytes, whenever it has changed substantially
     */
    public PoolDemand(
            ServerContext server,
            MemoryAccount memory,
            StoredDemand stored,
            int sessionTimeoutMillisMax,
            LongConsumer listener) {
        this.state = server.state();
        this.role = server.role();
        this.memory = memory;
        this.stored = stored;
        this.listener = listener;
        periodMillis = Math.clamp(sessionTimeoutMillisMax, PERIOD_MILLIS_MIN, PERIOD_MILLIS_MAX);
        // A demand beyond the pool stems from a larger heap.
        previousPeakBytes = stored.bytes() > memory.budget().poolBytes() ? 0 : stored.bytes();
        report(previousPeakBytes);
    }

    public void run(long nowMillis) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
        if (!wasServing || !role.serves()) {
            periodEndMillis = nowMillis + periodMillis;
        } else if (nowMillis >= periodEndMillis) {
            periodEndMillis = nowMillis + periodMillis;
            previousPeakBytes = peakBytes;
            peakBytes = 0;
        }
        wasServing = role.serves();
        peakBytes = Math.max(peakBytes, memory.clientDemandBytes());
        MemoryBudget budget = memory.budget();
        long largestBytes =
                Math.max(state.tree().largestListingBytes(), state.tree().largestValueBytes());
        long copyBytes = Math.max(0, 2 * largestBytes - budget.requestReserveBytes() / 2);
        long clientBytes = Math.max(peakBytes, previousPeakBytes);
        report(clientBytes + state.history().bytes() + copyBytes);
        if (role.serves()) {
            stored.save(stepped(clientBytes, stored.bytes()));
        }
    }

    private void report(long bytes) {
        long next = stepped(bytes, reportedBytes);
        if (next != reportedBytes) {
            reportedBytes = next;
            listener.accept(next);
        }
    }

    /** Ignores small changes, because each change is stored, or sent to all members. The reserves cover a difference of one step. */
    private long stepped(long bytes, long previousBytes) {
        long step = memory.budget().dataReserveBytes();
        if (Math.abs(bytes - previousBytes) < step && bytes >= step / 4) {
            return previousBytes;
        }
        return bytes < step ? 0 : bytes;
    }
}
