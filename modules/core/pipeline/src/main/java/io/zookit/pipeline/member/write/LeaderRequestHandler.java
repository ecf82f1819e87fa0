package io.zookit.pipeline.member.write;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.pipeline.member.write.LearnerRequest.CreateSession;
import io.zookit.pipeline.member.write.LearnerRequest.Dropped;
import io.zookit.pipeline.member.write.LearnerRequest.Malformed;
import io.zookit.pipeline.member.write.LearnerRequest.Move;
import io.zookit.pipeline.member.write.LearnerRequest.Revalidation;
import io.zookit.pipeline.member.write.LearnerRequest.Sync;
import io.zookit.pipeline.member.write.LearnerRequest.Write;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Handles the requests that learners send to the leader. Queues them in order until there is a proposal credit, and then passes each
 * write to the same {@link PrepareStage} as the writes of the leader's own clients.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LeaderRequestHandler {
    private final MemberRole role;
    private final MemberContext server;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final PrepareStage prepare;
    private final SessionOwners owners;
    private final Operations operations;

    private final LearnerRequestQueue waiting;

    public LeaderRequestHandler(
            MemberContext server,
            OutstandingProposals proposals,
            ProposeStage propose,
            PrepareStage prepare,
            SessionOwners owners,
            Operations operations,
            LearnerRequestQueue waiting) {
        this.waiting = waiting;
        this.operations = operations;
        this.role = server.role();
        this.server = server;
        this.proposals = proposals;
        this.propose = propose;
        this.prepare = prepare;
        this.owners = owners;
    }

    /** Queues a request that a learner has forwarded. {@link #processQueued} continues with it. */
    public void requested(long learner, ForwardedRequest request) {
        if (!role.leads()) {
            return;
        }
        long sessionId = request.sessionId();
        int cxid = request.cxid();
        if (request.opCode() == SessionMove.OP_CODE) {
            owners.moveQueued(sessionId);
        }
        if (request.opCode() == OpCode.SYNC.code()) {
            waiting.add(new Sync(learner));
        } else if (request.opCode() == OpCode.CLOSE_SESSION.code()) {
            // Without the identities, which it does not need, a close always fits.
            waiting.add(new Write(learner, new ForwardedRequest(sessionId, cxid, request.opCode(), new byte[0], null)));
        } else if (!waiting.offer(request, decode(learner, request))) {
            waiting.add(new Dropped(learner, sessionId, cxid));
        }
    }

    private static LearnerRequest decode(long learner, ForwardedRequest request) {
        long sessionId = request.sessionId();
        int cxid = request.cxid();
        if (request.opCode() == SessionMove.OP_CODE) {
            SessionMove move = SessionMove.decode(request).orElse(null);
            return move == null ? new Malformed(sessionId, cxid, ErrorCode.UNIMPLEMENTED) : new Move(learner, move);
        }
        if (request.opCode() == OpCode.CREATE_SESSION.code()) {
            return request.body().length < Integer.BYTES
                    ? new Malformed(sessionId, cxid, ErrorCode.MARSHALLING_ERROR)
                    : new CreateSession(
                            learner,
                            sessionId,
                            cxid,
                            JuteReader.of(request.body()).readInt());
        }
        return new Write(learner, request);
    }

    /** Queues a session revalidation, in order with the learner's earlier requests. */
    public void revalidate(long learner, long sessionId, int timeoutMillis) {
        if (role.leads()) {
            owners.revalidationQueued(sessionId, timeoutMillis);
            waiting.add(new Revalidation(learner, sessionId, timeoutMillis));
            processQueued();
        }
    }

    /** Sends the revalidation responses that are due, and processes as many queued requests as learners get credits. */
    public void processQueued() {
        owners.respondToRevalidations();
        // The other half of the unused credits is for this server's own clients.
        for (int left = (proposals.unusedCredits() + 1) / 2;
                left > 0 && !waiting.isEmpty() && proposals.hasCredit();
                left--) {
            process(waiting.remove());
        }
    }

    private void process(LearnerRequest request) {
        switch (request) {
            case Write write -> prepareWrite(write.learner(), write.request());
            case Dropped write -> {
                boolean isOwner = owners.claim(write.learner(), write.sessionId());
                prepare.reject(
                        write.sessionId(), write.cxid(), isOwner ? prepare.capacityError() : ErrorCode.SESSION_MOVED);
            }
            case Sync sync -> server.ensemble().handle(new ConsensusEvent.Sync(sync.learner()));
            case CreateSession create ->
                propose.propose(
                        propose.nextHeader(create.sessionId(), create.cxid()),
                        owners.createFor(create.learner(), create.sessionId(), create.timeoutMillis()));
            case Move move -> owners.move(move.learner(), move.move());
            case Revalidation check -> owners.revalidate(check.learner(), check.sessionId(), check.timeoutMillis());
            case Malformed malformed -> prepare.reject(malformed.sessionId(), malformed.cxid(), malformed.error());
        }
    }

    private void prepareWrite(long learner, ForwardedRequest request) {
        long sessionId = request.sessionId();
        int cxid = request.cxid();
        Operation<?> operation = operations.find(request.opCode());
        Request decoded =
                operation == null ? null : Request.decode(operation, cxid, ByteBuffer.wrap(request.body()), 0, false);
        if (!(decoded instanceof WriteRequest<?> write)) {
            prepare.reject(sessionId, cxid, ErrorCode.UNIMPLEMENTED);
        } else if (!owners.claim(learner, sessionId)) {
            prepare.reject(sessionId, cxid, ErrorCode.SESSION_MOVED);
        } else {
            List<Id> identities = Objects.requireNonNullElse(request.ids(), List.of());
            prepare.prepare(sessionId, cxid, owners.writer(sessionId), identities, write, null);
        }
    }

    /** Returns the given time if a queued request can be processed now, and {@link Long#MAX_VALUE} otherwise. */
    public long nextDeadlineMillis(long nowMillis) {
        return hasQueued() && proposals.hasCredit() ? nowMillis : Long.MAX_VALUE;
    }

    /** Returns whether requests of learners are queued. */
    public boolean hasQueued() {
        return !waiting.isEmpty();
    }

    /** Discards the queue when the role ends. Learners send their requests to the next leader. */
    public void end() {
        waiting.clear();
    }
}
