package io.zookit.pipeline.stage.prepare;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.AccessCheck;
import io.zookit.operation.AccessControl;
import io.zookit.operation.DataLimit;
import io.zookit.operation.MemberChange;
import io.zookit.operation.PrepareContext;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The PREPARE stage. Turns a write into a transaction by validating it against the state that includes all proposed transactions. A write
 * that fails becomes a rejection transaction. Only the leader runs this stage, for its own clients and for those of the learners.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PrepareStage {
    /**
     * The minimum value of the limit on a transaction's ACL size. Apache ZooKeeper can read log records that exceed its
     * request size limit by this many bytes.
     */
    private static final int ACL_BYTES_MIN = 1 << 10;

    private final ReplicaState state;
    private final ProposeStage propose;
    private final AccessControl access;
    private RequestLimits limits;
    private final DataLimit dataLimit;
    private final boolean extendedTypes;
    private final long aclBytesMax;
    private final MemberChange members;

    /**
     * Creates the stage.
     *
     * @param frameBytesMax the maximum size of a request. The ACLs of its transaction may add the same amount,
     *     which the servers and tools of Apache ZooKeeper can still read.
     */
    public PrepareStage(
            ReplicaState state,
            ProposeStage propose,
            AccessControl access,
            RequestLimits limits,
            DataLimit dataLimit,
            boolean extendedTypes,
            int frameBytesMax,
            MemberChange members) {
        this.state = state;
        this.propose = propose;
        this.access = access;
        this.limits = limits;
        this.dataLimit = dataLimit;
        this.extendedTypes = extendedTypes;
        this.aclBytesMax = Math.max(ACL_BYTES_MIN, frameBytesMax);
        this.members = members;
    }

    /** Replaces the limits for later requests. */
    public void limits(RequestLimits changed) {
        limits = changed;
    }

    /** Prepares and proposes a write of a client of this server. */
    public void prepare(ClientConnection connection, WriteRequest<?> request, int cxid) {
        prepare(connection.sessionId(), cxid, connection.session(), connection.identities(), request, connection);
    }

    /**
     * Prepares and proposes a write, for which a proposal credit is available.
     *
     * @param session the session that sent the write, or {@code null} if it does not exist
     * @param connection the connection that waits for the response, or {@code null} if a learner has forwarded the write
     */
    public void prepare(
            long sessionId,
            int cxid,
            @Nullable Session<ClientConnection> session,
            List<Id> identities,
            WriteRequest<?> request,
            @Nullable ClientConnection connection) {
        TxnHeader header = propose.nextHeader(sessionId, cxid);
        Txn txn = transaction(session, request, header, identities);
        propose.propose(header, txn, connection, connection == null ? null : request);
    }

    /** Proposes the rejection of a forwarded write, because its learner expects a transaction for each write. */
    public void reject(long sessionId, int cxid, ErrorCode reason) {
        propose.propose(propose.nextHeader(sessionId, cxid), rejected(reason));
    }

    private Txn transaction(
            @Nullable Session<ClientConnection> session,
            WriteRequest<?> request,
            TxnHeader header,
            List<Id> identities) {
        if (session == null || session.isClosing()) {
            return rejected(ErrorCode.SESSION_EXPIRED);
        }
        Txn txn = request.prepare(new PrepareContext(
                header,
                state.pending(),
                identities,
                !session.isLocal(),
                extendedTypes,
                members,
                limits,
                new AccessCheck(access, limits.listener())));
        if (AclBytes.of(txn) > aclBytesMax) {
            return rejected(ErrorCode.INVALID_ACL);
        }
        if (txn instanceof Txn.CloseSession) {
            session.on(SessionEvent.CLOSE_REQUESTED);
        }
        return request.finish(
                dataLimit.admit(state.pending(), header, txn, state.sessions().size()));
    }

    /** Returns the code for a write that the server has no room for. */
    public ErrorCode capacityError() {
        return dataLimit.error();
    }

    private static Txn rejected(ErrorCode reason) {
        return new Txn.Rejected(reason.code());
    }
}
