package io.zookit.gateway;

import static io.zookit.gateway.GatewayFixture.TIMEOUT_MILLIS;
import static io.zookit.gateway.GatewayFixture.ping;
import static io.zookit.gateway.GatewayFixture.request;
import static io.zookit.gateway.GatewayFixture.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.gateway.GatewayFixture.Session;
import io.zookit.model.OpCode;
import io.zookit.wire.Xid;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A session lives only on evidence that its client lives, and a slow client delays only itself. */
@Tag("slow")
class SlowGatewayClientsTest {
    private static final int MEGABYTE = 1_000_000;
    private static final int WRITES = 100;

    private final GatewayFixture fixture = new GatewayFixture(128 << 20);

    /** Opens a session that pipelines more writes than the gateway admits, behind reads whose responses it does not read. */
    private Session behindInReading() {
        Session session = fixture.openSession();
        session.client().reads = false;
        session.client().write(request(1, OpCode.GET_DATA, 10));
        session.client().write(request(2, OpCode.GET_DATA, 10));
        for (int xid = 3; xid < WRITES; xid++) {
            session.client().write(request(xid, OpCode.SET_DATA, MEGABYTE / 2));
        }
        session.member().write(response(1, MEGABYTE));
        session.member().write(response(2, MEGABYTE));
        return session;
    }

    @Test
    void aFrozenClientIsNotRenewedAndReleasesItsMemory() {
        Session frozen = behindInReading();
        assertFalse(frozen.member().xids.contains(WRITES - 1), "the gateway has stopped reading");
        frozen.member().xids.clear();

        fixture.pass(TIMEOUT_MILLIS - 100);
        assertFalse(frozen.client().closed);
        fixture.pass(200);

        assertEquals(List.of(), frozen.member().xids);
        assertTrue(frozen.client().closed && frozen.member().closed);
    }

    @Test
    void aClientThatIsHeldBackLivesWhileItReads() {
        Session slow = behindInReading();

        for (int second = 1; second <= 20; second++) {
            fixture.pass(900);
            slow.client().pendingBytes -= 10_000;
            fixture.pass(100);
            assertEquals(second, Collections.frequency(slow.member().xids, Xid.PING));
        }

        assertFalse(slow.client().closed);
    }

    @Test
    void aClientThatReadsOnlyAfterSendingIsReadAlthoughItsMemberIsNot() {
        Session session = fixture.openSession();
        session.client().pendingBytes = 2 * MEGABYTE;
        session.member().reads = false;

        for (int xid = 1; xid <= 4; xid++) {
            session.client().write(request(xid, OpCode.SET_DATA, MEGABYTE));
        }

        assertEquals(List.of(1, 2, 3, 4), session.member().xids);
    }

    @Test
    void aSlowUploadRenewsItsSessionOnlyWhileItArrives() {
        Session slow = fixture.openSession();
        slow.client().write(Arrays.copyOf(request(1, OpCode.SET_DATA, MEGABYTE), 100));
        fixture.pass(TIMEOUT_MILLIS / 2);
        assertEquals(List.of(), slow.member().xids);

        slow.client().write(new byte[100]);
        fixture.pass(TIMEOUT_MILLIS / 2);

        assertEquals(List.of(Xid.PING), slow.member().xids);
    }

    @Test
    void frozenClientsAndSlowUploadsDoNotBlockALargeWrite() {
        for (int i = 0; i < 6; i++) {
            behindInReading();
        }
        for (int i = 0; i < 60; i++) {
            fixture.openSession().client().write(Arrays.copyOf(request(1, OpCode.SET_DATA, MEGABYTE), 100));
        }
        fixture.pass(600);

        Session fast = fixture.openSession();
        fast.client().write(request(1, OpCode.SET_DATA, MEGABYTE));

        assertEquals(List.of(1), fast.member().xids);
    }

    @Test
    void aFullGatewayClosesAClientThatDoesNotReadBeforeALargerOne() {
        Session frozen = fixture.openSession();
        frozen.client().pendingBytes = 2 * MEGABYTE;
        frozen.client().receiver.taken();
        fixture.pass(600);

        Session busy = fixture.openSession();
        busy.member().pendingBytes = 32 * MEGABYTE;
        busy.client().write(ping());

        assertTrue(frozen.client().closed);
        assertFalse(busy.client().closed);
    }

    @Test
    void rebalancingWaitsForTheClientBecauseAMoveRestartsTheTimeout() {
        Session idle = fixture.openSession();
        fixture.report(2);
        fixture.pass(TIMEOUT_MILLIS / 3);
        assertEquals(1, fixture.links.size());

        idle.client().write(ping());

        assertEquals(2, fixture.links.size());
    }

    @Test
    void aClientThatOnlyPingsStaysConnectedUntilMemoryIsLow() {
        Session slow = fixture.openSession();
        slow.client().pendingBytes = 2 * MEGABYTE;
        for (int i = 0; i < 10; i++) {
            slow.client().write(ping());
            fixture.pass(TIMEOUT_MILLIS / 3);
        }
        assertFalse(slow.client().closed);

        fixture.openSession().member().pendingBytes = 20 * MEGABYTE;
        fixture.pass(100);
        assertTrue(slow.client().closed);
    }

    @Test
    void theWindowDoesNotBlockAClientThatIsStillSending() {
        Session session = behindInReading();
        for (int xid = 3; xid < WRITES; xid++) {
            session.member().write(response(xid, 0));
        }
        assertTrue(session.member().xids.contains(WRITES - 1));
    }

    @Test
    void aRefusedRebalancingIsRepeatedAtGrowingIntervals() {
        Session session = fixture.openSession();
        for (int seconds = 0; seconds < 60; seconds++) {
            fixture.report(2);
            session.client().write(ping());
            fixture.links.get(fixture.links.size() - 1).write(GatewayFixture.refusal());
            fixture.pass(1_000);
        }
        assertEquals(1 + 4, fixture.links.size(), "after 0, 5, 15 and 35 s");
        assertFalse(session.client().closed || session.member().closed);
    }
}
