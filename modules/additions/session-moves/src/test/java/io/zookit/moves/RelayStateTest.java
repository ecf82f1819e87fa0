package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import org.junit.jupiter.api.Test;

class RelayStateTest {
    private final RelayState relay = new RelayState();

    @Test
    void aServingConnectionLeavesAtItsDeadline() {
        relay.attach();
        relay.leave(1_000);

        assertEquals(RelayState.Phase.LEAVING, relay.phase());
        assertEquals(1_000, relay.leaveMillis());
    }

    /** Each of these transitions follows a write, and any write can close the connection. */
    @Test
    void aClosedConnectionStaysClosed() {
        relay.close();

        relay.attach();
        assertFalse(relay.finishReplay());
        relay.leave(1_000);

        assertEquals(RelayState.Phase.CLOSED, relay.phase());
        assertEquals(Long.MAX_VALUE, relay.leaveMillis());
    }

    @Test
    void heavyWritesMakeAHeartbeatDueEarlyButNotOften() {
        RelayState idle = new RelayState();
        long zxid = Zxid.of(1, 5);
        int later = RelayState.EARLY_INTERVAL_MILLIS;
        idle.heartbeatSent(0, zxid);
        assertTrue(idle.hasOldCursor(later, zxid + RelayState.CURSOR_AGE_MAX));
        assertFalse(idle.hasOldCursor(later - 1, zxid + RelayState.CURSOR_AGE_MAX));
        assertFalse(idle.hasOldCursor(later, zxid + RelayState.CURSOR_AGE_MAX - 1));
        assertFalse(idle.hasOldCursor(later, Zxid.of(2, 1)));
    }
}
