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
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the pipeline to a consensus that commits each transaction as soon as it is durable. The transactions of a cycle are staged, and
 * enter the log ring together at its end.
 */
final class StandalonePipeline implements Replication, Replica {
    private static final Logger LOG = LoggerFactory.getLogger(StandalonePipeline.class);
    private static final long LEASE_CHECK_MILLIS = 100;

    private final StateComponents state;
    private final LogComponents log;
    private final WriteComponents writes;
    private final ResponseSequencer responses;
    private final StandaloneSessions sessions;
    private final ApplyStage apply;
    private final Extensions extensions;
    private final DataBudget dataBudget;
    private final ReplyStage replies;

    /** Returns the current term of the lease, if the storage has one. */
    private final @Nullable LongSupplier lease;

    /** The term of the lease in which this server serves, 0 while it has no lease, or -1 until it has started. */
    private long leaseTerm = -1;

    private long epoch;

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
        replies = output.replies;
        lease = state.parts.repair().lease();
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
            this.epoch = epoch;
            leaseTerm = lease == null ? 1 : Math.max(1, lease.getAsLong());
            begin(role);
        });
    }

    private void begin(Role role) {
        state.server.role().become(role, epoch);
        long nowMillis = state.server.clock().monotonicMillis();
        sessions.tracker().begin(nowMillis);
        writes.reaper.begin(nowMillis);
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

    /** A request that has arrived before a check of a valid lease cannot miss a successor's write, however late its response is. */
    @Override
    public void requestsReceived() {
        long term = lease == null || leaseTerm < 0 ? leaseTerm : lease.getAsLong();
        if (term == leaseTerm) {
            return;
        }
        if (leaseTerm != 0) {
            LOG.warn("The lease of the database has ended. Disconnecting all clients until it is renewed");
            state.server.role().become(Role.LOOKING, epoch);
            sessions.tracker().end();
            writes.reaper.end();
            state.server.connections().forEach(replies::disconnect);
        }
        leaseTerm = term;
        if (term != 0) {
            LOG.info("The lease of the database is renewed. Serving clients, and restarting all session timeouts");
            begin(Role.LEADING);
        }
    }

    @Override
    public void runTimers(long nowMillis) {
        sessions.tracker().run(nowMillis);
        writes.reaper.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next =
                Math.min(sessions.tracker().nextDeadlineMillis(nowMillis), writes.reaper.nextDeadlineMillis(nowMillis));
        return lease == null ? next : Math.min(next, nowMillis + LEASE_CHECK_MILLIS);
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
