package io.zookit.pipeline.ensemble;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;

/**
 * Encodes the transaction that is logged when a client reconnects and its session moves to the new connection. A move
 * is logged as an error transaction, so Apache ZooKeeper and older Zookit versions replicate, store and replay it
 * without effect. Its error is SESSION_MOVED, or SESSION_EXPIRED if the session has ended. Its cxid is a negative token
 * that identifies the connect request; clients number their requests with positive values.
 *
 * <pre>
 *   token:  1 | server byte (8 bits) | 0 | counter (22 bits)
 * </pre>
 */
public final class MoveRecords {
    /** The operation code with which a learner forwards a move. The body is the negotiated timeout. No client can send it. */
    public static final int OP_CODE = 1001;

    private static final int COUNTER_BITS = 22;

    /**
     * The token logged for a move to a learner that does not support session fencing. It differs from every value that
     * {@link #token} returns.
     */
    public static final int NO_TOKEN = Integer.MIN_VALUE | 1 << COUNTER_BITS;

    public static final Txn MOVED = new Txn.Rejected(ErrorCode.SESSION_MOVED.code());
    public static final Txn EXPIRED = new Txn.Rejected(ErrorCode.SESSION_EXPIRED.code());

    private MoveRecords() {}

    /** Returns the token of a server's connect request. It is never one of the reserved xids, such as that of a ping. */
    public static int token(int serverByte, int counter) {
        return Integer.MIN_VALUE | serverByte << (COUNTER_BITS + 1) | (counter & ((1 << COUNTER_BITS) - 1));
    }

    /** Returns whether a transaction has a token instead of a client's xid. */
    public static boolean hasToken(TxnHeader header) {
        return header.cxid() < 0;
    }

    /** Returns whether a transaction records a move. */
    public static boolean isMove(TxnHeader header, Txn.Rejected txn) {
        return hasToken(header) && txn.code() == ErrorCode.SESSION_MOVED.code();
    }
}
