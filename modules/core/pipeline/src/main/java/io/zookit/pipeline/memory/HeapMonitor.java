package io.zookit.pipeline.memory;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.operation.DataLimit;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.limits.HeapBudget;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.HeapLayout;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when the stored data approaches its heap limit. As the data and the watches grow, this class also
 * lowers two memory limits, so that everything fits into the heap: the limit for responses that clients have not read,
 * and the limit for a snapshot in progress.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class HeapMonitor implements TimedTask {
    private static final Logger LOG = LoggerFactory.getLogger(HeapMonitor.class);

    private static final int CHECK_INTERVAL_MILLIS = 50;
    private static final int WARNING_INTERVAL_MILLIS = 3_600_000;
    private static final double WARNING_SHARE = 0.8;

    /**
     * The share of the data limit below which the warning is cleared. It is lower than the warning threshold, so that
     * usage that hovers around that threshold does not flood the log.
     */
    private static final double RECOVERED_SHARE = 0.75;

    /** The part of the heap for data, watches, responses and snapshots. The rest is for requests, the consensus and garbage. */
    private static final double SHARED_PART = 13.0 / 16;

    /**
     * The free heap is divided by this number to get the limit for unread responses, because building a response takes
     * up to three times its size.
     */
    private static final int RESPONSE_DIVISOR = 3;

    private static final int RESPONSE_FLOOR_DIVISOR = 32;
    private static final int SNAPSHOT_DIVISOR = 4;
    private static final int SNAPSHOT_FLOOR_DIVISOR = 64;

    private final HeapBudget heap;
    private final HeapLayout layout;
    private final ReplicaState state;
    private final DataLimit limit;
    private final OutboundBufferTracker unread;
    private final long unreadBytesMax;
    private final LongConsumer snapshotBytesMax;
    private long nextCheckMillis = Long.MIN_VALUE;
    private long nextWarningMillis = Long.MIN_VALUE;

    /**
     * Creates the monitor.
     *
     * @param unreadBytesMax the limit for unread responses while the heap is empty
     * @param snapshotBytesMax receives the heap that a snapshot in progress may retain
     */
    public HeapMonitor(
            HeapBudget heap,
            ReplicaState state,
            DataLimit limit,
            OutboundBufferTracker unread,
            long unreadBytesMax,
            LongConsumer snapshotBytesMax) {
        this.heap = heap;
        this.layout = heap.layout();
        this.state = state;
        this.limit = limit;
        this.unread = unread;
        this.unreadBytesMax = unreadBytesMax;
        this.snapshotBytesMax = snapshotBytesMax;
    }

    @Override
    public void run(long nowMillis) {
        if (nowMillis < nextCheckMillis || heap.heapBytes() == 0) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
        long used = usedBytes();
        long free =
                (long) (heap.heapBytes() * SHARED_PART) - used - state.watches().bytes();
        snapshotBytesMax.accept(Math.max(heap.heapBytes() / SNAPSHOT_FLOOR_DIVISOR, free / SNAPSHOT_DIVISOR));
        if (heap.scalesResponses()) {
            unread.bytesMax(Math.min(
                    unreadBytesMax, Math.max(heap.heapBytes() / RESPONSE_FLOOR_DIVISOR, free / RESPONSE_DIVISOR)));
        }
        long headroom = headroomBytes();
        if (headroom != Long.MAX_VALUE) {
            warn(used, Math.max(0, used + headroom), nowMillis);
        }
    }

    private void warn(long used, long limitBytes, long nowMillis) {
        if (used >= limitBytes * WARNING_SHARE && nowMillis >= nextWarningMillis) {
            nextWarningMillis = nowMillis + WARNING_INTERVAL_MILLIS;
            LOG.warn(
                    "Data limit {}: znodes and sessions take {} bytes of heap, and the limit is {} (limits.dataBytes, the smallest among the"
                            + " voters). Writes that add data fail above the limit. Delete znodes, or increase the heap of every voter",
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

    /** Adds the metrics of the data limit. */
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
