package io.zookit.pipeline.memory.monitor;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.operation.DataLimit;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.HeapLayout;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link MemoryAccount} up to date with the size of the data and the watches, and logs a warning when the data
 * approaches its limit.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class HeapMonitor implements MetricRegistry.Source {
    private static final Logger LOG = LoggerFactory.getLogger(HeapMonitor.class);

    private static final int CHECK_INTERVAL_MILLIS = 50;
    private static final int WARNING_INTERVAL_MILLIS = 3_600_000;
    private static final double WARNING_SHARE = 0.8;

    /**
     * The share of the data limit below which the warning is cleared. It is lower than the warning threshold, so that
     * usage that hovers around that threshold does not flood the log.
     */
    private static final double RECOVERED_SHARE = 0.75;

    private HeapSettings heap;
    private final HeapLayout layout;
    private final ReplicaState state;
    private final DataLimit limit;
    private final MemoryAccount memory;
    private final LongConsumer snapshotBytesMax;
    private long demandBytes;
    private long nextCheckMillis = Long.MIN_VALUE;
    private long nextWarningMillis = Long.MIN_VALUE;

    /**
     * Creates the monitor.
     *
     * @param snapshotBytesMax receives the heap that a snapshot in progress may retain
     */
    public HeapMonitor(
            HeapSettings heap,
            ReplicaState state,
            DataLimit limit,
            MemoryAccount memory,
            LongConsumer snapshotBytesMax) {
        this.heap = heap;
        this.layout = heap.layout();
        this.state = state;
        this.limit = limit;
        this.memory = memory;
        this.snapshotBytesMax = snapshotBytesMax;
    }

    /** Replaces the limits, which must be those of the same heap. */
    public void heap(HeapSettings changed) {
        heap = changed;
    }

    /** Returns this server's own data limit, or 0 if it has none. */
    public long dataLimitBytes() {
        return heap.dataBytes();
    }

    /** Sets the {@link PoolDemand}, which lowers that limit. */
    public void demand(long bytes) {
        demandBytes = bytes;
    }

    /** Returns the bytes left below this server's own lowered limit. Meaningful only if it has a limit. */
    public long ownHeadroomBytes() {
        return Math.max(0, heap.dataBytes() - heap.withheldBytes(demandBytes) - usedBytes());
    }

    public void run(long nowMillis) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
        long used = usedBytes();
        memory.update(used + state.history().bytes(), state.watches().bytes() * watchPercent() / 100);
        snapshotBytesMax.accept(memory.snapshotBytesMax());
        state.childLists().availableBytes(memory.cacheBytesMax());
        limit.update(
                state.tree(), state.sessions().size() + state.localSessions().size());
        long headroom = headroomBytes();
        if (headroom != Long.MAX_VALUE) {
            warn(used, Math.max(0, used + headroom), nowMillis);
        }
    }

    /** Returns the memory that is available to all watches, as the watch table estimates it. */
    public long watchBytesMax() {
        return memory.watchBytesMax() / watchPercent() * 100;
    }

    /** Returns the real size of the watches as a percentage of their estimate. The watch table assumes compressed references. */
    private int watchPercent() {
        return heap.compressedReferences() ? 100 : 150;
    }

    private void warn(long used, long limitBytes, long nowMillis) {
        if (used >= limitBytes * WARNING_SHARE && nowMillis >= nextWarningMillis) {
            nextWarningMillis = nowMillis + WARNING_INTERVAL_MILLIS;
            LOG.warn(
                    "Data limit {}: znodes and sessions take {} bytes of heap, and the limit is {} (limits.dataBytes, less the"
                            + " memory of watches and connections, on the voter with the least free memory). Writes that add data fail above the limit. Delete znodes, or increase the heap of every voter",
                    used > limitBytes ? "reached" : "nearly reached",
                    used,
                    limitBytes);
        } else if (used < limitBytes * RECOVERED_SHARE && nextWarningMillis != Long.MIN_VALUE) {
            nextWarningMillis = Long.MIN_VALUE;
            LOG.info(
                    "Data size is well below the limit again: {} of {} bytes of heap (limits.dataBytes)",
                    used,
                    limitBytes);
        }
    }

    /** Returns the heap that znodes and global sessions take on this server. */
    public long usedBytes() {
        return DataLimit.usedBytes(state.tree(), state.sessions().size(), layout);
    }

    /**
     * Returns the bytes left below the data limit of the voter with the least room. The result may be negative, and is
     * {@link Long#MAX_VALUE} if there is no limit.
     */
    public long headroomBytes() {
        return limit.headroomBytes(state.tree(), state.sessions().size());
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("data_heap_bytes", usedBytes());
        if (heap.dataBytes() != 0) {
            measurements.put("data_heap_limit_bytes", heap.dataBytes());
        }
        long headroom = headroomBytes();
        if (headroom != Long.MAX_VALUE) {
            measurements.put("bytes_before_data_limit", Math.max(0, headroom));
        }
    }
}
