package io.zookit.pipeline.member.forward;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveRecords;

/**
 * Chooses the cxid under which a learner forwards a request, and recognizes the resulting transaction by it.
 *
 * <p>A client may restart its xids on each connection. With session fencing, a move in the log separates the
 * transactions of two connections, so the client's xid is unambiguous. Without it, a transaction with that xid may come
 * from a newer connection to another member. The learner then uses a number of its own:
 *
 * <pre>
 *   cxid:  0 | 1 | server byte (8 bits) | counter (22 bits)
 * </pre>
 *
 * The number is positive, because a rejection with a negative cxid could be mistaken for a move ({@link MoveRecords}).
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class ForwardedCxids {
    private static final int COUNTER_BITS = 22;
    private static final int MARK = 1 << 30;

    private final MemberRole role;
    private final int prefix;
    private int counter;

    /** @param firstCount should differ between runs of the server, whose earlier requests may still be at the leader */
    ForwardedCxids(MemberRole role, int serverByte, int firstCount) {
        this.role = role;
        this.prefix = MARK | serverByte << COUNTER_BITS;
        this.counter = firstCount;
    }

    /** Returns the cxid for a request with the given xid. */
    int next(int xid) {
        return role.fencesSessions() ? xid : prefix | (counter++ & ((1 << COUNTER_BITS) - 1));
    }

    /**
     * Returns whether a transaction is the result of a forwarded write of the same session. The type is compared too,
     * because a client of another member can choose any xid.
     */
    static boolean matches(InFlight.Write write, TxnHeader header, Txn txn) {
        Request request = write.request();
        return request != null && write.cxid() == header.cxid() && canResultIn(request.code(), txn);
    }

    /**
     * Returns whether a transaction rejects a write of an earlier connection. With session fencing, a move closes a
     * connection before any of its writes can be rejected for that reason.
     */
    boolean rejectsEarlierConnection(Txn txn) {
        return role.fencesSessions()
                && txn instanceof Txn.Rejected rejected
                && rejected.code() == ErrorCode.SESSION_MOVED.code();
    }

    private static boolean canResultIn(OpCode request, Txn txn) {
        return txn instanceof Txn.Rejected
                || switch (request) {
                    case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> txn instanceof Txn.Create;
                    case DELETE, DELETE_CONTAINER -> txn instanceof Txn.Delete;
                    case SET_DATA, RECONFIG -> txn instanceof Txn.SetData;
                    case SET_ACL -> txn instanceof Txn.SetAcl;
                    case MULTI -> txn instanceof Txn.Multi;
                    case CLOSE_SESSION -> txn instanceof Txn.CloseSession;
                    // The responses to the other requests do not depend on the type of the transaction.
                    default -> true;
                };
    }
}
