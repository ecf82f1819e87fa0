package io.zookit.pipeline.memory.monitor;

import io.zookit.operation.DataLimit;
import io.zookit.pipeline.memory.HeapSettings;

/** Enforces only this server's own data limit. Not thread-safe. */
public final class OwnDataBudget implements DataBudget {
    private final DataLimit limit;
    private HeapSettings heap = HeapSettings.NONE;
    private long demandBytes;

    public OwnDataBudget(DataLimit limit) {
        this.limit = limit;
    }

    @Override
    public void own(HeapSettings settings) {
        heap = settings;
        demand(demandBytes);
    }

    @Override
    public void demand(long bytes) {
        demandBytes = bytes;
        limit.budgets(heap.dataBudget(bytes));
    }
}
