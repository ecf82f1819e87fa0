package io.zookit.pipeline.memory.monitor;

import io.zookit.operation.Caller;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.spi.MemoryBudget;
import io.zookit.watch.WatchTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last defense: closes the largest connections when the heap is about to overflow. The data limit normally prevents that.
 * It cannot on an observer, under an Apache ZooKeeper leader, if it is disabled, or if the account is wrong.
 *
 * <p>It acts when data and clients reach into the garbage collector's share. It also acts, and logs an error, when a
 * full collection leaves 92% of the heap in use. ZGC and Shenandoah have no such collections.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class MemoryShedder {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryShedder.class);

    private static final int CHECK_INTERVAL_MILLIS = 100;
    private static final int ERROR_INTERVAL_MILLIS = 10_000;

    /** Closing a smaller connection would not free enough to be worth its client's reconnect. */
    private static final int LARGE_CONNECTION_BYTES = 64 << 10;

    /** The last defense tries to free the live heap divided by this number. */
    private static final int LAST_DEFENSE_DIVISOR = 8;

    private final MemoryAccount memory;
    private final Collection<ClientConnection> connections;
    private final WatchTable<Caller> watches;
    private final OutboundBufferTracker unread;
    private final LongSupplier dataBytes;
    private final LongSupplier nearlyFullHeapBytes;
    private final LimitListener limits;
    private long nextCheckMillis = Long.MIN_VALUE;
    private long nextErrorMillis = Long.MIN_VALUE;

    private record Candidate(ClientConnection connection, long bytes) {}

    /**
     * Creates the shedder.
     *
     * @param nearlyFullHeapBytes returns the live heap if it has newly been found nearly full, and 0 otherwise
     */
    public MemoryShedder(
            MemoryAccount memory,
            Collection<ClientConnection> connections,
            WatchTable<Caller> watches,
            OutboundBufferTracker unread,
            LongSupplier dataBytes,
            LongSupplier nearlyFullHeapBytes,
            LimitListener limits) {
        this.memory = memory;
        this.connections = connections;
        this.watches = watches;
        this.unread = unread;
        this.dataBytes = dataBytes;
        this.nearlyFullHeapBytes = nearlyFullHeapBytes;
        this.limits = limits;
    }

    public void run(long nowMillis) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
        long liveBytes = nearlyFullHeapBytes.getAsLong();
        if (liveBytes > 0 && nowMillis >= nextErrorMillis) {
            nextErrorMillis = nowMillis + ERROR_INTERVAL_MILLIS;
            LOG.error(
                    "The heap is nearly full: {} bytes are live, and the memory accounting covers only {}. Closing the largest"
                            + " connections. Increase the heap, and report this as a bug unless you have raised the memory limits",
                    liveBytes,
                    memory.accountedBytes());
        }
        long wanted = Math.max(liveBytes / LAST_DEFENSE_DIVISOR, excessBytes());
        if (wanted > 0) {
            shed(wanted);
        }
    }

    /** Returns by how much the clients, beside the data, reach into the heap that the garbage collector needs. */
    private long excessBytes() {
        MemoryBudget budget = memory.budget();
        long left = budget.heapBytes() - budget.collectorBytes() - dataBytes.getAsLong();
        return memory.residentClientBytes() - Math.max(left, budget.clientReserveBytes());
    }

    private void shed(long wantedBytes) {
        List<Candidate> largestFirst = connections.stream()
                .map(each -> new Candidate(each, bytes(each)))
                .filter(each -> each.bytes() >= LARGE_CONNECTION_BYTES)
                .sorted(Comparator.comparingLong(Candidate::bytes).reversed())
                .toList();
        long left = wantedBytes;
        for (int i = 0; i < largestFirst.size() && left > 0; i++) {
            Candidate largest = largestFirst.get(i);
            left -= largest.bytes();
            if (!largest.connection().isClosed()) {
                limits.exceeded(
                        Limit.CLIENT_MEMORY,
                        () -> largest.connection().peer().remoteAddress()
                                + " closed: memory is exhausted, and this client uses the most, " + largest.bytes()
                                + " bytes");
                unread.abort(largest.connection());
            }
        }
    }

    private long bytes(ClientConnection connection) {
        return connection.memory().totalBytes() + unread.heldBytes(connection) + watches.bytes(connection);
    }
}
