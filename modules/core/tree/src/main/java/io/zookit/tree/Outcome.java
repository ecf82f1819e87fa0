package io.zookit.tree;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.Txn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying a transaction, with everything needed for the response.
 *
 * @param type the transaction type; ERROR for a rejected transaction and for every part of a rejected multi
 * @param error OK, the error code of the rejection, or, only during a replay onto a newer tree, the reason why the
 *     transaction had no effect. Always OK for a multi, whose response succeeds and carries the errors of its parts.
 * @param path the affected znode, or {@code null} if there is none
 * @param stat the znode's stat immediately after the change; {@code null} after a delete, a check or an error
 * @param parts for a multi, the outcome of each part in order; otherwise empty
 */
public record Outcome(
        OpCode type,
        ErrorCode error,
        @Nullable String path,
        @Nullable Stat stat,
        List<Outcome> parts) {

    /** Returns whether the transaction or one of its parts failed with the given code. */
    public boolean failedWith(ErrorCode code) {
        if (error == code) {
            return true;
        }
        for (Outcome part : parts) {
            if (part.error == code) {
                return true;
            }
        }
        return false;
    }

    static Outcome done(Txn txn, String path, @Nullable Stat stat) {
        return new Outcome(txn.type(), ErrorCode.OK, path, stat, List.of());
    }

    static Outcome failed(Txn txn, String path, ErrorCode error) {
        return new Outcome(txn.type(), error, path, null, List.of());
    }

    static Outcome withoutZnode(Txn txn) {
        return new Outcome(txn.type(), ErrorCode.OK, null, null, List.of());
    }

    static Outcome rejected(ErrorCode error) {
        return new Outcome(OpCode.ERROR, error, null, null, List.of());
    }

    static Outcome rejected(Txn.Rejected rejected) {
        return rejected(ErrorCode.ofCode(rejected.code()));
    }

    /**
     * Returns the outcome of a rejected multi, no part of which was applied. As the client protocol specifies, the
     * parts before the failed one report OK, the failed part reports its error, and later parts report
     * RUNTIME_INCONSISTENCY.
     */
    static Outcome rejected(Txn.Multi multi) {
        List<Outcome> parts = new ArrayList<>(multi.parts().size());
        ErrorCode others = ErrorCode.OK;
        for (Txn part : multi.parts()) {
            if (part instanceof Txn.Rejected rejected) {
                parts.add(rejected(rejected));
                others = ErrorCode.RUNTIME_INCONSISTENCY;
            } else {
                parts.add(rejected(others));
            }
        }
        return new Outcome(OpCode.MULTI, ErrorCode.OK, null, null, List.copyOf(parts));
    }
}
