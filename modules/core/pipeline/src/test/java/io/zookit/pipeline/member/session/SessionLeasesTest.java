package io.zookit.pipeline.member.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.session.SessionEvent;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member responds to a client only while the leader and a quorum have recently confirmed its session. */
class SessionLeasesTest {
    private static final long SESSION = 0x200_0000_0000_0001L;
    private static final int LEASE_MILLIS = TIMEOUT_MILLIS * 5 / 16;

    private final MemberFixture fixture = new MemberFixture();

    private Client atFollower() {
        fixture.role.become(Role.FOLLOWING, 1, true);
        fixture.state.sessions().add(SESSION, TIMEOUT_MILLIS);
        Client client = fixture.resume(SESSION);
        fixture.commitMove();
        sendRenewals();
        fixture.channel.responseReceived(LeaseMessages.response(List.of()));
        return client;
    }

    /** Returns whether the request has to wait. */
    private boolean waits(Client client, OpCode code) {
        Request request = fixture.receive(code);
        boolean held = !client.connection.hasLeaseAt(request.receivedNanos());
        if (held) {
            client.connection.queue().add(request);
        }
        fixture.touch(client);
        return held;
    }

    private List<String> sendRenewals() {
        fixture.consensus.drainCalls();
        fixture.leases.run(fixture.clock.monotonicMillis());
        return fixture.consensus.drainCalls();
    }

    private List<OpCode> released() {
        List<OpCode> codes = new ArrayList<>();
        ClientConnection woken;
        while ((woken = fixture.runQueue.beginTurn()) != null) {
            Request first;
            while ((first = woken.queue().first()) != null && woken.hasLeaseAt(first.receivedNanos())) {
                codes.add(first.code());
                woken.queue().removeFirst();
            }
            fixture.runQueue.endTurn(woken, 0);
        }
        return codes;
    }

    @Test
    void anActiveClientNeverWaits() {
        Client client = atFollower();
        for (int i = 0; i < 20; i++) {
            fixture.clock.forward(LEASE_MILLIS);
            assertFalse(waits(client, OpCode.EXISTS));
            assertEquals(List.of("renew 0x200000000000001"), sendRenewals());
            fixture.channel.responseReceived(LeaseMessages.response(List.of()));
        }
    }

    @Test
    void aFollowerThatIsCutOffStopsResponding() {
        Client client = atFollower();
        fixture.clock.forward(LEASE_MILLIS);
        assertFalse(waits(client, OpCode.PING));
        sendRenewals();

        fixture.clock.forward(1);

        assertTrue(waits(client, OpCode.PING));
        assertEquals(List.of(), released());
    }

    @Test
    void aRenewalReleasesTheRequestsBeforeItHoweverLongItTakes() {
        Client client = atFollower();
        fixture.clock.forward(LEASE_MILLIS + 1);
        assertTrue(waits(client, OpCode.PING));
        assertTrue(waits(client, OpCode.EXISTS));
        sendRenewals();

        fixture.clock.forward(LEASE_MILLIS + 1);
        assertTrue(waits(client, OpCode.GET_DATA));
        fixture.channel.responseReceived(LeaseMessages.response(List.of()));

        assertEquals(List.of(OpCode.PING, OpCode.EXISTS), released());
    }

    @Test
    void aRefusedSessionGetsNoLease() {
        Client client = atFollower();
        fixture.clock.forward(LEASE_MILLIS + 1);
        assertTrue(waits(client, OpCode.PING));
        sendRenewals();

        fixture.channel.responseReceived(LeaseMessages.response(List.of(SESSION)));

        assertEquals(List.of(), released());
    }

    @Test
    void renewalsAreBatched() {
        Client client = atFollower();
        fixture.clock.forward(1);

        assertFalse(waits(client, OpCode.EXISTS));

        assertEquals(List.of(), sendRenewals());
        assertEquals(
                fixture.clock.monotonicMillis() - 1 + TIMEOUT_MILLIS / 16,
                fixture.leases.nextDeadlineMillis(fixture.clock.monotonicMillis()));
    }

    @Test
    void theLeaderNeedsAQuorumForItsOwnClients() {
        fixture.role.become(Role.LEADING, 1, true);
        Client client = fixture.open();
        fixture.commit();
        fixture.clock.forward(LEASE_MILLIS + 1);

        assertTrue(waits(client, OpCode.PING));
        assertEquals(List.of("confirm without []"), sendRenewals());
        assertEquals(List.of(), released());

        fixture.channel.responseReceived(LeaseMessages.response(List.of()));
        assertEquals(List.of(OpCode.PING), released());
    }

    @Test
    void theLeaderRefusesUnknownAndClosingSessions() {
        fixture.role.become(Role.LEADING, 1, true);
        fixture.state.sessions().add(1, 500);
        fixture.state.sessions().add(2, 500).on(SessionEvent.CLOSE_REQUESTED);

        fixture.channel.requestReceived(
                7,
                LeaseMessages.request(
                        List.of(new TouchedSession(1, 500), new TouchedSession(2, 500), new TouchedSession(3, 500))));

        assertEquals(List.of("confirm for 7 without [2, 3]"), fixture.consensus.drainCalls());
    }

    /** This also protects the clients of a standalone server, which needs no renewals. */
    @Test
    void aSessionWhoseExpiryIsProposedGetsNoResponse() {
        fixture.role.become(Role.LEADING, 1, false);
        Client client = fixture.open();
        fixture.commit();

        fixture.pass(TIMEOUT_MILLIS + 1);

        assertTrue(waits(client, OpCode.PING));
    }
}
