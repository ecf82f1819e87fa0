package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The responses of a candidate to the first connect request, and to a move. */
class RelayHandshakeTest extends RelayFixture {
    private void newRelay() {
        attempts.clear();
        relay = new SessionRelay<>(new RelayOptions(100, SILENCE, 200_000), effects, null);
    }

    private void adopt() {
        newRelay();
        relay.adopt(new ConnectRequest(RelayConnect.ABILITY, 0, TIMEOUT, 0, new byte[16], false, true), 1, now);
    }

    @Test
    void aRelayIsRejectedAsAClient() {
        byte[] firstFrameOfARelay = connectFrame;
        newRelay();
        assertEquals(0, relay.sessionId());
        relay.clientFrame(firstFrameOfARelay, now);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
        assertEquals(List.of(), attempts);
    }

    @Test
    void aClientsOwnReconnectWaitsLongForItsResponseAndIsNotRepeated() {
        newRelay();
        client(0, 5L, TIMEOUT, 7L, "password", false);
        relay.candidateConnected(now);
        assertEquals(0, relay.pauseMillis(1));
        assertEquals(TIMEOUT / 3, relay.deadlineMillis());
        tickAt(TIMEOUT / 3);
        assertEquals(List.of(1), attempts);
        assertEquals(List.of(CloseCause.NO_MEMBER), closes);
    }

    @Test
    void theClientLearnsThatItsSessionHasExpired() {
        newRelay();
        client(0, 5L, TIMEOUT, 7L, "password", false);
        relay.candidateConnected(now);
        candidate(0, 0, 0L, "", false);
        assertXids(toClient, 0);
        assertEquals(List.of(CloseCause.SESSION_ENDED), closes);
    }

    @Test
    void aResponseWithoutAPasswordEndsTheSession() {
        relay.memberClosed(now);
        relay.candidateConnected(now);
        candidate(0, TIMEOUT, 7L, -1, false);
        assertEquals(List.of(CloseCause.SESSION_ENDED), closes);
    }

    @Test
    void aShorterTimeoutReachesTheClientThroughItsOwnReconnect() {
        relay.memberClosed(now);
        relay.candidateConnected(now);
        candidate(0, TIMEOUT - 1, 7L, "password", false);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    @Test
    void anAdoptedConnectionKeepsItsResponseAndMovesLikeAnyOther() {
        adopt();
        candidate(RelayConnect.ABILITY, TIMEOUT, 7L, "password", false);
        assertXids(toClient, RelayConnect.ABILITY);
        notice(Kind.HEARTBEAT, 10);
        relay.memberClosed(now);
        refuse(Kind.LEAVE, 0);
        assertEquals(2, accept().move().attempt());
    }

    @Test
    void theCallerChoosesAnotherMemberIfItsAdoptedConnectionIsRefused() {
        adopt();
        relay.candidateFrame(noticeFrame(Kind.LEAVE, 0, 0), now);
        assertEquals(List.of(), attempts);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void aHeartbeatOfTheCandidateDecidesNothing() {
        relay.memberClosed(now);
        refuse(Kind.HEARTBEAT, 0);
        candidate(0, TIMEOUT, 7L, "password", false);
        assertXids(toMember, Xid.RELAY_RESUME);
        assertEquals(List.of(), cancels);
    }

    @Test
    void aRejectionIsFinalOnceTheMemberHasClosedItsConnection() {
        relay.move(null, now);
        relay.candidateConnected(now);
        relay.memberClosed(now);
        relay.candidateFrame(noticeFrame(Kind.CLOSE, 0, 0), now);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void aCloseOfTheMemberDuringAFailedAttemptStartsTheNextOne() {
        relay.move(null, now);
        relay.candidateConnected(now);
        relay.memberClosed(now);
        relay.candidateClosed(now);
        assertEquals(List.of(1, 2, 3), attempts);
        assertEquals(List.of(MoveCause.CONNECTION_LOST), disconnects);
    }

    @Test
    void aMemberThatSendsTooMuchDuringAnAttemptKeepsTheSession() {
        relay.move(null, now);
        relay.candidateConnected(now);
        event(11, "/" + "a".repeat(250 << 10));
        assertXids(toClient);
        event(12, "/" + "b".repeat(6 << 10));
        assertEquals(List.of(MoveCause.REQUESTED), cancels);
        assertXids(toClient, Xid.NOTIFICATION, Xid.NOTIFICATION);
    }

    @Test
    void aMemberThatRefusesDuringTheReplayIsReplaced() {
        crash();
        notice(Kind.LEAVE, 0);
        assertEquals(List.of(1, 2, 3), attempts);
        assertEquals(MoveCause.REFUSED, disconnects.get(1));
    }

    @Test
    void aRefusalDuringTheReplayDoesNotDisturbTheNextAttempt() {
        crash();
        tickAt(SILENCE);
        assertEquals(List.of(1, 2, 3), attempts);
        notice(Kind.LEAVE, 0);
        assertEquals(2, accept().move().attempt());
        assertEquals(List.of(1, 2, 3), attempts);
    }

    @Test
    void aSecondCrashDuringTheReplayWaitsBeforeTheNextAttempt() {
        crash();
        crash();
        relay.memberClosed(now);
        assertEquals(List.of(1, 2, 3), attempts);
        tickAt(relay.deadlineMillis());
        assertEquals(List.of(1, 2, 3, 1), attempts);
    }

    @Test
    void framesOfAConnectionThatWasGivenUpAreIgnored() {
        relay.candidateConnected(now);
        candidate(0, 0, 0L, "", false);
        assertTrue(relay.isMovable());

        notice(Kind.CLOSE, 0);
        event(11, "/a");
        client(1, OpCode.SYNC);
        assertXids(toClient);
        assertXids(toMember);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void aClientThatRequestsRenewalKeysReceivesThem() {
        newRelay();
        client(ChangesRequest.ABILITY, 0L, TIMEOUT, 0L, "", false);
        accept();
        client(Xid.AUTH, OpCode.AUTH, 0, "jwt", "token");
        member(Xid.AUTH, -77L, 0);
        assertEquals(-77, Frames.after(Integer.BYTES, toClient.get(1)).readLong());
    }
}
