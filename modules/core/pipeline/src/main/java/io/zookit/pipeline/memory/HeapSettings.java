package io.zookit.pipeline.memory;

import io.zookit.operation.DataLimit;
import io.zookit.spi.MemoryBudget;
import io.zookit.tree.HeapLayout;
import java.util.List;

/**
 * The heap of this server, and the settings that divide it.
 *
 * @param compressedReferences whether the JVM uses compressed object references; used to estimate the size of the data
 * @param regionBytes the region size of the garbage collector, or 0 if it has no regions; used for the same estimate
 * @param configuredDataBytes the value of {@code limits.dataBytes}: -1 for the pool, or 0 for no limit
 * @param ignoresDisconnectedVoters the value of {@code limits.ignoreDisconnectedVoters}
 * @param scalesResponses whether the memory limit for responses that clients have not yet read shrinks as the heap
 *     fills; {@code false} if that limit is configured explicitly
 */
public record HeapSettings(
        MemoryBudget budget,
        boolean compressedReferences,
        long regionBytes,
        long configuredDataBytes,
        boolean ignoresDisconnectedVoters,
        boolean scalesResponses) {
    /** A heap that no load can fill. */
    public static final HeapSettings NONE = new HeapSettings(MemoryBudget.of(1L << 50), true, 0, 0, false, false);

    /** Returns the layout of the heap. */
    public HeapLayout layout() {
        return new HeapLayout(compressedReferences, regionBytes);
    }

    /** Returns whether the data limit is the default one, which shrinks as clients use the pool. */
    public boolean isDataPooled() {
        return configuredDataBytes < 0;
    }

    /** Returns the maximum memory for znodes and sessions, or 0 for no limit. */
    public long dataBytes() {
        return isDataPooled() ? budget.dataBytes() : configuredDataBytes;
    }

    /** Returns the data limit as a list that is empty if there is none. Only the default limit is lowered by {@code withheldBytes}. */
    public List<DataLimit.Budget> dataBudget(long withheldBytes) {
        if (dataBytes() == 0) {
            return List.of();
        }
        return List.of(
                isDataPooled()
                        ? new DataLimit.Budget(dataBytes(), layout(), budget.dataReserveBytes()).minus(withheldBytes)
                        : new DataLimit.Budget(dataBytes(), layout()));
    }
}
