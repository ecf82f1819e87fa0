package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Drives a relay frame by frame. {@code client(xid, opcode, body...)} is a request from the client, and
 * {@code member(xid, zxid, error)} a response from the member. {@code assertXids} checks and clears the frames that the relay has
 * sent to one side. {@code crash()} closes the member's connection and lets the next member accept the session.
 */
class SessionRelayTest extends RelayFixture {
    @Test
    void resendsWritesBeforeTheEndOfTheReplayAndEverythingElseAfterIt() {
        client(1, OpCode.SET_DATA);
        client(Xid.PING, OpCode.PING);
        client(2, OpCode.DELETE);
        client(3, OpCode.EXISTS, "/zookeeper/config", false);
        client(4, OpCode.CREATE);
        assertXids(toMember, 1, Xid.PING, 2, 3);
        assertEquals(moveWithoutWatches(/* cursor= */ 10, /* attempt= */ 1, /* hasWrites= */ true), crash().move());
        assertXids(toMember, 1, 2, Xid.RELAY_RESUME, 3, Xid.PING);
        assertXids(toClient);
        member(1, 11L, 0);

        assertEquals(moveWithoutWatches(/* cursor= */ 11, /* attempt= */ 2, /* hasWrites= */ true), crash().move());
        assertXids(toMember, 2, Xid.RELAY_RESUME, 3, Xid.PING);
        Stream.of(2, Xid.RELAY_RESUME, 3, Xid.PING, 4).forEach(xid -> member(xid, 12L, 0));
        assertXids(toMember, 4);
        assertXids(toClient, 1, 2, 3, Xid.PING, 4);
        assertEquals(0, relay.requestBytes());
    }

    @Test
    void holdsAWriteWithAReusedXidButNotALatePing() {
        client(1, OpCode.SET_DATA);
        client(1, OpCode.SET_DATA);
        now = TIMEOUT / 3;
        client(Xid.PING, OpCode.PING);
        assertXids(toMember, 1, Xid.PING);
    }

