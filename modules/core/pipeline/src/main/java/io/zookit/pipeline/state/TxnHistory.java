package io.zookit.pipeline.state;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;

/** Receives every transaction that is applied to the tree, also during a recovery. Called by one thread at a time. */
public interface TxnHistory {
    /** Retains nothing. */
    TxnHistory NONE = new TxnHistory() {};

    /** Discards the history, and starts again at the state of a new tree. */
    default void reset(DataTree tree) {}

    /** Called before a transaction changes the tree, except during a recovery. */
    default void applying(TxnHeader header) {}

    /** Called after a transaction has changed the tree. */
    default void applied(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {}

    /** Returns the estimated heap in use. */
    default long bytes() {
        return 0;
    }
}
