package io.zookit.metrics.prometheus;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Counts the bytes allocated in each memory pool, as the pool's growth between and during garbage collections. Thread-safe. */
final class AllocatedBytes {
    private static final String NAME = "jvm_memory_pool_allocated_bytes_total";

    private final Map<String, Long> allocated = new TreeMap<>();
    private final Map<String, Long> used = new HashMap<>();

    private AllocatedBytes() {}

    /** Starts to count, for the life of the JVM. */
    static AllocatedBytes listen() {
        AllocatedBytes bytes = new AllocatedBytes();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, _) -> bytes.collected(notification), null, null);
            }
        }
        return bytes;
    }

    private synchronized void collected(Notification notification) {
        GcInfo collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
                .getGcInfo();
        collection.getMemoryUsageBeforeGc().forEach((pool, usage) -> record(pool, usage.getUsed()));
        collection.getMemoryUsageAfterGc().forEach((pool, usage) -> record(pool, usage.getUsed()));
    }

    private void record(String pool, long usedBytes) {
        allocated.merge(pool, Math.max(0, usedBytes - used.getOrDefault(pool, 0L)), Long::sum);
        used.put(pool, usedBytes);
    }

    /** Returns the counter, which has no samples before the first garbage collection. */
    synchronized Metric metric() {
        return new Metric(
                NAME,
                Metric.Type.COUNTER,
                "Bytes allocated in a memory pool, as of the last garbage collection.",
                allocated.entrySet().stream()
                        .map(pool -> new Sample(
                                NAME,
                                Map.of("pool", pool.getKey()),
                                pool.getValue().doubleValue()))
                        .toList());
    }
}
