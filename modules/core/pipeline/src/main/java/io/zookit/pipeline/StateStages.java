package io.zookit.pipeline;

import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import io.zookit.operation.EventAccess;
import io.zookit.persistence.Recovery;
import io.zookit.pipeline.auth.AccessSubsystem;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.digest.DigestLog;
import io.zookit.pipeline.ensemble.DigestReports;
import io.zookit.pipeline.ensemble.EnsembleSubsystem;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.limits.SizeLimits;
import io.zookit.pipeline.memory.monitor.HeapSubsystem;
import io.zookit.pipeline.session.SessionSubsystem;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.LogSubsystem;
import io.zookit.pipeline.stage.prepare.WriteSubsystem;
import io.zookit.pipeline.stage.propose.ProposeSubsystem;
import io.zookit.pipeline.stage.reply.ReplySubsystem;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.tree.ChildListCache;

/**
 * Connects the subsystems that hold and change the server's state: the stages from PROPOSE to REPLY, the sessions and
 * the snapshots. Each subsystem builds its own parts, and is created after those that it calls.
 */
final class StateStages {
    final PipelineParts parts;
    final PipelineOptions options;
    final StateExecutor executor;
    final ServerContext server;
    final StateTaskQueue tasks;
    final RunQueue runQueue = new RunQueue();

    final AccessSubsystem access;
    final LimitSubsystem limits;
    final ReplySubsystem reply;
    final LogSubsystem log;
    final ProposeSubsystem propose;
    final EnsembleSubsystem members;
    final SessionSubsystem sessions;
    final WriteSubsystem writes;
    final CommitStage commit;
    final ApplyStage apply;
    final Snapshots snapshots;
    final HeapSubsystem heap;

    StateStages(
            PipelineParts parts,
            PipelineOptions options,
            StateExecutor executor,
            Recovery.Recovered<SessionRecovery> recovered,
            FatalErrorHandler fatal) {
        this.parts = parts;
        this.options = options;
        this.executor = executor;
        server = context(parts, options, recovered);
        tasks = new StateTaskQueue(executor::schedule);

        access = new AccessSubsystem(parts, options.skipAcl());
        limits = new LimitSubsystem(options.limits(), options.memory(), parts.clock(), this::watchBytesMax);
        boolean needsSasl = options.limits().requiredSchemes().contains(AuthenticateStage.SASL);
        reply = new ReplySubsystem(server, access, limits, runQueue, parts.audit(), needsSasl);
        LogGrowthCounter growth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        log = new LogSubsystem(server, parts, options, growth, () -> Snapshots.dataBytes(server.state()), fatal);
        propose = new ProposeSubsystem(
                server, parts.consensus(), options, access.control(), limits, log, recovered.lastZxid());
        members = new EnsembleSubsystem(server, parts, options, propose.outstanding(), reply.responses());
        sessions = new SessionSubsystem(
                server, parts, options.ensemble().sessionScope(), propose, reply.stage(), members, runQueue);
        writes = new WriteSubsystem(server, limits, reply, propose, members, sessions.owners());

        commit = new CommitStage(executor::schedule, recovered.lastZxid());
        DigestLog digests = new DigestLog(options.digest(), recovered.inStep());
        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        digests.onDifference(difference -> DigestReports.publish(members.attributes(), difference));
        EventAccess eventAccess = new EventAccess(access.control(), limits.violations());
        apply = new ApplyStage(
                server,
                propose.outstanding(),
                reply.responses(),
                sessions.lifecycle(),
                eventAccess,
                digests,
                parts.audit());
        snapshots = new Snapshots(
                server,
                log.diskSpace(),
                parts.storage(),
                growth,
                log::requestRoll,
                log::syncedZxid,
                executor::schedule,
                parts.workers(),
                parts.random(),
                new SnapshotOptions(options.snapshots(), options.retention(), options.digest()));
        snapshots.recoveredBlocks(recovered.fromBlocks());
        heap = new HeapSubsystem(server, options, limits, members, snapshots::retainedBytesMax);
    }

    private static ServerContext context(
            PipelineParts parts, PipelineOptions options, Recovery.Recovered<SessionRecovery> recovered) {
        SizeLimits sizes = options.limits().sizes();
        ChildListCache childLists = new ChildListCache(sizes.childLists(), sizes.childListBytes());
        ReplicaState state = new ReplicaState(
                recovered.tree(), recovered.sessions().table(), parts.random().nextLong(), childLists);
        state.history(recovered.sessions().history());
        Statistics statistics = new Statistics();
        long snapshotZxid = recovered.snapshotZxid();
        statistics.snapshotWritten(
                new SnapshotAt(snapshotZxid, parts.storage().snapshots().completedMillis(snapshotZxid)));
        EnsembleConsensus ensemble = parts.consensus() instanceof EnsembleConsensus member ? member : null;
        return new ServerContext(state, new ServerRole(ensemble == null), parts.clock(), statistics, ensemble);
    }

    private long watchBytesMax() {
        return heap.monitor().watchBytesMax();
    }

    void reload(PipelineOptions changed) {
        limits.reload(changed.limits(), changed.memory());
        heap.reload(changed.limits().sizes().heap());
        reply.responses().limits(limits.requests());
        propose.transactions().limits(limits.requests());
    }
}
