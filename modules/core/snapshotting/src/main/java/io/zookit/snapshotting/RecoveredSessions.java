package io.zookit.snapshotting;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.Outcome;

/** Receives the part of the recovered state that is not in the tree. Called by one thread at a time. */
public interface RecoveredSessions {
    /** Adds a session of the snapshot. */
    void add(long id, int timeoutMillis);

    /** Applies a transaction of the log, after the tree has applied it. */
    void replayed(TxnHeader header, Txn txn, int recordBytes, Outcome outcome);

    /** Returns the number of sessions. */
    int size();
}
