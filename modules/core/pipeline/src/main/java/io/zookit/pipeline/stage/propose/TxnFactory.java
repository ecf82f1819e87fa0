package io.zookit.pipeline.stage.propose;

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
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a write request into a transaction by validating it against the state that includes all proposed
 * transactions. A write that fails becomes a rejection transaction. This part of the PREPARE stage is shared by local
 * requests and those forwarded by learners.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class TxnFactory {
    /**
     * The minimum value of the limit on a transaction's ACL size. Apache ZooKeeper can read log records that exceed its
     * request size limit by this many bytes.
     */
    private static final int ACL_BYTES_MIN = 1 << 10;

    private final ReplicaState state;
    private final AccessControl access;
    private RequestLimits limits;
    private final DataLimit dataLimit;
    private final boolean extendedTypes;
    private final long aclBytesMax;
    private final MemberChange members;

    /**
     * Creates the converter.
     *
     * @param frameBytesMax the maximum size of a request. The ACLs of its transaction may add the same amount,
     *     which the servers and tools of Apache ZooKeeper can still read.
     */
    public TxnFactory(
            ReplicaState state,
            AccessControl access,
            RequestLimits limits,
            DataLimit dataLimit,
            boolean extendedTypes,
            int frameBytesMax,
            MemberChange members) {
        this.state = state;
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

    /**
     * Returns the transaction for a write.
     *
     * @param session the session that sent the write, or {@code null} if it does not exist
     * @param header the header that the transaction will have
     * @param identities the client's identities
     */
    public Txn prepare(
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

    /** Returns the transaction for a write that fails with the given error. */
    public static Txn rejected(ErrorCode reason) {
        return new Txn.Rejected(reason.code());
    }
}
