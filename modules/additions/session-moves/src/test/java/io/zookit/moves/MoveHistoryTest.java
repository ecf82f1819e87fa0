package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.RelayConnect;
import java.util.List;
import org.junit.jupiter.api.Test;

class MoveHistoryTest {
    private static final long SESSION = 7;
    private static final int RECORD_BYTES = 5_000;
    private static final Txn MULTI = new Txn.Multi(List.of());

    private final DataTree tree = new DataTree(new TreeOptions(false, false, 0, 1 << 20));

    @Test
    void outcomesThatAFuzzySnapshotMayContainAreUnknown() {
        tree.recentChanges().unknownUpTo(2);
        MoveHistory history = new MoveHistory(tree);
        for (int xid = 1; xid <= 3; xid++) {
            apply(history, RelayConnect.cxid(xid), MULTI);
        }
        assertFalse(history.writes().isCompleteAfter(SESSION, 1));
        assertTrue(history.writes().isCompleteAfter(SESSION, 2));
        assertEquals(MoveRecords.UNVERIFIED, history.refusal(SESSION, 1, MoveRecords.conditionalToken(1, 1)));
    }

    @Test
    void movesAndMultisCountAsMemory() {
        MoveHistory history = new MoveHistory(tree);
        apply(history, MoveRecords.token(1, 1), MoveRecords.MOVED);
        assertTrue(history.bytes() > 0);
        apply(history, RelayConnect.cxid(1), MULTI);
        assertTrue(history.bytes() > RECORD_BYTES);
    }

    private void apply(MoveHistory history, int cxid, Txn txn) {
        TxnHeader header = new TxnHeader(SESSION, cxid, tree.lastZxid() + 1, 0);
        history.applied(header, txn, RECORD_BYTES, tree.apply(header, txn, TreeListener.NONE));
    }
}
