package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.RelayNotice;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberHeartbeatsTest {
    private final MemberHeartbeats heartbeats = new MemberHeartbeats();

    private int[] add(int count, int timeoutMillis) {
        return IntStream.range(0, count)
                .map(index -> heartbeats.add(250, timeoutMillis))
                .toArray();
    }

    @Test
    void manySessionsNeedAboutOneHeartbeatInTwoSeconds() {
        heartbeats.granted(30_000, 30_000);
        assertTrue(Arrays.stream(add(3_000, 30_000))
                        .mapToDouble(factor -> 4.0 / factor)
                        .average()
                        .orElseThrow()
                < 0.6);
    }

    @Test
    void theIntervalFollowsTheGrantedTimeout() {
        assertEquals(1, add(1_000, 60_000)[999]);
        heartbeats.granted(60_000, 10_000);
        assertEquals(4, heartbeats.add(250, 60_000));
        assertEquals(1, heartbeats.add(250, 2_000));
    }

    @Test
    void connectionsWithTheShortestIntervalAreReplaced() {
        heartbeats.granted(30_000, 30_000);
        Arrays.stream(add(1_000, 30_000)).filter(factor -> factor == 1).forEach(heartbeats::remove);
        assertEquals(1, heartbeats.add(250, 30_000));
    }

    @Test
    void allSessionsLeaveAFrozenMemberAfterTheShortestSilence() {
        GatewayFixture fixture = manySessions();
        int sessions = fixture.links.size();
        fixture.links.forEach(link -> link.frozen = true);
        fixture.pass(1_100);
        assertEquals(2 * sessions, fixture.links.size());
    }

    @Test
    void aSilentConnectionMovesOnlyItsOwnSession() {
        GatewayFixture fixture = manySessions();
        int sessions = fixture.links.size();
        fixture.links.get(0).frozen = true;
        fixture.links.get(sessions - 1).frozen = true;
        fixture.pass(1_100);
        assertEquals(sessions + 1, fixture.links.size());
        fixture.pass(250);
        assertEquals(sessions + 2, fixture.links.size());
    }

    @Test
    void oneUnconfirmedHeartbeatMovesNoSessionButTwoDo() {
        GatewayFixture fixture = manySessions();
        int sessions = fixture.links.size();
        GatewayFixture.Peer rare = fixture.links.get(sessions - 1);
        rare.frozen = true;
        for (int beat = 0; beat < 2; beat++) {
            fixture.pass(500);
            rare.write(GatewayFixture.heartbeat(RelayNotice.UNCONFIRMED));
        }
        fixture.pass(500);
        assertEquals(sessions, fixture.links.size());
        fixture.pass(350);
        assertEquals(sessions + 1, fixture.links.size());
    }

    @Test
    void theEndOfAPauseCancelsTheMovesOfSessionsWithRareHeartbeats() {
        GatewayFixture fixture = manySessions();
        List<GatewayFixture.Peer> old = List.copyOf(fixture.links);
        old.forEach(link -> link.frozen = true);
        fixture.pass(1_100);
        List<GatewayFixture.Peer> candidates = List.copyOf(fixture.links.subList(old.size(), fixture.links.size()));
        candidates.forEach(link -> link.frozen = true);

        old.get(0).write(GatewayFixture.heartbeat(0));
        fixture.pass(300);

        assertTrue(candidates.get(candidates.size() - 1).closed);
        assertFalse(candidates.get(1).closed, "its own heartbeats are missing");
    }

    private static GatewayFixture manySessions() {
        GatewayFixture fixture = new GatewayFixture(128 << 20);
        int sessions = 2 * MemberHeartbeats.STEP_CONNECTIONS;
        IntStream.range(0, sessions).forEach(index -> fixture.openSession());
        fixture.report(1, 2);
        fixture.pass(2_000);
        assertEquals(sessions, fixture.links.size());
        assertEquals(500, fixture.links.get(sessions - 1).heartbeatMillis);
        return fixture;
    }
}