    @Test
    void sendsCredentialsAloneAndRestoresThemOnce() {
        client(1, OpCode.SET_DATA);
        client(Xid.AUTH, OpCode.AUTH, 0, "digest", "a:b");
        client(2, OpCode.AUTH, 0, "digest", "a:b");
        client(3, OpCode.SYNC);
        for (int xid : new int[] {1, Xid.AUTH, 2, 3}) {
            assertXids(toMember, xid);
            member(xid, 0L, 0);
            assertXids(toClient, xid);
        }
        crash();
        assertXids(toMember, Xid.AUTH, Xid.RELAY_RESUME);
        member(Xid.AUTH, 0L, ErrorCode.AUTH_FAILED.code());
        assertXids(toClient);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    @Test
    void movesWithTheTicketOnceSaslIsComplete() {
        client(1, OpCode.SASL, "token");
        assertFalse(relay.isMovable());
        notice(Kind.TICKET, 0);
        member(1, 0L, 0, "");
        assertArrayEquals(new byte[] {'x'}, crash().ticket());
    }

    @Test
    void restoresTheWatchesThatAreSet() {
        call(0, OpCode.GET_DATA, "/fired", true);
        call(0, OpCode.GET_CHILDREN2, "/fired", true);
        call(0, OpCode.GET_DATA, "/unwatched", false);
        call(NO_NODE, OpCode.GET_DATA, "/missing", true);
        call(NO_NODE, OpCode.EXISTS, "/awaited", true);
        call(0, OpCode.ADD_WATCH, "/fired", 0);
        call(0, OpCode.ADD_WATCH, "/tree", 0);
        call(0, OpCode.ADD_WATCH, "/tree", 1);
        call(0, OpCode.REMOVE_WATCHES, "/tree", 4);
        event(11, "/fired");
        notice(Kind.HEARTBEAT, 11);
        // The lists are the data, exists, child, persistent and persistent recursive watches.
        assertEquals("[[/awaited], [], [/fired], [/fired], [/tree]]", watchesAfterCrash());
    }

    @Test
    void followsTheClientsOwnSetWatches() {
        client(Xid.SET_WATCHES, OpCode.SET_WATCHES, 5L, 2, "/a", "/b", 1, "/c", 1, "/a");
        event(-1, "/a");
        assertFalse(relay.isMovable());
        member(Xid.SET_WATCHES, 10L, 0);
        assertEquals("[[/b, /c], [], [/a], [], []]", watchesAfterCrash());
    }

    @Test
    void deliversEachEventOfAnInterruptedTransactionOnce() {
        call(0, OpCode.GET_DATA, "/a", true);
        call(0, OpCode.GET_DATA, "/b", true);
        event(15, "/a");
        toClient.clear();
        assertEquals("[[/a, /b], [], [], [], []]", watchesAfterCrash());
        event(15, "/a");
        assertXids(toClient);
        event(15, "/b");
        assertXids(toClient, Xid.NOTIFICATION);
    }

    @Test
    void splitsManyWatchesAndStopsCopyingAtTheLimit() {
        call(0, OpCode.EXISTS, "/a".repeat(20_000), true);
        call(0, OpCode.EXISTS, "/b".repeat(20_000), true);
        crash();
        assertXids(toMember, Xid.RELAY_WATCHES, Xid.RELAY_WATCHES, Xid.RELAY_RESUME);
        member(Xid.RELAY_RESUME, 10L, 0);
        call(0, OpCode.EXISTS, "/c".repeat(20_000), true);
        assertEquals(0, relay.retainedBytes());
        assertNotMoved();
    }

    @Test
    void waitsForResponsesBeforeLeavingAMember() {
        client(1, OpCode.SET_DATA);
        notice(Kind.LEAVE, 0);
        client(2, OpCode.SET_DATA);
        assertXids(toMember, 1);
        assertEquals(List.of(1), attempts);
        member(1, 11L, 0);
        assertEquals(moveWithoutWatches(/* cursor= */ 11, /* attempt= */ 1, /* hasWrites= */ false), accept().move());
        assertEquals(List.of(MoveCause.MEMBER_LEAVING), disconnects);
        assertXids(toMember, Xid.RELAY_RESUME, 2);
    }

    @Test
    void leavesASilentMemberUnlessReadingIsPaused() {
        relay.memberReadPaused(true, 0);
        relay.tick(1_000);
        relay.memberReadPaused(false, 1_000);
        relay.tick(1_499);
        assertEquals(List.of(1), attempts);
        tickAt(1_500);
        assertEquals(List.of(), disconnects);
        assertTrue(accept().move().has(RelayConnect.Move.OPTIONAL));
        assertEquals(List.of(MoveCause.UNRESPONSIVE), disconnects);
    }

    @Test
    void aPartiallyReceivedFrameCountsAsActivity() {
        relay.memberReceiving(SILENCE - 1);
        tickAt(SILENCE);
        assertEquals(List.of(1), attempts);
    }

    @Test
    void leavesAMemberWhoseLeasesAreNotRenewed() {
        flags |= RelayNotice.UNCONFIRMED;
        now = SILENCE - 1;
        notice(Kind.HEARTBEAT, 10);
        tickAt(SILENCE);
        assertEquals(List.of(1, 2), attempts);
    }

    @Test
    void keepsASilentMemberForAsLongAsTheClientWaits() {
        client(1, OpCode.SYNC);
        while (now < TIMEOUT * 2 / 3) {
            tickAt(relay.deadlineMillis());
            relay.candidateConnected(now);
        }
        member(1, 10L, 0);
        tickAt(relay.deadlineMillis());

        assertXids(toClient, 1);
        assertEquals(List.of(), closes);
        assertEquals(List.of(), disconnects);
        assertEquals(1, Collections.frequency(attempts, 1), "an attempt at the member would fence its connection");
    }

    @Test
    void stopsSearchingWhenTheClientMustHaveGivenUp() {
        client(1, OpCode.SYNC);
        while (now < TIMEOUT) {
            tickAt(relay.deadlineMillis());
        }
        int attemptsSoFar = attempts.size();
        while (now < 2 * TIMEOUT) {
            tickAt(relay.deadlineMillis());
        }
        assertEquals(attemptsSoFar, attempts.size());
    }

    @Test
    void staysWithItsMemberWhenAllOthersRefuse() {
        client(1, OpCode.SYNC);
        tickAt(SILENCE);
        refuse(Kind.LEAVE, RelayNotice.PERMANENT);
        refuse(Kind.CLOSE, 0);
        tickAt(10 * SILENCE);
        tickAt(20 * SILENCE);
        member(1, 10L, 0);

        assertEquals(List.of(1, 2, 3), attempts);
        assertXids(toClient, 1);
        assertEquals(List.of(), closes);
    }

    @Test
    void leavesASilentMemberThroughTheOnlyAddress() {
        addresses = 1;
        relay.move(null, now);
        assertEquals(List.of(1), attempts, "rebalancing needs another address");
        tickAt(SILENCE);
        assertEquals(List.of(1, 1), attempts);
        accept();
        assertEquals(List.of(MoveCause.UNRESPONSIVE), disconnects);
    }

    @Test
    void doesNotRetryTheOnlyAddressAfterAPermanentRefusal() {
        addresses = 1;
        tickAt(SILENCE);
        refuse(Kind.LEAVE, RelayNotice.PERMANENT);
        tickAt(10 * SILENCE);
        assertEquals(List.of(1, 1), attempts);
        assertEquals(List.of(), closes);
    }

    @Test
    void aRebalanceHoldsAPingForAtMostASixthOfTheSessionTimeout() {
        timeoutMillis = 1_200;
        openSession();
        relay.move(null, now);
        client(Xid.PING, OpCode.PING);
        tickAt(150);
        relay.candidateConnected(now);
        assertEquals(200, relay.deadlineMillis());
        tickAt(200);
        assertXids(toMember, Xid.PING);
        assertTrue(relay.isMovable());
    }

    @Test
    void aRebalanceThatHasFencedTheMemberGetsTheWholeAttemptTimeout() {
        timeoutMillis = 1_200;
        openSession();
        relay.move(null, now);
        relay.candidateConnected(now);
        relay.memberClosed(now);
        tickAt(SILENCE - 1);
        assertEquals(List.of(), cancels);
    }

    @Test
    void aMoveKeepsItsTargetWhileItWaitsForResponses() {
        client(1, OpCode.SYNC);
        relay.move(3, now);
        client(2, OpCode.SASL, "token");
        member(1, 10L, 0);
        accept();
        assertEquals(List.of(1, 3), attempts);
        assertXids(toMember, Xid.RELAY_RESUME, 2);
    }

    @Test
    void aFailedRebalanceCostsNothing() {
        relay.move(null, now);
        client(1, OpCode.SET_DATA);
        assertXids(toMember);
        refuse(Kind.LEAVE, 0);
        assertXids(toMember, 1);
        assertEquals(List.of(1, 2), attempts);
        assertTrue(relay.isMovable());
    }

    @Test
    void theMembersFramesWaitForTheCandidatesDecision() {
        client(1, OpCode.SET_DATA);
        tickAt(SILENCE);
        relay.candidateConnected(now);
        member(1, 11L, 0);
        notice(Kind.LEAVE, 0);
        relay.memberClosed(now);
        assertXids(toClient);

        candidate(0, TIMEOUT, 7L, "password", false);
        member(1, 11L, 0);
        assertXids(toClient, 1);
        assertEquals(List.of(), closes);
    }

    @Test
    void movesAgainIfAnAbandonedAttemptTakesEffect() {
        tickAt(SILENCE);
        relay.candidateConnected(now);
        notice(Kind.HEARTBEAT, 12);
        tickAt(relay.deadlineMillis());
        assertEquals(List.of(MoveCause.REQUESTED), cancels);
        assertTrue(relay.isMovable());

        notice(Kind.LEAVE, 0);
        relay.memberClosed(now);
        assertEquals(moveWithoutWatches(/* cursor= */ 12, /* attempt= */ 2, /* hasWrites= */ false), accept().move());
    }

    @Test
    void theCloseOfALeavingMemberDoesNotEndTheMove() {
        notice(Kind.LEAVE, 0);
        refuse(Kind.LEAVE, 0);
        notice(Kind.CLOSE, 0);
        accept();
        assertEquals(List.of(), closes);
    }

    @Test
    void withoutAMemberAPermanentRefusalEndsTheSearchEarly() {
        relay.memberClosed(now);
        refuse(Kind.LEAVE, RelayNotice.PERMANENT);
        while (closes.isEmpty()) {
            tickAt(relay.deadlineMillis() - now < SILENCE ? relay.deadlineMillis() : now);
            relay.candidateClosed(now);
        }
        assertEquals(1, Collections.frequency(attempts, 2));
        assertTrue(attempts.contains(3) && now < SILENCE, () -> attempts + " in " + now + " ms");
    }

    @Test
    void aNewPasswordReachesTheClientThroughItsOwnReconnect() {
        relay.memberClosed(now);
        relay.candidateConnected(now);
        candidate(0, TIMEOUT, 7L, "another", false);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    @Test
    void sendsAWriteBehindReadsThatAMemberCanRepeat() {
        client(1, OpCode.GET_DATA, "/a", false);
        client(2, OpCode.SET_DATA);
        client(3, OpCode.EXISTS, "/b", true);
        client(4, OpCode.DELETE);
        client(5, OpCode.GET_DATA, "/zookeeper/config", false);
        client(6, OpCode.CREATE);
        assertXids(toMember, 1, 2, 3, 4, 5);

        assertEquals(
                new RelayConnect.Move(
                        /* cursor= */ 10,
                        /* attempt= */ 1,
                        flags | RelayConnect.Move.READS_BEFORE_WRITES,
                        /* hasWatches= */ true,
                        /* hasWrites= */ true),
                crash().move());
        assertXids(toMember, 1, 2, 3, 4, Xid.RELAY_RESUME, 5);
    }

    @Test
    void keepsOnlyTheLatestRenewalsAndHidesTheirKey() {
        for (int i = 0; i < 5_000; i++) {
            client(Xid.AUTH, OpCode.AUTH, 0, "jwt", "token " + i);
            member(Xid.AUTH, -77L, 0);
        }
        assertEquals(0, Frames.after(Integer.BYTES, toClient.get(0)).readLong());
        crash();
        assertArrayEquals(frame(Xid.AUTH, OpCode.AUTH, 0, "jwt", "token 4999"), toMember.get(7));
        assertXids(toMember.subList(8, toMember.size()), Xid.RELAY_RESUME);
    }

    @Test
    void servesWithoutItsCopyOfTheWatches() {
        call(0, OpCode.GET_DATA, "/a", true);
        assertTrue(relay.releaseRetained("short of memory"));
        assertEquals(0, relay.retainedBytes());
        assertTrue(relay.isBoundToMember());
        tickAt(SILENCE);
        assertEquals(List.of(1), attempts);
        assertNotMoved();
    }

    @Test
    void withoutAMemberGivesUpAfterAThirdOfTheSessionTimeout() {
        relay.memberClosed(now);
        while (closes.isEmpty()) {
            now = relay.deadlineMillis();
            relay.tick(now);
        }
        assertEquals(List.of(CloseCause.NO_MEMBER), closes);
        assertTrue(now >= TIMEOUT / 3 && now < TIMEOUT / 2);
    }

    @Test
    void passesOnADeliberateClose() {
        notice(Kind.CLOSE, 0);
        relay.memberClosed(now);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
        assertEquals("x", relay.closeDetail());
    }

    @Test
    void doesNotExtendTheSessionOfASilentClient() {
        now = TIMEOUT - 1;
        assertNotMoved();
    }

    @Test
    void aPendingRequestIsNoEvidenceOfALiveClient() {
        client(1, OpCode.SYNC);
        now = TIMEOUT - 1;
        notice(Kind.HEARTBEAT, 10);
        assertNotMoved();
    }

    @Test
    void doesNotMoveAfterAnUnknownOperation() {
        client(1, 777);
        notice(Kind.LEAVE, 0);
        member(1, 10L, 0);
        relay.tick(1_000);
        assertNotMoved();
    }

    @Test
    void stopsResendingARequestThatEndsEveryConnection() {
        client(1, OpCode.SYNC);
        for (int i = 0; i < 8; i++) {
            crash();
            member(Xid.RELAY_RESUME, 10L, 0);
        }
        assertNotMoved();
    }

    @Test
    void rejectsAReservedXid() {
        client(Xid.RELAY_WATCHES, OpCode.SET_WATCHES2);
        assertXids(toMember);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void rejectsATruncatedFrame() {
        client(1);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void pingsForABusyClientWhoseRequestsAreHeld() {
        client(1, OpCode.GET_CHILDREN, "/zookeeper/config", false);
        client(2, OpCode.DELETE, "/a", -1);
        now = TIMEOUT / 4;
        client(3, OpCode.EXISTS, "/", false);
        client(4, OpCode.EXISTS, "/", false);
        assertXids(toMember, 1, Xid.PING);

        member(1, 10L, 0);
        member(Xid.PING, 10L, 0);

        assertXids(toClient, 1);
        assertXids(toMember, 2, 3, 4);
    }

    @Test
    void doesNotMoveInTheMiddleOfAResponse() {
        client(1, OpCode.GET_CHILDREN, "/", true);
        assertTrue(relay.partialFrame(frame(1, 10L, 0), now));

        assertNotMoved();
    }

    @Test
    void movesWithTheWatchOfAResponseThatWasPassedOnInParts() {
        client(1, OpCode.GET_CHILDREN, "/a", true);
        assertXids(toMember, 1);
        assertTrue(relay.partialFrame(frame(1, 10L, 0), now));
        relay.partialFrameEnded();

        assertTrue(watchesAfterCrash().contains("/a"));
    }

    private static RelayConnect.Move moveWithoutWatches(long cursor, int attempt, boolean hasWrites) {
        return new RelayConnect.Move(cursor, attempt, RelayNotice.MOVABLE, /* hasWatches= */ false, hasWrites);
    }
}
