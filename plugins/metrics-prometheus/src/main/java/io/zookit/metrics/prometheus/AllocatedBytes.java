package io.zookit.metrics.prometheus;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the bytes allocated in each memory pool, computed as the pool's growth between and during garbage collections.
 * Thread-safe.
 */
final class AllocatedBytes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AllocatedBytes.class);

    private final NotificationListener listener = (notification, unused) -> onNotification(notification);
    private final List<NotificationEmitter> collectors = new ArrayList<>();
    // Guarded by this.
    private final Map<String, Long> allocated = new TreeMap<>();
    private final Map<String, Long> used = new HashMap<>();

    void open() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(listener, null, null);
                collectors.add(emitter);
            }
        }
    }

    @Override
    public void close() {
        for (NotificationEmitter collector : collectors) {
            try {
                collector.removeNotificationListener(listener);
            } catch (ListenerNotFoundException gone) {
                LOG.debug("The listener was already removed from {}", collector, gone);
            }
        }
        collectors.clear();
    }

    private void onNotification(Notification notification) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            GcInfo collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
                    .getGcInfo();
            collected(collection.getMemoryUsageBeforeGc(), collection.getMemoryUsageAfterGc());
        }
    }

    private synchronized void collected(Map<String, MemoryUsage> before, Map<String, MemoryUsage> after) {
        after.forEach((pool, usage) -> {
            MemoryUsage earlier = before.get(pool);
            long usedBefore = earlier == null ? 0 : earlier.getUsed();
            long between = Math.max(0, usedBefore - used.getOrDefault(pool, 0L));
            long during = Math.max(0, usage.getUsed() - usedBefore);
            allocated.merge(pool, between + during, Long::sum);
            used.put(pool, usage.getUsed());
        });
    }

    /** Returns the allocated bytes by pool name. The map is empty before the first garbage collection. */
    synchronized Map<String, Long> byPool() {
        return new TreeMap<>(allocated);
    }
}
