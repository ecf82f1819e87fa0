package io.zookit.simulator;

import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.NodeOptions;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import java.util.List;
import java.util.Set;

/** Configures the request pipeline with small limits, so that a few requests are enough to reach each limit. */
final class ReplicaOptions {
    private static final int REQUESTS = 64;
    private static final int TRANSACTIONS = 32;
    private static final int FRAME_BYTES_MAX = 1 << 20;
    /** Above this amount, large responses wait until clients have read earlier ones. */
    static final int UNREAD_BYTES_MAX = 256 << 10;

    private static final int SESSION_MILLIS_MIN = 100;
    private static final int SESSION_MILLIS_MAX = 10_000;
    private static final int HANDSHAKE_MILLIS = 2_000;
    private static final int SNAPSHOTS_RETAINED = 2;
    /**
     * The size of the buffer of recent changes. It holds only about ten changes, so that a change stream sometimes
     * resumes after the changes that it needs were discarded.
     */
    private static final int CHANGES_BYTES_MAX = 1 << 8;

    private static final int SWEEP_MILLIS = 60_000;

    private ReplicaOptions() {}

    /** Moves need more history. Its size varies from 2 to 128 KB, so that some runs exhaust it. */
    private static int changesBytes(SimulationOptions options) {
        return options.has(Feature.GATEWAY)
                ? 2_048 << options.choice("history for moves").below(7)
                : CHANGES_BYTES_MAX;
    }

    private static SnapshotPolicy snapshots(SimulationOptions options) {
        RestartRule afterReplay =
                options.fixed() == null && options.choice("restart rule").coin()
                        ? RestartRule.SNAPSHOT_WHEN_SERVING
                        : RestartRule.SNAPSHOT_AT_ONCE;
        return SnapshotPolicy.byTransactions(options.snapshotTransactions())
                .with(options.has(Feature.SNAPSHOT_AFTER_REPLAY) ? afterReplay : RestartRule.NONE);
    }

    static NodeOptions of(SimulationOptions options, long serverId) {
        return new NodeOptions(
                pipeline(options, serverId),
                Deployment.of(options).ensembleOptions(options),
                options.faults().contains(Fault.RECONFIG),
                new GatewayTrust(List.of(SimulatedAuthScheme.identity(GatewayScenario.TRUSTED)), false));
    }

    /** A required certificate protects the data, and is the transport's concern. */
    private static Limits limits(SimulationOptions options) {
        Limits none = Limits.none();
        return new Limits(
                AdmissionScenario.requiresCredentials(options)
                        ? new RequiredCredentials(Set.of(), RequiredCredentials.Certificate.ALL_CLIENTS)
                        : none.credentials(),
                none.enforceQuota(),
                none.largeRequestBytes(),
                none.waitMillisMax(),
                none.staleness(),
                none.watchesPerConnection(),
                none.ephemeralsPerSession(),
                none.freeSpace(),
                none.connections(),
                none.rates(),
                none.sizes(),
                none.capacityError());
    }

    private static PipelineOptions pipeline(SimulationOptions options, long serverId) {
        return new PipelineOptions(
                REQUESTS,
                TRANSACTIONS,
                FRAME_BYTES_MAX,
                FRAME_BYTES_MAX,
                UNREAD_BYTES_MAX,
                SESSION_MILLIS_MIN,
                SESSION_MILLIS_MAX,
                HANDSHAKE_MILLIS,
                HANDSHAKE_MILLIS,
                0,
                0,
                snapshots(options),
                RetentionPolicy.ofCount(SNAPSHOTS_RETAINED),
                changesBytes(options),
                false,
                true,
                true,
                new ReaperPolicy(SWEEP_MILLIS, SWEEP_MILLIS, 0),
                limits(options),
                new SimulatedRuntimeInfo(serverId));
    }
}
