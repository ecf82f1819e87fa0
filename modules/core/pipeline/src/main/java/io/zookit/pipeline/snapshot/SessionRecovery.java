package io.zookit.pipeline.snapshot;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.session.SessionTable;
import io.zookit.snapshotting.RecoveredSessions;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;

/** Rebuilds the session table and the {@link TxnHistory} during a recovery. */
public record SessionRecovery(SessionTable<ClientConnection> table, TxnHistory history) implements RecoveredSessions {
    /** Starts with no sessions, for a tree that has been loaded from a snapshot. */
    static SessionRecovery startingAt(DataTree tree, TxnHistory history) {
        history.reset(tree);
        return new SessionRecovery(new SessionTable<>(), history);
    }

    @Override
    public void add(long id, int timeoutMillis) {
        table.add(id, timeoutMillis);
    }

    @Override
    public void replayed(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {
        history.applied(header, txn, recordBytes, outcome);
        switch (txn) {
            case Txn.CreateSession(int timeoutMillis) -> table.add(header.sessionId(), timeoutMillis);
            case Txn.CloseSession _ -> table.remove(header.sessionId());
            case Txn.Create _, Txn.Delete _, Txn.SetData _, Txn.SetAcl _, Txn.Check _, Txn.Multi _, Txn.Rejected _ -> {}
        }
    }

    @Override
    public int size() {
        return table.size();
    }
}
