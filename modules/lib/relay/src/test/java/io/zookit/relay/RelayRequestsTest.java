package io.zookit.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.RetainedCredentials;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests the relay sends together, and what their responses mean for the session. */
class RelayRequestsTest extends RelayFixture {
    @ParameterizedTest
    @ValueSource(ints = {Xid.NOTIFICATION, Xid.RELAY_NOTICE, Xid.RELAY_RESUME})
    void rejectsEachReservedXid(int xid) {
        client(xid, OpCode.SYNC);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void acceptsTheXidsNextToTheReservedOnes() {
        client(Xid.RELAY_NOTICE + 1, OpCode.SYNC);
        client(Xid.RELAY_RESUME - 1, OpCode.SYNC);
        assertXids(toMember, Xid.RELAY_NOTICE + 1, Xid.RELAY_RESUME - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Xid.PING})
    void rejectsAResponseWithoutARequest(int xid) {
        member(xid, 10L, 0);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void rejectsAResponseOutOfOrder() {
        client(1, OpCode.SYNC);
        client(2, OpCode.SYNC);
        member(2, 10L, 0);
        assertXids(toClient);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void keepersWritesAreResentAsWrites() {
        client(1, KeeperOpCodes.TRY_REMOVE);
        assertTrue(crash().move().hasWrites());
        assertXids(toMember, 1, Xid.RELAY_RESUME);
    }

    @Test
    void anInternalOperationBindsTheSession() {
        client(1, OpCode.DELETE_CONTAINER);
        assertNotMoved();
    }

    @Test
    void aBoundSessionHoldsNoWriteBack() {
        client(1, OpCode.EXISTS, "/zookeeper/config", false);
        client(2, OpCode.SET_DATA);
        assertTrue(relay.hasHeldRequests());
        relay.releaseRetained("short of memory");
        assertFalse(relay.hasHeldRequests());
        assertXids(toMember, 1, 2);
    }

    @Test
    void aWriteFollowsAtMost512RepeatableReads() {
        for (int xid = 1; xid <= 513; xid++) {
            client(xid, OpCode.EXISTS, "/a", false);
        }
        client(514, OpCode.SET_DATA);
        assertTrue(relay.hasHeldRequests());
        member(1, 10L, 0);
        assertFalse(relay.hasHeldRequests());
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "GET_CHILDREN",
                "GET_CHILDREN2",
                "GET_ACL",
                "GET_EPHEMERALS",
                "GET_ALL_CHILDREN_NUMBER",
                "MULTI_READ",
                "SYNC",
                "WHO_AM_I",
                "ADD_WATCH",
                "CHECK_WATCHES",
                "REMOVE_WATCHES"
            })
    void aWriteFollowsAnyRepeatableRead(OpCode read) {
        client(1, read, "/app/zookeeper", false);
        client(2, OpCode.SET_DATA);

        assertXids(toMember, 1, 2);
        assertTrue(crash().move().has(RelayConnect.Move.READS_BEFORE_WRITES));
    }

    @Test
    void aWriteWaitsBehindAMultiReadOfTheServersOwnZnodes() {
        client(
                1,
                OpCode.MULTI_READ,
                OpCode.GET_DATA,
                false,
                -1,
                "/a",
                false,
                OpCode.GET_DATA,
                false,
                -1,
                "/zookeeper/config",
                false);
        client(2, OpCode.SET_DATA);
        assertXids(toMember, 1);
    }

    @Test
    void onlyASuccessfulCloseEndsTheSession() {
        client(1, OpCode.CLOSE_SESSION);
        member(1, 10L, ErrorCode.SESSION_MOVED.code());
        assertEquals(List.of(), closes);
        client(2, OpCode.CLOSE_SESSION);
        member(2, 11L, 0);
        assertXids(toClient, 1, 2);
        assertEquals(List.of(CloseCause.SESSION_ENDED), closes);
    }

    @Test
    void anExpiredSessionIsNotMoved() {
        call(ErrorCode.SESSION_EXPIRED.code(), OpCode.SET_DATA, "/a", "");
        assertNotMoved();
    }

    @Test
    void aSessionIsNotMovedUnlessItsMemberAllowsIt() {
        flags = 0;
        notice(Kind.HEARTBEAT, 10);
        assertNotMoved();
    }

    @Test
    void anAuthenticationWithAChallengeBindsTheSession() {
        client(Xid.AUTH, OpCode.AUTH, 0, "scheme", "first");
        member(Xid.AUTH, 0L, 0, "challenge");
        assertXids(toClient, Xid.AUTH);
        assertNotMoved();
    }

    @Test
    void aChallengeToTheSharedTokenClosesTheConnection() {
        relay.useToken(RetainedCredentials.body("jwt", "token".getBytes(UTF_8)));
        client(1, OpCode.SYNC);
        member(Xid.AUTH, 0L, 0, "challenge");
        assertXids(toClient);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }

    @Test
    void anActiveClientIsKeptAliveOnlyWhileAMemberServes() {
        now = TIMEOUT - 1;
        relay.clientActive(now);
        assertXids(toMember, Xid.PING);
        member(Xid.PING, 10L, 0);
        assertXids(toClient);

        crash();
        relay.clientActive(now + TIMEOUT);
        assertXids(toMember, Xid.RELAY_RESUME);
    }

    @Test
    void noPingPrecedesALoginThatArrivesInPartsOrWaitsForAMove() {
        relay.clientActive(now);
        assertXids(toMember);

        relay.move(null, now);
        client(1, OpCode.SASL, "token");
        now += TIMEOUT / 4;
        relay.clientActive(now);
        accept();

        assertXids(toMember, Xid.RELAY_RESUME, 1);
    }

    @Test
    void onlyTheNextOrdinaryResponseIsPassedOnInParts() {
        assertFalse(relay.partialFrame(frame(1, 10L, 0), now), "no request is in flight");
        client(1, OpCode.SASL, "token");
        assertFalse(relay.partialFrame(frame(1, 10L, 0), now), "the relay needs the body");
        member(1, 10L, 0, "");
        client(2, OpCode.SYNC);
        assertFalse(relay.partialFrame(frame(Xid.NOTIFICATION, 10L, 0), now), "an event");
        tickAt(SILENCE);
        relay.candidateConnected(now);
        assertFalse(relay.partialFrame(frame(2, 10L, 0), now), "the candidate may repeat the response");
        candidate(0, TIMEOUT, 7L, "password", false);
        assertFalse(relay.partialFrame(frame(2, 10L, 0), now), "the replay is not complete");
        assertXids(toClient, 1);
    }
}
