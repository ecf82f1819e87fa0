package io.zookit.pipeline.snapshot;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.persistence.RecoveredSessions;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.MoveHistory;
import io.zookit.session.SessionTable;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;

/** Rebuilds the session table, and the history that moving sessions need, during a recovery. */
public record SessionRecovery(SessionTable<ClientConnection> table, MoveHistory history) implements RecoveredSessions {
    /** Starts with no sessions, for a tree that has been loaded from a snapshot. */
    public SessionRecovery(DataTree tree) {
        this(new SessionTable<>(), new MoveHistory(tree));
    }

    @Override
    public void add(long id, int timeoutMillis) {
        table.add(id, timeoutMillis);
    }

    @Override
    public void replayed(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {
        history.applied(header, txn, recordBytes, outcome);
        if (txn instanceof Txn.CreateSession open) {
            table.add(header.sessionId(), open.timeoutMillis());
        } else if (txn instanceof Txn.CloseSession) {
            table.remove(header.sessionId());
        }
    }

    @Override
    public int size() {
        return table.size();
    }
}
