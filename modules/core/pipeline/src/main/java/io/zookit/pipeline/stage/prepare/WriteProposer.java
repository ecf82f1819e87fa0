package io.zookit.pipeline.stage.prepare;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.propose.TxnFactory;
import io.zookit.pipeline.stage.reply.ResponseSequencer;

/**
 * Validates a write of a local client, and proposes its transaction.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class WriteProposer implements WriteRoute {
    private final TxnFactory txnFactory;
    private final ProposeStage propose;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;

    public WriteProposer(
            TxnFactory txnFactory, ProposeStage propose, OutstandingProposals proposals, ResponseSequencer responses) {
        this.txnFactory = txnFactory;
        this.propose = propose;
        this.proposals = proposals;
        this.responses = responses;
    }

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        write(connection, request, request.xid());
    }

    /** Proposes a write under the given cxid. */
    public void write(ClientConnection connection, WriteRequest<?> request, int cxid) {
        TxnHeader header = propose.nextHeader(connection.sessionId(), cxid);
        Txn txn = txnFactory.prepare(connection.session(), request, header, connection.identities());
        propose.propose(header, txn, connection, request);
    }

    @Override
    public void sync(ClientConnection connection, Request request) {
        responses.respondOrQueue(connection, request, proposals.lastZxid());
    }
}
