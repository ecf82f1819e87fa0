package io.zookit.member;

import io.zookit.member.forward.RequestForwarder;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.state.MemberRole;
import io.zookit.member.write.LeaderRequestHandler;
import io.zookit.model.ErrorCode;
import io.zookit.operation.Extensions;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.Replication;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.spi.consensus.Replica;

/**
 * The part of the request pipeline that only an ensemble member has. The leader prepares the writes of its clients, and a learner forwards
 * them to the leader.
 */
public final class MemberPipeline implements Replication {
    private final PipelineCore core;
    private final Member member;
    private final MemberRole role;
    private final MemberSessions sessions;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;

    MemberPipeline(PipelineCore core, Member member) {
        this.core = core;
        this.member = member;
        this.role = member.role;
        this.sessions = member.sessions();
        this.forwarder = member.forwarder;
        this.leader = member.leader;
    }

    // ---- the requests of this server's clients, on the state thread

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        Request filtered = sessions.filter(connection, request);
        RequestBody body = request.body();
        if (!filtered.needsLeader()) {
            respondHere(connection, filtered);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else if (!role.forwards()) {
            core.prepare.prepare(connection, request, connection.protocol().cxid(request.xid()));
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            respondHere(connection, request.refused(ErrorCode.MARSHALLING_ERROR));
        } else if (body.usesExtension() && !member.extensions.isLeaderCapable()) {
            core.replies.disconnect(connection);
            core.responses.done(connection, request);
        } else {
            forwarder.forward(connection, request);
        }
    }

    /** Even the leader waits, until a quorum has confirmed its leadership. A shadow sends nothing to the leader. */
    @Override
    public void sync(ClientConnection connection, Request request) {
        if (sessions.isShadow()) {
            respondHere(connection, request);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else {
            forwarder.sync(connection, request);
        }
    }

    private void respondHere(ClientConnection connection, Request request) {
        core.responses.respondOrQueue(connection, request);
    }

    @Override
    public boolean holdsRequests(ClientConnection connection) {
        return member.retention.waitsForLeader(connection)
                || (connection.session() == null && member.secret != null && member.secret.holdsConnects());
    }

    @Override
    public boolean pollInterruption() {
        return member.retention.pollElection();
    }

    // ---- the duties of each cycle, on the state thread

    /** A learner's request must see every transaction that was committed before it was sent. */
    @Override
    public boolean mustApplyAll() {
        return leader.hasQueued();
    }

    @Override
    public void continueRequests(long nowMillis) {
        leader.processQueued();
        member.retention.run(nowMillis);
        if (member.secret != null) {
            member.secret.run(nowMillis);
        }
    }

    @Override
    public void runTimers(long nowMillis) {
        member.leases.run(nowMillis);
        sessions.tracker().run(nowMillis);
        core.reaper.run(nowMillis);
        member.readOnly.run(nowMillis);
        member.voters.run(nowMillis);
        member.divergence.run(nowMillis);
        member.mailbox.run(nowMillis);
        member.largeWrites.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next = leader.nextDeadlineMillis(nowMillis);
        next = Math.min(next, member.retention.nextDeadlineMillis(nowMillis));
        if (member.secret != null) {
            next = Math.min(next, member.secret.nextDeadlineMillis(nowMillis));
        }
        next = Math.min(next, member.leases.nextDeadlineMillis(nowMillis));
        next = Math.min(next, sessions.tracker().nextDeadlineMillis(nowMillis));
        next = Math.min(next, core.reaper.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.readOnly.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.voters.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.divergence.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.mailbox.nextDeadlineMillis(nowMillis));
        return Math.min(next, member.largeWrites.nextDeadlineMillis(nowMillis));
    }

    @Override
    public void cycleEnded() {
        member.consensus.roundEnded();
    }

    // ---- the components that the rest of the pipeline uses

    @Override
    public Replica replica() {
        return member.replica;
    }

    @Override
    public ApplyStage apply() {
        return member.apply;
    }

    @Override
    public MemberSessions sessions() {
        return sessions;
    }

    @Override
    public Extensions extensions() {
        return member.extensions();
    }

    @Override
    public DataBudget dataBudget() {
        return member.voters;
    }

    @Override
    public LargeWriteGate largeWrites() {
        return member.largeWrites.gate();
    }
}
