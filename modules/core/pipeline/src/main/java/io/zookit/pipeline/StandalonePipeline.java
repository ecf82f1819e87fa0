package io.zookit.pipeline;

import io.zookit.model.Check;
import io.zookit.model.ErrorCode;
import io.zookit.operation.DataLimit;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberChange;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.memory.monitor.OwnDataBudget;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.session.StandaloneSessions;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;

/**
 * Connects the pipeline to a consensus that commits each transaction as soon as it is durable. The transactions of a cycle are staged, and
 * enter the log ring together at its end.
 */
final class StandalonePipeline implements Replication, Replica {
    private final StateComponents state;
    private final LogComponents log;
    private final WriteComponents writes;
    private final ResponseSequencer responses;
    private final StandaloneSessions sessions;
    private final ApplyStage apply;
    private final Extensions extensions;
    private final DataBudget dataBudget;

    /** @param mismatchZxid the first transaction whose digest differed during the recovery, or 0 */
    StandalonePipeline(
            StateComponents state,
            LogComponents log,
            DataLimit dataLimit,
            OutputComponents output,
            WriteComponents writes,
            long mismatchZxid) {
        this.state = state;
        this.log = log;
        this.writes = writes;
        responses = output.responses;
        SessionTracker tracker = writes.newTracker((connection, session, nowNanos) -> {});
        sessions = new StandaloneSessions(
                state.server,
                state.parts.sessionIds(),
                tracker,
                writes.newResponder(tracker),
                writes.proposals,
                writes.propose,
                output.replies);
        apply = writes.newApplyStage((write, wallMillis) -> sessions.applied(write));
        extensions = writes.newExtensions(() -> true);
        dataBudget = new OwnDataBudget(dataLimit);
        long mismatches = mismatchZxid == 0 ? 0 : 1;
        state.server.metrics().gauge("digest_mismatches_count", () -> mismatches);
        state.server.metrics().gauge("digest_differs", () -> mismatches);
    }

    /** Refuses every change of the members, with the error that ZooKeeper returns. */
    static MemberChange memberChange(boolean reconfigEnabled) {
        ErrorCode error = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        return (_, _) -> new MembershipAnswer.Refused(error, "this server has no ensemble");
    }

    // ---- called by the consensus

    @Override
    public void roleChanged(Role role, long epoch) {
        state.tasks.addAndSchedule(() -> {
            state.server.role().become(role, epoch);
            long nowMillis = state.server.clock().monotonicMillis();
            sessions.tracker().begin(nowMillis);
            writes.reaper.begin(nowMillis);
        });
    }

    @Override
    public void log(long zxid, byte[] record) {
        writes.commit.logging(zxid);
        log.queue.add(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] bytes, int offset, int length) {
        writes.commit.logging(zxid);
        log.queue.add(zxid, bytes, offset, length);
    }

    @Override
    public void committed(long zxid) {
        Check.state(
                zxid <= log.stage.syncedZxid() || zxid <= writes.commit.committedZxid(),
                "a transaction is committed before it is durable");
        writes.commit.committed(zxid);
    }

    // ---- called by the pipeline

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        writes.prepare.prepare(connection, request, request.xid());
    }

    @Override
    public void sync(ClientConnection connection, Request request) {
        responses.respondOrQueue(connection, request, writes.proposals.lastZxid());
    }

    @Override
    public void runTimers(long nowMillis) {
        sessions.tracker().run(nowMillis);
        writes.reaper.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return Math.min(sessions.tracker().nextDeadlineMillis(nowMillis), writes.reaper.nextDeadlineMillis(nowMillis));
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
