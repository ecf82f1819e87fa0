package io.zookit.pipeline;

import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.SnapshotStatistics;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.snapshotting.Recovery;
import io.zookit.snapshotting.SnapshotPolicy;

/** Builds the snapshots, and the monitor of the disk space that they share with the log. */
final class SnapshotComponents {
    final LogGrowthCounter growth;
    final DiskSpaceMonitor diskSpace;
    final Snapshots snapshots;

    /** @param snapshotTaken runs on any thread when a snapshot is complete */
    SnapshotComponents(StateComponents state, LogStage log, Recovery.Recovered<?> recovered, Runnable snapshotTaken) {
        PipelineParts parts = state.parts;
        PipelineOptions options = state.options;
        ServerContext server = state.server;
        growth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        diskSpace = new DiskSpaceMonitor(
                parts.storage(), growth, options.limits().freeSpace(), server.state()::snapshotBytes);
        long snapshotZxid = recovered.snapshotZxid();
        // The time of the file may have been renewed.
        SnapshotAt loaded = new SnapshotAt(
                snapshotZxid,
                Math.min(parts.storage().snapshots().completedMillis(snapshotZxid), recovered.firstReplayedMillis()));
        SnapshotPolicy policy = server.role().isStandalone() && parts.repair().holdsMemberData()
                ? options.snapshots().forMemberDataRunningStandalone()
                : options.snapshots();
        snapshots = new Snapshots(
                server,
                diskSpace,
                parts.storage(),
                growth,
                new Snapshots.Hooks(
                        log::requestRoll,
                        log::zxidBeforeRoll,
                        parts.repair()::releaseLog,
                        log::syncedZxid,
                        state.executor::schedule,
                        snapshotTaken),
                new SnapshotStatistics(server, loaded),
                parts.workers(),
                parts.random(),
                new SnapshotOptions(policy, options.retention(), options.digest()));
        snapshots.recoveredBlocks(recovered.fromBlocks());
    }
}
