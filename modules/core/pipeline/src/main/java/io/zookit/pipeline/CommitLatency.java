package io.zookit.pipeline;

import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;

/** Measures the time from the creation of a transaction until this member applies it. On a learner, that depends on two clocks. */
final class CommitLatency {
    private final Summary all;
    private final Summary asLeader;
    private final Summary asLearner;

    CommitLatency(MetricRegistry metrics) {
        all = metrics.summary("propagation_latency");
        asLeader = metrics.summary("quorum_ack_latency");
        asLearner = metrics.summary("commit_propagation_latency");
        metrics.gauge("commit_count", asLeader::count);
        metrics.gauge("learner_commit_received_count", asLearner::count);
    }

    void add(long millis, boolean leads) {
        long latency = Math.max(0, millis);
        all.add(latency);
        (leads ? asLeader : asLearner).add(latency);
    }
}
