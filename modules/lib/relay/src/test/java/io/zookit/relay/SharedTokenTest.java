package io.zookit.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.wire.RetainedCredentials;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedTokenTest extends RelayFixture {
    private void useToken(String token) {
        relay.useToken(RetainedCredentials.body("jwt", token.getBytes(UTF_8)));
    }

    private void assertToken(String token) {
        assertArrayEquals(frame(Xid.AUTH, OpCode.AUTH, 0, "jwt", token), toMember.remove(0));
    }

    private void renew(String token) {
        useToken(token);
        client(Xid.PING, OpCode.PING);
        assertToken(token);
        assertXids(toMember, Xid.PING);
        member(Xid.AUTH, 0L, 0);
        member(Xid.PING, 10L, 0);
        assertXids(toClient, Xid.PING);
    }

    @Test
    void theTokenPrecedesTheFirstRequestAndItsResponseIsHidden() {
        relay = new SessionRelay<>(RelayOptions.DEFAULT, effects, null);
        useToken("one");
        client(0, 0L, timeoutMillis, 0L, "", false);
        client(Xid.AUTH, OpCode.AUTH, 0, "digest", "a:b");
        accept();
        assertToken("one");
        assertXids(toMember);
        member(Xid.AUTH, -5L, 0);
        assertXids(toClient, 0);
        assertXids(toMember, Xid.AUTH);
        member(Xid.AUTH, 0L, 0);
        assertXids(toClient, Xid.AUTH);
    }

    @Test
    void aRenewalNeitherKeepsASilentClientAliveNorInterruptsSasl() {
        useToken("one");
        tickAt(1);
        assertXids(toMember);
        client(1, OpCode.SASL, "step");
        assertXids(toMember, 1);
        member(1, 0L, 0, "");
        client(2, OpCode.SYNC);
        assertToken("one");
    }

    @Test
    void aMoveRestoresOnlyTheLatestTokenAndTheClientsOwnCredentials() {
        client(Xid.AUTH, OpCode.AUTH, 0, "digest", "a:b");
        member(Xid.AUTH, 0L, 0);
        toMember.clear();
        toClient.clear();
        renew("one");
        long bytes = relay.retainedBytes();
        renew("two");
        for (int move = 0; move < 2; move++) {
            crash();
            assertToken("two");
            assertXids(toMember, Xid.AUTH, Xid.RELAY_RESUME);
            List.of(Xid.AUTH, Xid.AUTH, Xid.RELAY_RESUME).forEach(xid -> member(xid, 0L, 0));
        }
        assertXids(toClient);
        assertEquals(bytes, relay.retainedBytes());
    }

    @Test
    void aRenewalInFlightIsResentAfterAMove() {
        renew("one");
        useToken("two");
        client(1, OpCode.SET_DATA);
        crash();
        assertToken("one");
        assertXids(toMember, Xid.RELAY_RESUME, Xid.AUTH);
        List.of(Xid.AUTH, Xid.RELAY_RESUME, Xid.AUTH).forEach(xid -> member(xid, 0L, 0));
        assertXids(toMember, 1);
        assertXids(toClient);
    }

    @Test
    void aRejectedTokenClosesTheConnectionWithoutAuthFailed() {
        useToken("wrong");
        client(1, OpCode.SET_DATA);
        member(Xid.AUTH, 0L, -115);
        assertXids(toMember, Xid.AUTH);
        assertXids(toClient);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
    }
}
