package io.zookit.pipeline.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.session.Session;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandaloneSessionsTest {
    private final StandaloneFixture fixture = new StandaloneFixture();

    @BeforeEach
    void start() {
        fixture.role.become(Role.LEADING, 0);
    }

    private Client open() {
        Client client = fixture.open();
        fixture.commit();
        return client;
    }

    private Session<ClientConnection> session(Client client) {
        return Objects.requireNonNull(fixture.state.findSession(client.sessionId()));
    }

    private List<ByteBuffer> frames(Client client) {
        fixture.replies.flush();
        return client.transport.frames();
    }

    private void assertResponse(ConnectResponse expected, Client client) {
        assertEquals(1, frames(client).size());
        JuteReader response = new JuteReader(frames(client).get(0));
        assertEquals(0, response.readInt(), "the protocol version");
        assertEquals(expected.timeoutMillis(), response.readInt());
        assertEquals(expected.sessionId(), response.readLong());
        assertArrayEquals(expected.password(), response.readBuffer());
    }

    private void assertAttached(long sessionId, Client client) {
        assertResponse(
                new ConnectResponse(TIMEOUT_MILLIS, sessionId, fixture.passwords.password(sessionId), false), client);
        assertTrue(fixture.owns(client.connection));
        assertFalse(client.transport.isClosed());
    }

    private void assertRefused(Client client) {
        assertResponse(ConnectResponse.refused(), client);
        assertNull(client.connection.session());
        assertTrue(client.transport.isClosed());
    }

    private void assertRefusedOnlyAtTheCommit(Client client) {
        assertEquals(List.of(), frames(client));
        assertFalse(client.transport.isClosed());
        assertEquals(1, fixture.sessions.pendingConnects());
        fixture.commit();
        assertRefused(client);
        assertEquals(0, fixture.sessions.pendingConnects());
    }

    @Test
    void aSessionOpensWhenItsTransactionIsCommitted() {
        Client client = fixture.open();
        assertEquals(List.of(), frames(client));
        assertEquals(0, fixture.state.sessions().size());

        fixture.commit();
        assertAttached(client.sessionId(), client);
        assertEquals(
                List.of("propose CreateSession 0x" + Long.toHexString(client.sessionId())),
                fixture.consensus.drainCalls());
    }

    @Test
    void aSessionWhoseClientLeftBeforeTheCommitExpires() {
        Client client = fixture.open();
        fixture.lose(client);
        fixture.commit();
        assertNull(client.connection.session());
        assertEquals(1, fixture.state.sessions().size());

        fixture.pass(TIMEOUT_MILLIS);
        fixture.commit();
        assertEquals(0, fixture.state.sessions().size());
    }

    @Test
    void noClientIsAcceptedBeforeTheConsensusHasStarted() {
        StandaloneFixture starting = new StandaloneFixture();
        assertTrue(starting.open().transport.isClosed());
        assertEquals(List.of(), starting.consensus.drainCalls());
    }

    @Test
    void aRepeatedSessionIdLeavesItsOwnerConnected() {
        Client owner = open();
        fixture.core.propose.propose(
                fixture.core.propose.nextHeader(owner.sessionId(), 0), new Txn.CreateSession(TIMEOUT_MILLIS));
        fixture.commit();
        assertAttached(owner.sessionId(), owner);
        assertEquals(1, fixture.state.sessions().size());
    }

    @Test
    void resumingNeedsNoTransaction() {
        Client first = open();
        fixture.lose(first);
        assertAttached(first.sessionId(), fixture.resume(first.sessionId()));
        assertEquals(1, fixture.proposals.lastZxid());
    }

    @Test
    void aWrongPasswordIsRefusedAndLeavesTheOwnerConnected() {
        Client owner = open();
        assertRefused(fixture.connect(owner.sessionId(), fixture.passwords.password(owner.sessionId() + 1)));
        assertAttached(owner.sessionId(), owner);
    }

    @Test
    void anUnknownSessionIsRefusedAtOnce() {
        assertRefused(fixture.resume(77));
        assertEquals(List.of(), fixture.consensus.drainCalls());
    }

    @Test
    void aClosingSessionIsRefusedOnceItsEphemeralZnodesAreGone() {
        Client first = open();
        fixture.write(first, OpCode.CREATE, Requests.create("/lock", true));
        fixture.commit();
        fixture.write(first, OpCode.CLOSE_SESSION, new byte[0]);
        Client second = fixture.resume(first.sessionId());
        assertNotNull(fixture.state.tree().find("/lock"));

        assertRefusedOnlyAtTheCommit(second);
        assertNull(fixture.state.tree().find("/lock"));
    }

    @Test
    void aRevokedSessionLosesItsConnectionAndIsRefusedOnceItHasExpired() {
        Client first = open();
        long sessionId = first.sessionId();
        assertTrue(fixture.sessions.revoke(session(first)));
        assertTrue(fixture.sessions.isRevoked(sessionId));
        assertTrue(first.transport.isClosed());
        assertFalse(session(first).isClosing());

        Client second = fixture.resume(sessionId);
        fixture.pass(TIMEOUT_MILLIS);
        assertRefusedOnlyAtTheCommit(second);
        assertFalse(fixture.sessions.isRevoked(sessionId));
    }

    @Test
    void aSessionIsNotRevokedWithoutACreditForItsRemoval() {
        Client client = open();
        for (int i = 0; fixture.proposals.hasCreditForRemoval(); i++) {
            fixture.write(client, OpCode.CREATE, Requests.create("/" + i, false));
        }
        assertFalse(fixture.sessions.revoke(session(client)));
        assertFalse(fixture.sessions.isRevoked(client.sessionId()));
        assertTrue(fixture.owns(client.connection));
    }

    @Test
    void aSecondConnectionFencesTheFirst() {
        Client first = open();
        Client second = fixture.resume(first.sessionId());
        assertTrue(first.transport.isClosed());
        assertFalse(fixture.owns(first.connection));

        fixture.lose(first);
        assertAttached(first.sessionId(), second);
        fixture.lose(second);
        assertFalse(fixture.owns(first.connection), "its queued requests would follow newer ones");
    }

    @Test
    void aReadAfterResumingSeesTheWriteThatWasInFlight() {
        Client first = open();
        fixture.write(first, OpCode.CREATE, Requests.create("/a", false));
        Client second = fixture.resume(first.sessionId());
        second.connection.queue().add(Requests.request(OpCode.EXISTS, 7, Requests.read("/a", false)));
        fixture.core.pipeline().startNext(second.connection);
        assertAttached(first.sessionId(), second);

        fixture.commit();
        JuteReader response = new JuteReader(frames(second).get(1));
        assertEquals(7, response.readInt());
        assertEquals(fixture.proposals.lastZxid(), response.readLong());
        assertEquals(ErrorCode.OK.code(), response.readInt());
    }
}
