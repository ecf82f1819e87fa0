package io.zookit.pipeline.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.session.Session;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ControlRequest;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection or session may end while its request waits for credits. */
class SessionLifecycleTest {
    private final StandaloneFixture fixture = new StandaloneFixture();

    @BeforeEach
    void lead() {
        fixture.role.become(Role.LEADING, 1);
        fixture.proposals.beginEpoch(1);
    }

    @Test
    void aConnectionClosedBeforeItsRequestIsProcessedGetsNoSession() {
        Client first = fixture.open();
        fixture.commit();
        long sessionId = first.sessionId();
        fixture.lose(first);

        Client second = new Client();
        fixture.lose(second);
        fixture.connects.connect(
                second.connection,
                new ConnectRequest(
                        0, 0, TIMEOUT_MILLIS, sessionId, fixture.passwords.password(sessionId), false, false));
        assertNull(session(sessionId).connection());
    }

    @Test
    void capabilitiesAreReturnedOnlyOnRequest() {
        assertEquals(0, agreed(0));
        assertEquals(ChangesRequest.ABILITY, agreed(ChangesRequest.ABILITY));
        assertEquals(ChangesRequest.ABILITY | ControlRequest.ADMINISTRATIVE, agreed(-1));
    }

    private int agreed(int protocolVersion) {
        Client client = new Client();
        fixture.connects.connect(
                client.connection, new ConnectRequest(protocolVersion, 0, TIMEOUT_MILLIS, 0, new byte[0], true, false));
        return client.connection.handshake().protocolVersion();
    }

    private Session<ClientConnection> session(long sessionId) {
        return Objects.requireNonNull(fixture.state.findSession(sessionId), "the session is there");
    }

    @Test
    void aSessionThatItsClientHasEndedDoesNotExpireAsWell() {
        Client client = fixture.open();
        fixture.commit();
        fixture.write(client, OpCode.CLOSE_SESSION, new byte[0]);
        for (int i = 0; fixture.proposals.hasCreditForRemoval(); i++) {
            fixture.write(client, OpCode.CREATE, Requests.create("/" + i, false));
        }
        fixture.pass(2 * TIMEOUT_MILLIS);
        fixture.commit();
        long last = fixture.proposals.lastZxid();
        fixture.pass(0);
        assertEquals(last, fixture.proposals.lastZxid());
    }

    /** TTL znodes from a run with {@code extendedTypesEnabled=true} remain after a restart without it. */
    @Test
    void ttlZnodesAreNotMistakenForEphemeralsOfAnExpiredSession() {
        fixture.commit(new Txn.Create(OpCode.CREATE_TTL, "/ttl", null, Acl.OPEN_UNSAFE, false, 60_000, 1));
        assertEquals(1, fixture.state.tree().ephemeralsBySession().size());
        long last = fixture.proposals.lastZxid();
        fixture.tracker.begin(fixture.clock.monotonicMillis());
        fixture.pass(0);
        assertEquals(last, fixture.proposals.lastZxid());
    }

    /** Otherwise a sustained write load would keep the locks of dead clients from being released. */
    @Test
    void creditsAreReservedForSessionExpiry() {
        Client silent = fixture.open();
        Client busy = fixture.open();
        fixture.commit();
        for (int i = 0; fixture.proposals.hasCredit(); i++) {
            fixture.write(busy, OpCode.CREATE, Requests.create("/" + i, false));
        }
        fixture.pass(2 * TIMEOUT_MILLIS);
        assertTrue(session(silent.sessionId()).isClosing());
    }

    /** The unread input on an overloaded server may contain the client's heartbeats. */
    @Test
    void aClientThatThisServerDoesNotReadKeepsItsSession() {
        Client client = fixture.open();
        fixture.commit();
        client.connection.input().paused(true);
        fixture.pass(2 * TIMEOUT_MILLIS);
        assertFalse(session(client.sessionId()).isClosing());
        client.connection.input().paused(false);
        fixture.pass(2 * TIMEOUT_MILLIS);
        assertTrue(session(client.sessionId()).isClosing());
    }

    @Test
    void heartbeatBeforeExpiryIsProposedKeepsTheSession() {
        Client silent = fixture.open();
        Client busy = fixture.open();
        fixture.commit();
        for (int i = 0; fixture.proposals.hasCreditForRemoval(); i++) {
            fixture.write(busy, OpCode.CREATE, Requests.create("/" + i, false));
        }
        fixture.pass(2 * TIMEOUT_MILLIS);
        fixture.touch(silent);
        fixture.commit();
        fixture.pass(0);
        assertFalse(session(silent.sessionId()).isClosing());
        assertTrue(session(busy.sessionId()).isClosing());
    }
}
