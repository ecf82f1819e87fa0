package io.zookit.pipeline.stage.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.spi.consensus.Role;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read that waits behind a sync is executed before a later write of its session. */
class RequestOrderTest {
    private final StandaloneFixture fixture = new StandaloneFixture();
    private Client client;

    @BeforeEach
    void connect() {
        fixture.role.become(Role.LEADING, 1);
        client = fixture.open();
        fixture.commit();
    }

    /** The read leaves a watch, which the write consumes only if the read came first. */
    private void readThenWrite() {
        fixture.responses.respondOrQueue(
                client.connection, Requests.request(OpCode.EXISTS, 2, Requests.read("/x", true)));
        fixture.write(client, OpCode.CREATE, Requests.create("/x", false));
        fixture.commit();

        assertEquals(0, client.connection.waitingCount());
        assertEquals(0, fixture.state.watches().watchCount());
    }

    @Test
    void aStandaloneServerAppliesTheSyncsBarrierAndTheWriteInOneBatch() {
        Client other = fixture.open();
        fixture.commit();
        fixture.write(other, OpCode.CREATE, Requests.create("/other", false));
        fixture.responses.respondOrQueue(client.connection, fixture.receive(OpCode.SYNC), fixture.proposals.lastZxid());

        readThenWrite();
    }
}
