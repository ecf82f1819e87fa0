package io.zookit.pipeline.limits;

import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.DataLimit;
import io.zookit.operation.MultiReadLimits;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WatchLimits;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.ServerClock;
import java.util.function.LongSupplier;

/** Holds the limits that several stages enforce, and the counters of their violations. */
public final class LimitSubsystem {
    private final LimitViolations violations;
    private final DataLimit data;
    private final MemoryAccount memory;
    private final LongSupplier watchBytesMax;

    private Limits configured;

    /** @param watchBytesMax supplies the heap that the data leaves for watches */
    public LimitSubsystem(Limits configured, MemoryLimits memoryLimits, ServerClock clock, LongSupplier watchBytesMax) {
        this.configured = configured;
        this.watchBytesMax = watchBytesMax;
        violations = new LimitViolations(clock);
        data = new DataLimit(violations);
        data.error(configured.capacityError());
        memory = new MemoryAccount(memoryLimits);
    }

    public LimitViolations violations() {
        return violations;
    }

    public DataLimit data() {
        return data;
    }

    public MemoryAccount memory() {
        return memory;
    }

    /** Returns the limits that the operations enforce, as they are configured now. */
    public RequestLimits requests() {
        SizeLimits sizes = configured.sizes();
        return new RequestLimits(
                configured.watchesPerConnection(),
                configured.ephemeralsPerSession(),
                configured.enforceQuota(),
                new WatchLimits(sizes.watchBytesPerConnection(), sizes.watchBytes(), watchBytesMax),
                new MultiReadLimits(sizes.multiReadOps(), sizes.multiReadBytes()),
                violations);
    }

    public void reload(Limits changed, MemoryLimits memoryLimits) {
        configured = changed;
        memory.limits(memoryLimits);
        data.error(changed.capacityError());
    }
}
