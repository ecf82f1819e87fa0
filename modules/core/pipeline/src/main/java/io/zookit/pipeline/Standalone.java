package io.zookit.pipeline;

import io.zookit.model.Check;
import io.zookit.operation.Extensions;
import io.zookit.pipeline.cycle.ConsensusIntake;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.memory.monitor.OwnDataBudget;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.session.StandaloneSessions;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.prepare.WriteRoute;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
import java.util.List;

/**
 * Connects the pipeline to a consensus that commits each transaction as soon as it is durable. The transactions of a cycle are staged, and
 * enter the log ring together at its end.
 */
public final class Standalone implements Replication, Replica {
    private final PipelineCore core;
    private final StandaloneSessions sessions;
    private final ConsensusIntake intake;
    private final Extensions extensions;
    private final DataBudget dataBudget;

    public Standalone(PipelineCore core) {
        this.core = core;
        SessionTracker tracker = core.newTracker((connection, session, nowNanos) -> {});
        sessions = new StandaloneSessions(
                core.server,
                core.parts.sessionIds(),
                tracker,
                core.newResponder(tracker),
                core.proposals,
                core.propose,
                core.replies);
        ApplyStage apply = core.newApplyStage((write, wallMillis) -> sessions.applied(write));
        intake = new ConsensusIntake(core.tasks, core.commit, apply, () -> false);
        extensions = core.newExtensions(() -> true);
        dataBudget = new OwnDataBudget(core.dataLimit);
    }

    // ---- called by the consensus

    @Override
    public void roleChanged(Role role, long epoch) {
        core.tasks.addAndSchedule(() -> {
            core.server.role().become(role, epoch);
            long nowMillis = core.server.clock().monotonicMillis();
            sessions.tracker().begin(nowMillis);
            core.reaper.begin(nowMillis);
        });
    }

    @Override
    public void log(long zxid, byte[] record) {
        core.commit.logging(zxid);
        core.log.queue().add(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] bytes, int offset, int length) {
        core.commit.logging(zxid);
        core.log.queue().add(zxid, bytes, offset, length);
    }

    @Override
    public void committed(long zxid) {
        Check.state(
                zxid <= core.log.syncedZxid() || zxid <= core.commit.committedZxid(),
                "a transaction is committed before it is durable");
        core.commit.committed(zxid);
    }

    // ---- called by the pipeline

    @Override
    public Replica replica() {
        return this;
    }

    @Override
    public ConsensusIntake intake() {
        return intake;
    }

    @Override
    public WriteRoute writes() {
        return core.proposer;
    }

    @Override
    public StandaloneSessions sessions() {
        return sessions;
    }

    @Override
    public Extensions extensions() {
        return extensions;
    }

    @Override
    public DataBudget dataBudget() {
        return dataBudget;
    }

    @Override
    public List<TimedTask> timers() {
        return List.of(sessions.tracker(), core.reaper);
    }
}
