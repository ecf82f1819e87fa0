package io.zookit.pipeline;

import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.DataLimit;
import io.zookit.operation.RequestLimits;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.setup.PipelineOptions;
import java.util.List;

/** Builds the accounts of the memory, and the limits that several stages enforce. */
final class LimitComponents {
    final LimitViolations violations;
    final DataLimit data;
    final MemoryAccount memory;
    final HeapMonitor heap;
    final ConnectRateLimiter connectRate;

    LimitComponents(StateComponents state, SnapshotComponents storage) {
        Limits limits = state.options.limits();
        violations = new LimitViolations(state.parts.clock());
        data = new DataLimit(violations);
        data.error(limits.capacityError());
        memory = new MemoryAccount(state.options.memory());
        connectRate = new ConnectRateLimiter(new TokenBucket(limits.connections(), state.parts.random()), violations);
        heap = new HeapMonitor(
                limits.sizes().heap(), state.server.state(), data, memory, storage.snapshots::retainedBytesMax);
        List.of(violations, memory, heap, storage.diskSpace, connectRate).forEach(state.server.metrics()::register);
    }

    RequestLimits requests(Limits limits) {
        return limits.requests(heap::watchBytesMax, violations);
    }

    void reload(PipelineOptions changed) {
        memory.limits(changed.memory());
        data.error(changed.limits().capacityError());
        heap.heap(changed.limits().sizes().heap());
        connectRate.rate(changed.limits().connections());
    }
}
