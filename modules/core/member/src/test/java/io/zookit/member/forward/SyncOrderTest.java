package io.zookit.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.Requests;
import io.zookit.member.MemberFixture;
import io.zookit.member.MemberFixture.Client;
import io.zookit.model.OpCode;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.spi.consensus.Role;
import org.junit.jupiter.api.Test;

/** A read that waits behind a sync is executed before a later write of its session. */
class SyncOrderTest {
    private final MemberFixture fixture = new MemberFixture();

    /** The read leaves a watch, which the write consumes only if the read came first. */
    @Test
    void theWriteCommitsBeforeTheQuorumHasConfirmedTheSync() {
        fixture.role.become(Role.LEADING, 1);
        Client client = fixture.open();
        fixture.commit();

        fixture.forwarder.sync(client.connection, fixture.receive(OpCode.SYNC));
        fixture.responses.respondOrQueue(
                client.connection, Requests.request(OpCode.EXISTS, 2, Requests.read("/x", true)), InFlight.AT_FRONT);
        fixture.write(client, OpCode.CREATE, Requests.create("/x", false));
        fixture.commit();

        assertEquals(0, client.connection.waitingCount());
        assertEquals(0, fixture.state.watches().watchCount());
    }
}
