package io.zookit.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionTableTest {
    private final SessionTable<String> table = new SessionTable<>();

    @Test
    void aSessionIsFoundFromItsAdditionToItsRemoval() {
        assertNull(table.find(7));
        Session<String> session = table.add(7, 4_000);
        assertSame(session, table.find(7));
        assertEquals(7, session.id());
        assertEquals(4_000, session.timeoutMillis());
        assertFalse(session.isClosing());
        assertNull(session.connection());
        assertEquals(1, table.size());
        assertSame(session, table.remove(7));
        assertNull(table.find(7));
        assertNull(table.remove(7));
        assertEquals(0, table.size());
    }

    @Test
    void aReplayedCreateSessionReplacesTheSession() {
        Session<String> session = table.add(7, 4_000);
        session.onAttached("c", 0, false, 0);
        session.on(SessionEvent.CLOSE_REQUESTED);
        Session<String> again = table.add(7, 5_000);
        assertNotSame(session, again);
        assertSame(again, table.find(7));
        assertEquals(5_000, again.timeoutMillis());
        assertFalse(again.isClosing());
        assertEquals(1, table.size());
    }

    @Test
    void connectionsAreComparedByIdentity() {
        Session<String> session = table.add(7, 4_000);
        session.onAttached(new String("same"), 0, false, 0);
        assertFalse(session.onDisconnected(new String("same")));
        assertEquals("same", session.connection());
    }

    @Test
    void upgradeKeepsTheSameSessionObject() {
        Session<String> session = Session.local(7, 4_000);
        assertTrue(session.isLocal());
        session.onAttached("c", 0, false, 0);
        session.on(SessionEvent.UPGRADE_APPLIED);
        assertFalse(session.isLocal());
        assertSame(session, table.add(session));
        assertSame(session, table.find(7));
        assertEquals("c", session.connection());
        assertFalse(table.add(8, 4_000).isLocal());
    }

    @Test
    void zeroIsNoSession() {
        assertThrows(IllegalStateException.class, () -> table.add(0, 4_000));
        assertThrows(IllegalStateException.class, () -> Session.local(0, 4_000));
    }

    @Test
    void clearRemovesAllSessions() {
        table.add(7, 4_000);
        table.add(8, 4_000);
        table.clear();
        assertEquals(0, table.size());
        assertNull(table.find(7));
    }

    @Test
    void iterationIsOrderedById() {
        for (long id : new long[] {5, -3, Long.MAX_VALUE, 1, Long.MIN_VALUE + 1}) {
            table.add(id, 4_000);
        }
        List<Long> ids = new ArrayList<>();
        table.forEach(session -> ids.add(session.id()));
        assertEquals(List.of(Long.MIN_VALUE + 1, -3L, 1L, 5L, Long.MAX_VALUE), ids);
    }

    @Test
    void toStringShowsHexIdAndTimeout() {
        Session<String> session = table.add(0x1234_abcdL, 4_000);
        assertEquals("session 0x1234abcd (4000 ms)", session.toString());
        session.on(SessionEvent.CLOSE_REQUESTED);
        assertEquals("session 0x1234abcd (4000 ms, closing)", session.toString());
    }

    @Test
    void nextContinuesAfterAnIdThatWasRemoved() {
        Session<String> negative = table.add(-3, 4_000);
        Session<String> positive = table.add(9, 4_000);
        assertSame(negative, table.next(Long.MIN_VALUE));
        table.remove(-3);
        assertSame(positive, table.next(-3));
        assertNull(table.next(9));
    }
}
