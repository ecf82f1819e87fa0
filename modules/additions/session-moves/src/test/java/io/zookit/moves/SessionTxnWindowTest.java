package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class SessionTxnWindowTest {
    private final SessionTxnWindow<Long> window = new SessionTxnWindow<>(300, 5);

    @Test
    void aBusySessionEvictsOnlyItsOwnTransactions() {
        window.add(1, 6, 6L, 10);
        for (long zxid = 7; zxid <= 1_000; zxid++) {
            window.add(2, zxid, zxid, 10);
            assertTrue(window.bytes() <= 320);
        }
        assertEquals(List.of(6L), window.after(1, 5));
        assertTrue(window.isCompleteAfter(1, 5));
        assertFalse(window.isCompleteAfter(1, 4));
        assertFalse(window.isCompleteAfter(2, 900));
        assertEquals(List.of(999L, 1_000L), window.after(2, 998));
        assertEquals(999L, window.next(2, 998));
        assertNull(window.next(2, 1_000));
        assertNull(window.next(3, 5));
    }

    @Test
    void anEvictedSessionStaysIncompleteWhenItWritesAgain() {
        for (long zxid = 6; zxid < 1_000; zxid++) {
            window.add(zxid, zxid, zxid, 10);
            assertTrue(window.bytes() <= 320);
        }
        assertFalse(window.isCompleteAfter(6, 5));
        window.add(6, 1_000, 1_000L, 10);
        assertFalse(window.isCompleteAfter(6, 5));
        assertTrue(window.isCompleteAfter(6, 999));
    }
}
