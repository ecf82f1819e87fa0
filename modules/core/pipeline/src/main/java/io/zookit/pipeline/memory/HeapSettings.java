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

    private boolean isDataPooled() {
        return configuredDataBytes < 0;
    }

    /** Returns the maximum memory for znodes and sessions, or 0 for no limit. */
    public long dataBytes() {
        return isDataPooled() ? budget.dataBytes() : configuredDataBytes;
    }

    /** Returns how much a demand for the pool lowers the data limit. The part of the pool above an explicit limit serves it first. */
    public long withheldBytes(long demandBytes) {
        return Math.max(0, demandBytes - Math.max(0, budget.dataBytes() - dataBytes()));
    }

    /** Returns the data limit under a demand for the pool, as a list that is empty if there is no limit. */
    public List<DataLimit.Budget> dataBudget(long demandBytes) {
        if (dataBytes() == 0) {
            return List.of();
        }
        DataLimit.Budget whole = new DataLimit.Budget(dataBytes(), layout());
        if (isDataPooled() || whole.reserveBytes() > budget.dataReserveBytes()) {
            whole = new DataLimit.Budget(dataBytes(), layout(), budget.dataReserveBytes());
        }
        return List.of(whole.minus(withheldBytes(demandBytes)));
    }
}
