package io.zookit.pipeline.member.state;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.Closure;

/**
 * Encodes the transaction that is logged when a client reconnects and its session moves to the new connection. A move
 * is logged as an error transaction, so Apache ZooKeeper replicates, stores and replays it
 * without effect. Its error is SESSION_MOVED, or SESSION_EXPIRED if the session has ended. Its cxid is a negative token
 * that identifies the connect request; clients number their requests with positive values.
 *
 * <pre>
 *   token:  1 | server byte (8 bits) | 0 | counter (22 bits)
 *           1 | server byte (8 bits) | 1 | attempt (22 bits)     for the conditional move of a relay
 * </pre>
 */
public final class MoveRecords {

    private static final int COUNTER_BITS = 22;

    /**
     * The token logged for a move to a learner that does not support session fencing. It differs from every value that
     * {@link #token} returns.
     */
    public static final int NO_TOKEN = Integer.MIN_VALUE | 1 << COUNTER_BITS;

    public static final Txn MOVED = new Txn.Rejected(ErrorCode.SESSION_MOVED.code());
    public static final Txn EXPIRED = new Txn.Rejected(ErrorCode.SESSION_EXPIRED.code());

    /** Refuses a conditional move, because the session has a newer connection. */
    public static final Txn SUPERSEDED = new Txn.Rejected(ErrorCode.BAD_VERSION.code());

    /** Refuses a conditional move that cannot be checked. */
    public static final Txn UNVERIFIED = new Txn.Rejected(ErrorCode.BAD_ARGUMENTS.code());

    /** What a leader without conditional moves logs for one. */
    public static final Txn UNSUPPORTED = new Txn.Rejected(ErrorCode.UNIMPLEMENTED.code());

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

    /** Returns the token of a conditional move. */
    public static int conditionalToken(int serverByte, int attempt) {
        return token(serverByte, attempt) | NO_TOKEN;
    }

    /**
     * Returns whether a move after a relay's cursor rules out the relay's conditional move. Its own earlier attempts do
     * not. Those of another relay need not be distinguished, because that relay must have started with an ordinary move.
     */
    public static boolean supersedes(int otherToken, int conditionalToken) {
        return attempt(otherToken) == 0 || attempt(otherToken) >= attempt(conditionalToken);
    }

    /** Returns what a move means for the session's earlier connection. A relay may have given up its attempt, and must then move again. */
    public static Closure closureBy(int token) {
        return attempt(token) != 0 ? Closure.TRY_ANOTHER_SERVER : Closure.FINAL;
    }

    private static int attempt(int token) {
        return (token & NO_TOKEN) == NO_TOKEN ? token & ((1 << COUNTER_BITS) - 1) : 0;
    }
}
