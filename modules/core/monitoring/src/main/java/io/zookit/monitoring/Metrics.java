package io.zookit.monitoring;

import io.zookit.model.Zxid;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricCatalog;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Samples;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.metrics.Metric;
import java.util.List;
import java.util.Map;

/**
 * Collects all metrics of the server. The metrics are defined in {@code metrics/metrics.txt}. One that is defined but
 * not measured is reported as 0, unless it is marked as optional.
 */
public final class Metrics {
    private final Statistics statistics;
    private final MetricRegistry registry;
    private final MetricCatalog catalogue = new MetricCatalog();
    private final Samples samples = new Samples(catalogue);

    public Metrics(Statistics statistics, MetricRegistry registry) {
        this.statistics = statistics;
        this.registry = registry;
    }

    /** Returns the values of {@code mntr} by name, without the {@code zk_} prefix. Call on the state thread. */
    public Map<String, Number> lines(ServerFacts facts, RuntimeFacts runtime) {
        Map<String, Number> lines = catalogue.lines(of(facts, runtime));
        lines.putAll(MetricCatalog.pluginLines(runtime.plugins()));
        return lines;
    }

    /** Converts measurements to the form that metrics plugins receive. Runs on the requesting thread. */
    List<Metric> samples(Measurements measurements, long nowMillis) {
        return samples.of(measurements, nowMillis);
    }

    /** Takes all measurements. Call on the state thread. */
    Measurements of(ServerFacts facts, RuntimeFacts runtime) {
        Measurements measurements = registry.measure();
        server(measurements, facts);
        ensemble(measurements, facts, runtime);
        catalogue.takeIn(measurements, runtime.plugins());
        if (runtime.openFilesMax() >= 0) {
            measurements.put("max_file_descriptor_count", runtime.openFilesMax());
        }
        if (runtime.openFiles() >= 0) {
            measurements.put("open_file_descriptor_count", runtime.openFiles());
        }
        return measurements;
    }

    /** Adds the general server metrics, most of which {@code srvr} and {@code wchs} also report. */
    private static void server(Measurements measurements, ServerFacts facts) {
        measurements.put("znode_count", facts.nodeCount());
        measurements.put("watch_count", facts.watchTotals().watches());
        measurements.put("avg_latency", facts.latency().average());
        measurements.put("min_latency", facts.latency().min());
        measurements.put("max_latency", facts.latency().max());
        measurements.put("outstanding_requests", facts.outstanding());
        measurements.put("num_alive_connections", facts.connectionCount());
        measurements.put("zxids_left_in_epoch", Zxid.COUNTER_MAX - Zxid.counter(facts.lastZxid()));
        measurements.put("log_hangs_millis", facts.logHangsMillis());
    }

    private void ensemble(Measurements measurements, ServerFacts facts, RuntimeFacts runtime) {
        EnsembleFacts ensemble = runtime.ensemble();
        if (ensemble == null) {
            return;
        }
        measurements.put("quorum_size", ensemble.voters());
        // Reported in every role, so that the counter does not drop to 0 when leadership is lost.
        measurements.put("proposal_count", statistics.proposalCount());
        ProposalSizes sizes = facts.proposalSizes();
        if (sizes != null) {
            measurements.put("min_proposal_size", sizes.min());
            measurements.put("max_proposal_size", sizes.max());
            measurements.put("last_proposal_size", sizes.last());
            measurements.put("synced_followers", ensemble.syncedFollowers());
            measurements.put("synced_non_voting_followers", ensemble.syncedNonVotingFollowers());
            measurements.put("synced_observers", ensemble.syncedObservers());
            measurements.put("pending_syncs", ensemble.pendingSyncs());
            measurements.put("learners", ensemble.learners());
        } else if (ensemble.learners() > 0) {
            // A follower that serves observers.
            measurements.put("synced_observers", ensemble.syncedObservers());
        }
    }
}
