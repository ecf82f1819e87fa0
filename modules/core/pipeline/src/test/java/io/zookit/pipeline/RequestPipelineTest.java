package io.zookit.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.operation.Request;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.spi.consensus.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestPipelineTest {
    private final StandaloneFixture fixture = new StandaloneFixture();

    /** The write was still queued when its client disconnected, and then the role ended. */
    @ParameterizedTest
    @EnumSource(Role.class)
    void aWriteOfAnEarlierRoleIsLost(Role next) {
        fixture.role.become(Role.LEADING, 1);
        Client client = fixture.open();
        fixture.commit();
        fixture.lose(client);
        fixture.role.become(Role.LOOKING, 0);
        fixture.role.become(next, 2);
        Request write = Requests.request(OpCode.CLOSE_SESSION, 1, new byte[0]);
        fixture.memory.chargeRequest(client.connection.memory(), write.heapBytes());
        client.connection.queue().add(write);
        fixture.core.pipeline().startNext(client.connection);
        assertTrue(fixture.proposals.queue().isEmpty());
        assertEquals(1, fixture.proposals.lastZxid());
        assertEquals(0, fixture.memory.clientBytes());
    }
}
