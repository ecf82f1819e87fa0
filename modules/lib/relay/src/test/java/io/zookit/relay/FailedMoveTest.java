package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member accepts a session, and then does not serve it. */
class FailedMoveTest extends RelayFixture {
    @Test
    void otherMembersAreTriedIfTheNewOneFailsAfterALongReplay() {
        tickAt(SILENCE);
        accept();
        now += TIMEOUT / 2;
        notice(Kind.HEARTBEAT, 10);

        crash();

        assertServed(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LEAVE", "CLOSE", "error"})
    void aRequestedMoveReturnsToThePreviousMember(String refusal) {
        addresses = 2;
        call(0, OpCode.GET_DATA, "/a", true);
        relay.move(2, now);
        accept();

        if (refusal.equals("error")) {
            member(Xid.RELAY_WATCHES, 10L, -125);
        } else {
            relay.memberFrame(noticeFrame(Kind.valueOf(refusal), 0, flags | RelayNotice.PERMANENT), now);
        }

        assertEquals(RelayNotice.MOVABLE, accept().move().flags() & ~RelayNotice.PERMANENT);
        assertServed(1, 2, 1);
    }

    @Test
    void aRequestedMoveAnnouncesItsWatches() {
        call(0, OpCode.GET_DATA, "/a", true);
        call(0, OpCode.GET_CHILDREN, "/a", true);
        call(0, OpCode.GET_DATA, "/bc", true);
        relay.move(null, now);

        RelayConnect.Move move = accept().move();

        assertTrue(move.has(RelayConnect.Move.VOLUNTARY));
        assertEquals(new RelayConnect.WatchTotals(3, 2, 5), move.watches());
    }

    private void assertServed(Integer... members) {
        member(Xid.RELAY_RESUME, 10L, 0);
        assertEquals(List.of(), closes);
        assertEquals(List.of(members), attempts);
        assertTrue(relay.isServing());
    }
}
