package io.zookit.pipeline.stage.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.pipeline.PipelineFixture;
import io.zookit.pipeline.PipelineFixture.Client;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.JuteWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read that waits behind a sync is executed before a later write of its session. */
class RequestOrderTest {
    private final PipelineFixture fixture = new PipelineFixture();
    private Client client;

    @BeforeEach
    void connect() {
        fixture.role.become(Role.LEADING, 1);
        client = fixture.open();
        fixture.commit();
    }

    /** The read leaves a watch, which the write consumes only if the read came first. */
    private void readThenWrite() {
        JuteWriter exists = new JuteWriter(16);
        exists.writeString("/x");
        exists.writeBoolean(true);
        fixture.responses.respondOrQueue(
                client.connection, PipelineFixture.request(OpCode.EXISTS, 2, exists.toByteArray()), InFlight.AT_FRONT);
        fixture.write(client, OpCode.CREATE, PipelineFixture.create("/x", false));
        fixture.commit();

        assertEquals(0, client.connection.waitingCount());
        assertEquals(0, fixture.state.watches().watchCount());
    }

    @Test
    void theWriteCommitsBeforeTheQuorumHasConfirmedTheSync() {
        fixture.forwarder.sync(client.connection, fixture.receive(OpCode.SYNC));

        readThenWrite();
    }

    @Test
    void aStandaloneServerAppliesTheSyncsBarrierAndTheWriteInOneBatch() {
        Client other = fixture.open();
        fixture.commit();
        fixture.write(other, OpCode.CREATE, PipelineFixture.create("/other", false));
        fixture.responses.respondOrQueue(client.connection, fixture.receive(OpCode.SYNC), fixture.proposals.lastZxid());

        readThenWrite();
    }
}
