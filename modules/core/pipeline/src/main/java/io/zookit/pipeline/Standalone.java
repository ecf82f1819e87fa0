package io.zookit.pipeline;

import io.zookit.model.Check;
import io.zookit.operation.Extensions;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.memory.monitor.OwnDataBudget;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.session.StandaloneSessions;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;

/**
 * Connects the pipeline to a consensus that commits each transaction as soon as it is durable. The transactions of a cycle are staged, and
 * enter the log ring together at its end.
 */
public final class Standalone implements Replication, Replica {
    private final PipelineCore core;
    private final StandaloneSessions sessions;
    private final ApplyStage apply;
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
        apply = core.newApplyStage((write, wallMillis) -> sessions.applied(write));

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
        core.logQueue.add(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] bytes, int offset, int length) {
        core.commit.logging(zxid);
        core.logQueue.add(zxid, bytes, offset, length);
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
    public void write(ClientConnection connection, WriteRequest<?> request) {
        core.prepare.prepare(connection, request, request.xid());
    }

    @Override
    public void sync(ClientConnection connection, Request request) {
        core.responses.respondOrQueue(connection, request, core.proposals.lastZxid());
    }

    @Override
    public void runTimers(long nowMillis) {
        sessions.tracker().run(nowMillis);
        core.reaper.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return Math.min(sessions.tracker().nextDeadlineMillis(nowMillis), core.reaper.nextDeadlineMillis(nowMillis));
    }

    @Override
    public Replica replica() {
        return this;
    }

    @Override
    public ApplyStage apply() {
        return apply;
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
}
