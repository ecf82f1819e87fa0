package io.zookit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.model.TxnHeader;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewestChangesTest {
    private static NewestChanges newest(long... zxids) {
        NewestChanges newest = new NewestChanges(3, 1 << 20);
        for (long zxid : zxids) {
            newest.change(new ZnodeChange(new TxnHeader(1, 0, zxid, 0), OpCode.DELETE, true, "/a", null, null));
        }
        return newest;
    }

    @Test
    void aPageBeginsWithAWholeTransaction() {
        NewestChanges newest = newest(1, 1, 1, 1, 2, 2, 3, 3);
        assertEquals(
                List.of(3L, 3L),
                newest.changes().stream().map(each -> each.header().zxid()).toList());
        assertTrue(newest.hasOlder());
        assertEquals(0, newest.omittedOfTransaction());
    }

    @Test
    void aTransactionBeyondTheLimitIsTruncatedAndCounted() {
        NewestChanges newest = newest(1, 1, 1, 1, 1);
        assertEquals(2, newest.omittedOfTransaction());
        assertFalse(newest.hasOlder());
    }
}
