package io.zookit.pipeline;

import io.zookit.model.Check;
import io.zookit.model.ErrorCode;
import io.zookit.operation.Extensions;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.memory.monitor.OwnDataBudget;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.session.StandaloneSessions;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Role;

/**
 * Connects the pipeline to a consensus that commits each transaction as soon as it is durable. The transactions of a cycle are staged, and
 * enter the log ring together at its end.
 */
final class StandalonePipeline implements Replication {
    private final Node node;
    private final StandaloneSessions sessions;
    private final ApplyStage apply;
    private final Extensions extensions;
    private final DataBudget dataBudget;
    private final ErrorCode reconfigError;

    StandalonePipeline(Node node, Recovery.Recovered<?> recovered, boolean reconfigEnabled) {
        this.node = node;
        SessionTracker tracker = node.newTracker((connection, session, nowNanos) -> {});
        sessions = new StandaloneSessions(
                node.server,
                node.parts.sessionIds(),
                tracker,
                node.newResponder(tracker),
                node.proposals,
                node.propose,
                node.replies);
        apply = node.newApplyStage((write, wallMillis) -> sessions.applied(write));

        extensions = node.newExtensions(() -> true);
        dataBudget = new OwnDataBudget(node.dataLimit);
        reconfigError = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        long mismatches = recovered.mismatchZxid() == 0 ? 0 : 1;
        node.server.metrics().gauge("digest_mismatches_count", () -> mismatches);
        node.server.metrics().gauge("digest_differs", () -> mismatches);
    }

    // ---- called by the consensus

    @Override
    public void roleChanged(Role role, long epoch) {
        node.tasks.addAndSchedule(() -> {
            node.server.role().become(role, epoch);
            long nowMillis = node.server.clock().monotonicMillis();
            sessions.tracker().begin(nowMillis);
            node.reaper.begin(nowMillis);
        });
    }

    @Override
    public void log(long zxid, byte[] record) {
        node.commit.logging(zxid);
        node.logQueue.add(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] bytes, int offset, int length) {
        node.commit.logging(zxid);
        node.logQueue.add(zxid, bytes, offset, length);
    }

    @Override
    public void committed(long zxid) {
        Check.state(
                zxid <= node.log.syncedZxid() || zxid <= node.commit.committedZxid(),
                "a transaction is committed before it is durable");
        node.commit.committed(zxid);
    }

    // ---- called by the pipeline

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        node.prepare.prepare(connection, request, request.xid());
    }

    @Override
    public void sync(ClientConnection connection, Request request) {
        node.responses.respondOrQueue(connection, request, node.proposals.lastZxid());
    }

    @Override
    public void runTimers(long nowMillis) {
        sessions.tracker().run(nowMillis);
        node.reaper.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return Math.min(sessions.tracker().nextDeadlineMillis(nowMillis), node.reaper.nextDeadlineMillis(nowMillis));
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return new MembershipAnswer.Refused(reconfigError, "this server has no ensemble");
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
