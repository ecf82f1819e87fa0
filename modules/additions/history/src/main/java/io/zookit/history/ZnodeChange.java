package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.TxnHeader;
import io.zookit.subtree.DataDiff;
import org.jspecify.annotations.Nullable;

/**
 * One change of one znode. Several changes share a zxid if they belong to one multi, or if they delete the ephemeral
 * znodes of one closed session.
 *
 * <p>Failed writes are not changes. The operation {@code closeSession} is the removal of an ephemeral znode, and {@code
 * deleteContainer} that of a container or TTL znode.
 *
 * @param type the type of the transaction or of the part of a multi
 * @param before {@code null} for a creation, and where a fuzzy snapshot leaves the earlier state unknown
 * @param after {@code null} for a deletion, and where a fuzzy snapshot lacks the znode
 */
public record ZnodeChange(
        TxnHeader header,
        OpCode type,
        boolean inMulti,
        String path,
        @Nullable PastZnode before,
        @Nullable PastZnode after) {
    /** Returns the name of the operation as ZooKeeper's API spells it. */
    public String operation() {
        return switch (type) {
            case SET_DATA -> "setData";
            case SET_ACL -> "setACL";
            case RECONFIG -> "reconfig";
            case DELETE -> "delete";
            case DELETE_CONTAINER -> "deleteContainer";
            case CLOSE_SESSION -> "closeSession";
            default -> "create";
        };
    }

    /** Returns whether the change created the znode. */
    public boolean isCreation() {
        return operation().equals("create");
    }

    /** Returns whether the change removed the znode. */
    public boolean isDeletion() {
        return type == OpCode.DELETE || type == OpCode.DELETE_CONTAINER || type == OpCode.CLOSE_SESSION;
    }

    /** Returns the difference in the data, in at most the given number of lines. */
    public DataDiff diff(int linesMax) {
        if (type == OpCode.SET_ACL) {
            return DataDiff.of(null, null, linesMax);
        }
        return DataDiff.of(before == null ? null : before.data(), after == null ? null : after.data(), linesMax);
    }
}
