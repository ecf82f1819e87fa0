package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
}
