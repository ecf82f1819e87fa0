package io.zookit.pipeline.stage.prepare;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.propose.TxnFactory;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerRole;
import java.util.function.BooleanSupplier;

/**
 * Starts the requests that the leader must order. A leader or a standalone server proposes a write, and a learner
 * forwards it. The caller has checked that a proposal credit is available.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class WritePath {
    private final ServerRole role;
    private final TxnFactory txnFactory;
    private final ProposeStage propose;
    private final OutstandingProposals proposals;
    private final RequestForwarder forwarder;
    private final ResponseSequencer responses;
    private final ReplyStage replies;
    private final BooleanSupplier leaderHasExtensions;

    public WritePath(
            ServerRole role,
            TxnFactory txnFactory,
            ProposeStage propose,
            OutstandingProposals proposals,
            RequestForwarder forwarder,
            ResponseSequencer responses,
            ReplyStage replies,
            BooleanSupplier leaderHasExtensions) {
        this.role = role;
        this.txnFactory = txnFactory;
        this.propose = propose;
        this.proposals = proposals;
        this.forwarder = forwarder;
        this.responses = responses;
        this.replies = replies;
        this.leaderHasExtensions = leaderHasExtensions;
    }

    /** Starts a write. The connection gets the response when the transaction has been applied on this server. */
    void write(ClientConnection connection, WriteRequest<?> request) {
        RequestBody body = request.body();
        if (!role.forwards()) {
            int cxid = role.isStandalone() ? request.xid() : connection.cxid(request.xid());
            TxnHeader header = propose.nextHeader(connection.sessionId(), cxid);
            Txn txn = txnFactory.prepare(connection.session(), request, header, connection.identities());
            propose.propose(header, txn, connection, request);
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            responses.respondOrQueue(connection, request.refused(ErrorCode.MARSHALLING_ERROR), InFlight.AT_FRONT);
        } else if (body.usesExtension() && !leaderHasExtensions.getAsBoolean()) {
            replies.disconnect(connection);
            responses.done(connection, request);
        } else {
            forwarder.forward(connection, request);
        }
    }

    /** Starts a sync. In an ensemble even the leader waits, until a quorum has confirmed its leadership. */
    void sync(ClientConnection connection, Request request) {
        if (role.isStandalone()) {
            responses.respondOrQueue(connection, request, proposals.lastZxid());
        } else {
            forwarder.sync(connection, request);
        }
    }
}
