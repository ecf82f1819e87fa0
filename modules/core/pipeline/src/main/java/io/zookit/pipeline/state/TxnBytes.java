package io.zookit.pipeline.state;

import io.zookit.model.Txn;

/** Estimates the heap of a transaction between its proposal and its application. */
public final class TxnBytes {

    /** The heap of one change: its part of the transaction, its entries in the pending tree and its outcome. */
    private static final int CHANGE_BYTES = 400;

    private static final int ACL_ENTRY_BYTES = 140;

    private TxnBytes() {}

    /**
     * Returns the heap of a transaction and of its log record.
     *
     * @param ephemerals the number of znodes that the transaction deletes by closing their session
     */
    public static long of(Txn txn, int recordBytes, int ephemerals) {
        return 2L * recordBytes + objectBytes(txn) + (long) CHANGE_BYTES * ephemerals;
    }

    private static long objectBytes(Txn txn) {
        long ownBytes = switch (txn) {
            case Txn.Create create -> (long) ACL_ENTRY_BYTES * create.acl().size();
            case Txn.SetAcl set -> (long) ACL_ENTRY_BYTES * set.acl().size();
            case Txn.Multi multi ->
                multi.parts().stream().mapToLong(TxnBytes::objectBytes).sum();
            case Txn.Delete _, Txn.SetData _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> 0;
        };
        return CHANGE_BYTES + ownBytes;
    }
}
