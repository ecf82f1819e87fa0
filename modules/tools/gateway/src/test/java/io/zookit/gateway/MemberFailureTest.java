package io.zookit.gateway;

import static io.zookit.gateway.HandshakeQueue.CONCURRENT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.gateway.GatewayFixture.Peer;
import io.zookit.gateway.GatewayFixture.Session;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with many sessions fails, and the gateway uses TLS. */
@Tag("slow")
class MemberFailureTest {
    private static final int SESSIONS = 5 * CONCURRENT_MIN;

    private GatewayFixture fixture;
    private List<Session> sessions;

    @BeforeEach
    void openSessions(@TempDir Path directory) throws IOException {
        Path config = Files.writeString(directory.resolve("gateway.cfg"), "zookeeper.client.secure=true");
        fixture = new GatewayFixture(128 << 20, "--config=" + config);
        sessions = Stream.generate(fixture::openSession).limit(SESSIONS).toList();
        fixture.report(1, 2);
    }

    private List<Peer> pendingHandshakes(int member) {
        return fixture.links.stream()
                .filter(link -> link.port == member && link.frozen && !link.closed)
                .toList();
    }

    private void disconnectFromMember() {
        sessions.forEach(session -> session.member().disconnect());
    }

    private void complete(Peer link) {
        fixture.respond(link);
        link.write(GatewayFixture.response(Xid.RELAY_RESUME, 0));
    }

    private void assertAllMoved() {
        for (Session session : sessions) {
            assertFalse(session.client().closed);
            session.client().write(GatewayFixture.ping());
        }
        assertEquals(
                SESSIONS,
                fixture.links.stream()
                        .filter(link -> link.xids.contains(Xid.PING))
                        .count());
    }

    @Test
    void handshakesAreBoundedAndNoneIsRepeated() {
        disconnectFromMember();
        for (int round = 0; round < SESSIONS / CONCURRENT_MIN; round++) {
            fixture.pass(700);
            assertEquals(CONCURRENT_MIN, pendingHandshakes(2).size());
            pendingHandshakes(2).forEach(this::complete);
        }
        assertEquals(2 * SESSIONS, fixture.links.size());
        assertAllMoved();
    }

    @Test
    void queuedSessionsLeaveAFrozenMemberTogether() {
        disconnectFromMember();
        fixture.pass(1_100);
        while (!pendingHandshakes(1).isEmpty()) {
            pendingHandshakes(1).forEach(this::complete);
        }
        assertAllMoved();
    }

    @Test
    void theSessionThatExpiresFirstIsNext() {
        fixture.pass(500);
        Session idle = sessions.get(SESSIONS - 1);
        sessions.forEach(session -> session.client().write(GatewayFixture.ping()));
        sessions.subList(0, SESSIONS - 1)
                .forEach(session -> session.member().write(GatewayFixture.response(Xid.PING, 0)));
        disconnectFromMember();

        complete(pendingHandshakes(2).get(0));
        Peer next = pendingHandshakes(2).get(CONCURRENT_MIN - 1);
        complete(next);

        idle.client().write(GatewayFixture.ping());
        assertEquals(List.of(Xid.PING), next.xids, "the link belongs to that session");
    }

    @Test
    void rebalancingHoldsNoRequestBehindOtherHandshakes() {
        fixture.report(2);
        sessions.forEach(session -> session.client().write(GatewayFixture.ping()));
        assertEquals(CONCURRENT_MIN, pendingHandshakes(2).size());

        Session last = sessions.get(SESSIONS - 1);
        last.client().write(GatewayFixture.ping());
        assertEquals(List.of(Xid.PING, Xid.PING), last.member().xids);
    }

    @Test
    void aSessionIsRenewedAfterItsClientHasGivenUp() {
        Session session = sessions.get(0);
        ((ClientHandler) session.client().receiver).releaseRetained();
        session.member().frozen = true;
        session.client().write(GatewayFixture.ping());
        fixture.pass(GatewayFixture.TIMEOUT_MILLIS / 3);
        assertEquals(List.of(), pendingHandshakes(2));

        session.client().disconnect();
        fixture.pass(100);
        Peer renewal = pendingHandshakes(2).get(0);
        fixture.respond(renewal);

        assertTrue(renewal.closed && session.member().closed);
    }

    @Test
    void slowHandshakesWithAnActiveMemberGetMoreTimeButNotForever() {
        disconnectFromMember();
        fixture.pass(300);
        complete(pendingHandshakes(2).get(0));
        List<Peer> slow = pendingHandshakes(2);

        fixture.pass(2_500);
        assertEquals(slow, pendingHandshakes(2));
        fixture.pass(1_500);
        assertTrue(slow.stream().allMatch(link -> link.closed));
    }

    @Test
    void theLimitGrowsWhileOnlyTheNetworkIsSlow() {
        sessions.get(0).member().disconnect();
        fixture.pass(250);
        complete(pendingHandshakes(2).get(0));
        disconnectFromMember();
        fixture.pass(250);
        pendingHandshakes(2).forEach(this::complete);
        assertEquals(2 * CONCURRENT_MIN, pendingHandshakes(2).size());
    }

    @Test
    void handshakesThatAreStuckBehindALoadBalancerDoNotCount() {
        disconnectFromMember();
        int stuck = CONCURRENT_MIN - 1;
        fixture.pass(50);
        complete(pendingHandshakes(2).get(stuck));
        fixture.pass(25);
        complete(pendingHandshakes(2).get(stuck));
        assertEquals(stuck + CONCURRENT_MIN + 2, pendingHandshakes(2).size());
    }

    @Test
    void eachConcurrentHandshakeResumesItsOwnTlsSession() {
        disconnectFromMember();
        List<Integer> keys = sessionCacheKeys();
        assertEquals(CONCURRENT_MIN, keys.size());
        fixture.pass(50);
        complete(pendingHandshakes(2).get(0));
        fixture.pass(200);
        keys = sessionCacheKeys();
        pendingHandshakes(2).forEach(this::complete);
        assertTrue(keys.containsAll(sessionCacheKeys()));
        assertEquals(CONCURRENT_MIN, sessionCacheKeys().size());
    }

    private List<Integer> sessionCacheKeys() {
        return pendingHandshakes(2).stream()
                .map(link -> link.tls.getPeerPort())
                .distinct()
                .toList();
    }

    @Test
    void aMoveThatCanFinishInTimePrecedesThoseThatCannot() {
        fixture.pass(GatewayFixture.TIMEOUT_MILLIS / 2);
        Session active = sessions.get(SESSIONS - 1);
        active.client().write(GatewayFixture.ping());
        active.member().write(GatewayFixture.response(Xid.PING, 0));
        disconnectFromMember();
        fixture.pass(500);
        complete(pendingHandshakes(2).get(0));
        Peer next = pendingHandshakes(2).get(CONCURRENT_MIN - 1);
        complete(next);
        active.client().write(GatewayFixture.ping());
        assertEquals(List.of(Xid.PING), next.xids, "the link belongs to that session");
    }
}
