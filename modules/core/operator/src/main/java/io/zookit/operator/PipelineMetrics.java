package io.zookit.operator;

import io.zookit.integrity.DataRepair;
import io.zookit.integrity.DataState;
import io.zookit.monitoring.QuotaMetrics;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.persistence.Recovery;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.spi.ServerClock;

/** Collects the metrics that the pipeline's components keep, and those of the startup. Read on the state thread. */
final class PipelineMetrics {
    private final long beganMillis;
    private final long wallOffsetMillis;
    private final long replayed;
    private final long snapshotMillis;
    private final long tookMillis;
    private final boolean recoveredMismatch;

    PipelineMetrics(ServerClock clock, Recovery.Recovered<SessionRecovery> recovered) {
        this.beganMillis = clock.monotonicMillis();
        this.wallOffsetMillis = clock.wallMillis() - beganMillis;
        this.replayed = recovered.replayed();
        this.snapshotMillis = recovered.snapshotMillis();
        this.tookMillis = recovered.tookMillis();
        this.recoveredMismatch = recovered.mismatchZxid() != 0;
    }

    /** Converts a time of the monotonic clock to the wall clock as it was set at startup. */
    long wallMillis(long monotonicMillis) {
        return monotonicMillis + wallOffsetMillis;
    }

    void writeTo(Measurements measurements, PipelineFacts facts) {
        ReplicaState state = facts.state();
        QuotaMetrics.writeTo(measurements, state.tree());
        measurements.put("ttl_node_created_count", state.tree().ttlZnodesCreated());
        measurements.put("ttl_node_deleted_count", state.tree().ttlZnodesDeleted());
        measurements.put(
                "response_packet_get_children_cache_hits", state.childLists().hits());
        measurements.put(
                "response_packet_get_children_cache_misses", state.childLists().misses());
        measurements.put("ephemerals_count", state.tree().ephemeralCount());
        measurements.put("approximate_data_size", state.tree().approximateDataBytes());
        measurements.put("global_sessions", state.sessions().size());
        measurements.put("local_sessions", state.localSessions().size());
        measurements.put("uptime", facts.core().parts.clock().monotonicMillis() - beganMillis);
        long mismatchesAtStartup = recoveredMismatch ? 1 : 0;
        measurements.put(
                "digest_mismatches_count",
                facts.ensemble() == null
                        ? mismatchesAtStartup
                        : facts.ensemble().digests().mismatches());
        DataRepair repair = facts.core().parts.repair();
        measurements.put("data_untrusted", facts.dataState().isTrusted() ? 0 : 1);
        measurements.put("data_at_risk", facts.dataState() == DataState.AT_RISK ? 1 : 0);
        measurements.put("data_check_count", repair.checkCount());
        measurements.put("data_damage_count", repair.damageCount());
        measurements.put("data_repair_count", repair.repairCount());
        measurements.put(
                "bytes_received_count",
                facts.bytesReceived() - facts.statistics().bytesBeforeReset());
        measurements.put("auth_failed_count", facts.core().authenticate.denials());
        measurements.put("connection_drop_probability", facts.core().connectRate.dropProbability());
        measurements.put("startup_txns_loaded", once(replayed));
        measurements.put("startup_snap_load_time", once(snapshotMillis));
        measurements.put("startup_txns_load_time", once(tookMillis - snapshotMillis));
        measurements.put("dbinittime", once(tookMillis));
        facts.core().heap.writeTo(measurements);
        facts.historyMillis().ifPresent(millis -> measurements.put("history_reach_seconds", millis / 1000));
        long room = facts.core().diskSpace.bytesBeforeFloor();
        if (room != Long.MAX_VALUE) {
            measurements.put("bytes_before_free_space_floor", room);
            measurements.put(
                    "snapshot_bytes_before_free_space_floor",
                    facts.core().diskSpace.snapshotBytesBeforeFloor());
            measurements.put(
                    "log_bytes_before_free_space_floor", facts.core().diskSpace.logBytesBeforeFloor());
        }
        if (facts.ensemble() != null) {
            facts.ensemble().writeTo(measurements);
        }
    }

    /** Returns a summary of one sample, for a value that is measured only at startup. */
    private static Summary once(long value) {
        Summary summary = new Summary();
        summary.add(value);
        return summary;
    }
}
