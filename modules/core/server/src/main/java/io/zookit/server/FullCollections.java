package io.zookit.server;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Set;

/**
 * Detects a nearly full heap. Only a stop-the-world collection of the whole heap shows how much of it is live, so this
 * class detects nothing with ZGC or Shenandoah. Not thread-safe.
 */
final class FullCollections {

    private static final Set<String> COLLECTORS = Set.of("G1 Old Generation", "MarkSweepCompact", "PS MarkSweep");

    private final long nearlyFullBytes;
    private long reportedId;

    /** @param nearlyFullBytes the live heap from which it counts as nearly full */
    FullCollections(long nearlyFullBytes) {
        this.nearlyFullBytes = nearlyFullBytes;
    }

    /** Returns the live heap if a collection that has not been reported before found it nearly full, and 0 otherwise. */
    long poll() {
        Runtime runtime = Runtime.getRuntime();
        if (runtime.totalMemory() - runtime.freeMemory() < nearlyFullBytes) {
            return 0;
        }
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            GcInfo latest =
                    COLLECTORS.contains(collector.getName()) && collector instanceof GarbageCollectorMXBean hotSpot
                            ? hotSpot.getLastGcInfo()
                            : null;
            if (latest != null && latest.getId() != reportedId) {
                reportedId = latest.getId();
                long live = liveBytes(latest);
                return live >= nearlyFullBytes ? live : 0;
            }
        }
        return 0;
    }

    private static long liveBytes(GcInfo collection) {
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = collection.getMemoryUsageAfterGc().get(pool.getName());
            bytes += usage != null && pool.getType() == MemoryType.HEAP ? usage.getUsed() : 0;
        }
        return bytes;
    }
}
