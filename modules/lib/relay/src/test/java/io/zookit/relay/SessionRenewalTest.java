package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client of a session that cannot move gives up on its member. */
class SessionRenewalTest extends RelayFixture {
    @BeforeEach
    void waitForAResponse() {
        flags = 0;
        notice(Kind.HEARTBEAT, 10);
        client(Xid.PING, OpCode.PING);
        tickAt(TIMEOUT / 3);
    }

    @Test
    void anotherMemberRenewsTheSessionAndReceivesNoRequest() {
        client(1, OpCode.DELETE, "/a", -1);
        toMember.clear();

        assertTrue(relay.clientClosed(now));

        assertEquals(
                new RelayConnect.Move(
                        /* cursor= */ 10, /* attempt= */ 1, 0, /* hasWatches= */ false, /* hasWrites= */ false),
                accept().move());
        assertEquals(List.of(1, 2), attempts);
        assertXids(toMember);
        assertEquals(List.of(CloseCause.SESSION_ENDED), closes);
    }

    @Test
    void theAttemptsEndAfterAThirdOfTheTimeout() {
        relay.clientClosed(now);
        while (relay.isRenewing()) {
            tickAt(relay.deadlineMillis());
        }
        assertEquals(2 * TIMEOUT / 3, now);
        assertEquals(List.of(CloseCause.SESSION_ENDED), closes);
    }

    @Test
    void aDeliberateCloseEndsTheRenewalAfterAnInterruptedAttempt() {
        relay.clientClosed(now);
        relay.candidateConnected(now);
        relay.candidateClosed(now);
        relay.candidateClosed(now);

        notice(Kind.CLOSE, 10);

        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void aWorkingMemberNeedsNoRenewal() {
        notice(Kind.HEARTBEAT, 10);
        assertFalse(relay.clientClosed(now));
    }

    @Test
    void aFrozenClientIsNotRenewed() {
        assertFalse(relay.clientClosed(TIMEOUT * 4 / 5));
    }

    @Test
    void aSessionThatIsBeingClosedIsNotRenewed() {
        client(1, OpCode.CLOSE_SESSION);
        assertFalse(relay.clientClosed(now));
    }
}
