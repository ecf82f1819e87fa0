package io.zookit.pipeline.cycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.operation.Request;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A closed connection must not keep memory for which it is no longer charged. */
class ClosedConnectionMemoryTest {
    private final StandaloneFixture fixture = new StandaloneFixture();
    private final ClientConnection connection = new StandaloneFixture.Client().connection;

    @Test
    void identitiesAndTheirChargeEndWithTheLastRequest() {
        List<Id> ids = List.of(new Id("digest", "ann"));
        connection.authenticate(new AuthVerdict(null, ids, () -> true, List.of(), null, reason -> {}, null));
        fixture.memory.chargeIdentities(connection.memory(), 100);
        Request request = fixture.receive(OpCode.SYNC);
        fixture.memory.chargeRequest(connection.memory(), request.heapBytes());

        connection.markClosed();
        connection.releaseIdentitiesIfUnused(fixture.memory);
        assertEquals(ids, connection.identities());
        assertEquals(100, connection.memory().identityBytes());

        fixture.responses.done(connection, request);
        assertEquals(List.of(), connection.identities());
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void theHandshakeTimeoutDoesNotKeepItBehindASilentConnection() {
        ClientConnection silent = new StandaloneFixture.Client().connection;
        HandshakeTimeouts timeouts = new HandshakeTimeouts(
                new ArrayDeque<>(List.of(silent, connection)), 1_000, any -> false, fixture.server.metrics());

        timeouts.remove(connection);
        assertEquals(1_000, timeouts.nextDeadlineMillis(0));
        timeouts.remove(silent);
        assertEquals(Long.MAX_VALUE, timeouts.nextDeadlineMillis(0));
    }
}
