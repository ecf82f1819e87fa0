package io.zookit.monitoring;

import io.zookit.monitoring.metrics.KeyedSummaries;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Metrics recorded by the consensus of an ensemble. Only the consensus thread adds values; any thread may read them.
 */
public final class ConsensusMetrics implements MetricRegistry.Source {
    private static final List<String> SUMMARIES = List.of(
            "election_time", "follower_sync_time", "observer_sync_time", "ack_latency", "learner_handler_qp_size");
    /** Metrics that report only how many values were recorded. */
    private static final List<String> COUNTERS = List.of("diff_count", "snap_count");

    private final Map<String, KeyedSummaries> byName = new LinkedHashMap<>();

    public ConsensusMetrics() {
        SUMMARIES.forEach(name -> byName.put(name, new KeyedSummaries()));
        COUNTERS.forEach(name -> byName.put(name, new KeyedSummaries()));
    }

    /**
     * Records a value.
     *
     * @param name the metric name; unknown names are ignored
     */
    public void add(String name, String key, long value) {
        KeyedSummaries known = byName.get(name);
        if (known != null) {
            known.of(key).add(Math.max(0, value));
        }
    }

    @Override
    public void reset() {
        byName.values().forEach(KeyedSummaries::reset);
    }

    @Override
    public void writeTo(Measurements measurements) {
        byName.forEach((name, summaries) -> {
            if (COUNTERS.contains(name)) {
                measurements.put(name, summaries.count());
            } else {
                measurements.put(name, summaries.values());
            }
        });
    }
}
