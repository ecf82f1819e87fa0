package io.zookit.member.write;

import io.zookit.member.session.SessionOwners;
import io.zookit.member.state.MemberContext;
import io.zookit.member.state.MemberRole;
import io.zookit.member.state.MoveRecords;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.propose.TxnFactory;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The PREPARE stage for the requests that learners send to the leader. Queues them in order until there is a proposal
 * credit, and turns each write into a transaction.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LeaderRequestHandler implements TimedTask {
    private final MemberRole role;
    private final MemberContext server;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final TxnFactory txnFactory;
    private final SessionOwners owners;
    private final Operations operations;

    private final LearnerRequestQueue waiting;

    public LeaderRequestHandler(
            MemberContext server,
            OutstandingProposals proposals,
            ProposeStage propose,
            TxnFactory txnFactory,
            SessionOwners owners,
            Operations operations,
            LearnerRequestQueue waiting) {
        this.waiting = waiting;
        this.operations = operations;
        this.role = server.role();
        this.server = server;
        this.proposals = proposals;
        this.propose = propose;
        this.txnFactory = txnFactory;
        this.owners = owners;
    }

    /** Queues a request that a learner has forwarded. */
    public void requested(long learner, ForwardedRequest request) {
        if (!role.leads()) {
            return;
        }
        long sessionId = request.sessionId();
        int cxid = request.cxid();
        if (request.opCode() == MoveRecords.OP_CODE) {
            owners.moveQueued(sessionId);
        }
        if (request.opCode() == OpCode.SYNC.code()) {
            waiting.add(() -> server.ensemble().syncFor(learner));
        } else if (request.opCode() == OpCode.CLOSE_SESSION.code()) {
            // Without the identities, which it does not need, a close always fits.
            ForwardedRequest close = new ForwardedRequest(sessionId, cxid, request.opCode(), new byte[0], null);
            waiting.add(() -> process(learner, close));
        } else if (!waiting.offer(request, () -> process(learner, request))) {
            waiting.add(() -> refuse(learner, sessionId, cxid));
        }
    }

    /** Proposes the error for a write that did not fit. A learner expects a transaction for each of its writes. */
    private void refuse(long learner, long sessionId, int cxid) {
        boolean hasMoved = !owners.claim(learner, sessionId);
        propose.propose(
                propose.nextHeader(sessionId, cxid),
                TxnFactory.rejected(hasMoved ? ErrorCode.SESSION_MOVED : txnFactory.capacityError()));
    }

    /** Sends the revalidation responses that are due, and processes as many queued requests as learners get credits. */
    public void processQueued() {
        owners.respondToRevalidations();
        // The other half of the unused credits is for this server's own clients.
        for (int left = (proposals.unusedCredits() + 1) / 2;
                left > 0 && !waiting.isEmpty() && proposals.hasCredit();
                left--) {
            waiting.remove().run();
        }
    }

    @Override
    public void run(long nowMillis) {
        processQueued();
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return hasQueued() && proposals.hasCredit() ? nowMillis : Long.MAX_VALUE;
    }

    /** Returns whether requests of learners are queued. */
    public boolean hasQueued() {
        return !waiting.isEmpty();
    }

    private void process(long learner, ForwardedRequest request) {
        // The body of a move is the session timeout. A conditional move adds the zxid of its cursor.
        if (request.opCode() == MoveRecords.OP_CODE && request.body().length == Integer.BYTES) {
            owners.move(
                    learner, request.sessionId(), JuteReader.of(request.body()).readInt(), request.cxid());
            return;
        }
        if (request.opCode() == MoveRecords.OP_CODE && request.body().length == Integer.BYTES + Long.BYTES) {
            JuteReader body = JuteReader.of(request.body());
            owners.moveIfLatest(learner, request.sessionId(), body.readInt(), request.cxid(), body.readLong());
            return;
        }
        TxnHeader header = propose.nextHeader(request.sessionId(), request.cxid());
        propose.propose(header, transaction(learner, request, header));
    }

    private Txn transaction(long learner, ForwardedRequest request, TxnHeader header) {
        if (request.opCode() == OpCode.CREATE_SESSION.code()) {
            return request.body().length < Integer.BYTES
                    ? TxnFactory.rejected(ErrorCode.MARSHALLING_ERROR)
                    : owners.createFor(
                            learner,
                            request.sessionId(),
                            JuteReader.of(request.body()).readInt());
        }
        Operation<?> operation = operations.find(request.opCode());
        if (operation == null
                || !(Request.decode(operation, request.cxid(), ByteBuffer.wrap(request.body()), 0, false)
                        instanceof WriteRequest<?> write)) {
            return TxnFactory.rejected(ErrorCode.UNIMPLEMENTED);
        }
        if (!owners.claim(learner, request.sessionId())) {
            return TxnFactory.rejected(ErrorCode.SESSION_MOVED);
        }
        return txnFactory.prepare(
                owners.writer(request.sessionId()), write, header, request.ids() == null ? List.of() : request.ids());
    }

    /** Queues a session revalidation, in order with the learner's earlier requests. */
    public void revalidate(long learner, long sessionId, int timeoutMillis) {
        if (role.leads()) {
            owners.revalidationQueued(sessionId, timeoutMillis);
            waiting.add(() -> owners.revalidate(learner, sessionId, timeoutMillis));
            processQueued();
        }
    }

    /** Discards the queue when the role ends. Learners send their requests to the next leader. */
    public void end() {
        waiting.clear();
    }
}
