package io.zookit.monitoring;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.tree.DataTree;
import io.zookit.tree.NamespaceQuota;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Reports the limits and usage of quotas by top-level znode. */
public final class QuotaMetrics {
    /** Bounds the number of series per metric. Further namespaces are summed under one key. */
    private static final int NAMESPACES_MAX = 1000;

    private static final String OTHERS = "(others)";

    private QuotaMetrics() {}

    /** Writes the four quota gauges. Call on the state thread. */
    public static void writeTo(Measurements measurements, DataTree tree) {
        Map<String, NamespaceQuota> quotas = new TreeMap<>();
        NamespaceQuota.allOf(tree)
                .forEach((name, quota) -> quotas.merge(key(quotas, name), quota, NamespaceQuota::plus));
        measurements.putByKey("quota_count_limit_per_namespace", values(quotas, NamespaceQuota::countLimit));
        measurements.putByKey("quota_bytes_limit_per_namespace", values(quotas, NamespaceQuota::bytesLimit));
        measurements.putByKey("quota_count_usage_per_namespace", values(quotas, NamespaceQuota::count));
        measurements.putByKey("quota_bytes_usage_per_namespace", values(quotas, NamespaceQuota::bytes));
    }

    /**
     * Returns the key under which a namespace is reported. Once the map has {@link #NAMESPACES_MAX} series, new
     * namespaces share one overflow key.
     */
    static String key(Map<String, ?> series, String namespace) {
        String key = ShortKey.of(namespace);
        return series.size() < NAMESPACES_MAX || series.containsKey(key) ? key : OTHERS;
    }

    private static Map<String, Long> values(Map<String, NamespaceQuota> quotas, ToLongFunction<NamespaceQuota> value) {
        Map<String, Long> values = new TreeMap<>();
        quotas.forEach((name, quota) -> values.put(name, value.applyAsLong(quota)));
        return values;
    }
}
