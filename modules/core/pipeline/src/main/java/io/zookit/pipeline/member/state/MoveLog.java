package io.zookit.pipeline.member.state;

import io.zookit.model.Txn;
import io.zookit.pipeline.state.TxnHistory;
import org.jspecify.annotations.Nullable;

/** The recent moves of sessions, against which the leader checks a conditional move. Used only by the state thread. */
public interface MoveLog extends TxnHistory {
    /** Retains nothing, and refuses every conditional move. */
    MoveLog NONE = new MoveLog() {};

    default boolean checksMoves() {
        return false;
    }

    /** Checks the condition of a move against the applied transactions. Returns one of the refusals in {@link MoveRecords}, or {@code null}. */
    default @Nullable Txn refusal(long sessionId, long cursor, int token) {
        return MoveRecords.UNSUPPORTED;
    }

    /** Records that sessions may move without a transaction, up to and including a zxid. */
    default void unloggedUpTo(long zxid) {}
}
