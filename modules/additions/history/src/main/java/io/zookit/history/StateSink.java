package io.zookit.history;

import io.zookit.wire.LoggedTxn;

/** Receives the records from which a past state is reconstructed: the znodes of a snapshot, and then the transactions that follow it. */
interface StateSink {
    void znode(PastZnode znode);

    /** Receives a transaction, which may be unrelated to the queried znodes. */
    void transaction(LoggedTxn logged);

    /**
     * Receives a delete that happened shortly before or during a deletion, without belonging to it. These follow the transactions.
     *
     * @param creates the number of persistent znodes that the log has created in the subtree so far
     */
    default void nearbyDelete(long zxid, String path, long creates) {}
}
