package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the relay reports to its caller, and which of the caller's requests it declines. */
class RelayStatusTest extends RelayFixture {
    @Test
    void aMoveIsAPauseUntilTheReplayEnds() {
        assertEquals(0, relay.pauseMillis(now));
        assertFalse(relay.isBoundToMember());
        now = 100;
        crash();
        assertEquals(30, relay.pauseMillis(130));
        assertFalse(relay.isServing() || relay.isMovable() || relay.isBoundToMember());

        member(Xid.RELAY_RESUME, 10L, 0);
        assertEquals(0, relay.pauseMillis(140));
        assertTrue(relay.isMovable());
    }

    @Test
    void aClosedSessionIsNotPaused() {
        relay.memberClosed(now);
        refuse(Kind.CLOSE, 0);
        assertEquals(0, relay.pauseMillis(100));
    }

    @Test
    void aMoveInProgressDeclinesAnotherOneAndKeepsItsState() {
        call(0, OpCode.GET_DATA, "/a", true);
        relay.move(null, now);
        assertFalse(relay.isMovable());
        relay.move(null, now);
        relay.candidateConnected(now);
        assertFalse(relay.releaseRetained("during the handshake"));
        candidate(0, TIMEOUT, 7L, "password", false);
        relay.move(null, now);
        assertFalse(relay.releaseRetained("during the replay"));

        assertEquals(List.of(1, 2), attempts);
        assertXids(toMember, Xid.RELAY_WATCHES, Xid.RELAY_RESUME);
    }

    @Test
    void aRebalanceIsGivenUpWhileReadingIsPaused() {
        relay.memberReadPaused(true, now);
        relay.move(null, now);
        assertEquals(List.of(1), attempts);
    }

    @Test
    void repeatingThatReadingIsNotPausedDoesNotHideSilence() {
        relay.memberReadPaused(false, SILENCE - 1);
        tickAt(SILENCE);
        assertEquals(List.of(1, 2), attempts);
    }

    @Test
    void aMemberThatRecoversBeforeTheCandidateConnectsKeepsTheSession() {
        tickAt(SILENCE);
        notice(Kind.HEARTBEAT, 10);
        assertEquals(List.of(MoveCause.REQUESTED), cancels);
        assertTrue(relay.isMovable());
    }

    @Test
    void aShortSessionShortensTheSilenceTimeout() {
        RelayOptions defaults = RelayOptions.DEFAULT;
        assertSame(defaults, defaults.forSessionTimeout(0));
        assertSame(defaults, defaults.forSessionTimeout(3_000));
        assertEquals(new RelayOptions(249, 999, defaults.retainedBytesMax()), defaults.forSessionTimeout(2_999));
        assertEquals(
                RelayOptions.SILENCE_MILLIS_MIN, defaults.forSessionTimeout(1).silenceMillis());
    }

    @Test
    void theHeartbeatIntervalIsPositiveAndShorterThanItsTimeout() {
        assertThrows(IllegalArgumentException.class, () -> new RelayOptions(0, 2, 0));
        assertThrows(IllegalArgumentException.class, () -> new RelayOptions(2, 2, 0));
        assertEquals(1, new RelayOptions(1, 2, 0).heartbeatMillis());
    }

    @Test
    void aMemberThatRecoversDuringItsReplayCompletesTheMove() {
        call(0, OpCode.GET_DATA, "/a", true);
        tickAt(SILENCE);
        accept();
        tickAt(2 * SILENCE);
        assertEquals(List.of(1, 2, 3), attempts);
        member(Xid.RELAY_WATCHES, 10L, 0);
        assertEquals(List.of(MoveCause.REQUESTED), cancels);
        assertEquals(2 * SILENCE, relay.pauseMillis(now));
        member(Xid.RELAY_RESUME, 10L, 0);
        assertTrue(relay.isMovable());
    }

    @Test
    void aMoveWaitsForTheLastOutstandingResponse() {
        client(1, OpCode.SYNC);
        client(2, OpCode.SYNC);
        relay.move(null, now);
        member(1, 10L, 0);
        assertEquals(List.of(1), attempts);
        member(2, 10L, 0);
        assertEquals(List.of(1, 2), attempts);
    }

    @Test
    void aSessionThatIsBoundWhileTheCandidateConnectsStays() {
        tickAt(SILENCE);
        client(1, 777);
        assertXids(toMember, 1);
        relay.candidateConnected(now);
        assertEquals(List.of(MoveCause.REQUESTED), cancels);
        assertTrue(relay.isBoundToMember());
    }

    @Test
    void aMemberMeansItsCloseEvenAfterAnAbandonedAttempt() {
        relay.move(null, now);
        relay.candidateConnected(now);
        relay.candidateClosed(now);
        notice(Kind.CLOSE, 0);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void aRepeatedEndOfTheReplayIsIgnored() {
        member(Xid.RELAY_RESUME, 10L, 0);
        assertXids(toClient);
        assertTrue(relay.isMovable());
    }

    @Test
    void aSessionStopsMovingWhenItsAttemptNumbersAreUsedUp() {
        SessionStream stream = new SessionStream(effects, 1_000);
        stream.state().notice(new RelayNotice(Kind.HEARTBEAT, 10, RelayNotice.MOVABLE, new byte[0]));
        assertNull(stream.obstacle(RelayConnect.Move.ATTEMPT_MAX - 1));
        assertEquals("the session has moved too often", stream.obstacle(RelayConnect.Move.ATTEMPT_MAX));
    }

    @Test
    void lateActivityOfAClosedMemberDoesNotEndTheSearch() {
        tickAt(SILENCE);
        relay.memberClosed(now);
        relay.memberReceiving(now);
        assertEquals(List.of(), cancels);
        accept();
        member(Xid.RELAY_RESUME, 10L, 0);
        assertTrue(relay.isServing());
    }

    @Test
    void aSessionThatIsBoundDuringItsReplayRetainsNoCredentials() {
        client(Xid.AUTH, OpCode.AUTH, 0, "digest", "a:b");
        member(Xid.AUTH, 0L, 0);
        crash();
        client(1, 777);
        member(Xid.AUTH, 0L, 0);
        member(Xid.RELAY_RESUME, 10L, 0);
        assertXids(toClient, Xid.AUTH);
        assertTrue(relay.isBoundToMember());
        assertEquals(0, relay.retainedBytes());
    }
}
