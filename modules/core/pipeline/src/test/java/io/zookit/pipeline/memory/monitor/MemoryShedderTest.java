package io.zookit.pipeline.memory.monitor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryShedderTest {
    private static final int MEGABYTE = 1 << 20;

    private final StandaloneFixture fixture = new StandaloneFixture();
    private final MemoryAccount memory = fixture.memory;
    private final List<ClientConnection> connections = new ArrayList<>();
    private long dataBytes;
    private long liveBytes;
    private final MemoryShedder shedder = new MemoryShedder(
            memory,
            connections,
            fixture.state.watches(),
            fixture.replies.unread(),
            () -> dataBytes,
            () -> liveBytes,
            fixture.violations);

    MemoryShedderTest() {
        memory.limits(new MemoryLimits(MemoryBudget.of(64 * MEGABYTE), MEGABYTE, 1, MEGABYTE, true));
    }

    private Client withIdentities(int bytes) {
        Client client = new Client();
        connections.add(client.connection);
        assertTrue(memory.chargeIdentities(client.connection.memory(), bytes));
        return client;
    }

    @Test
    void theLargestConnectionIsClosedOnlyWhenNoLimitHasKeptTheDataOutOfItsMemory() {
        Client medium = withIdentities(MEGABYTE);
        Client large = withIdentities(2 * MEGABYTE);
        memory.update(0, 16 * MEGABYTE);
        dataBytes = memory.budget().poolBytes();
        shedder.run(0);
        assertFalse(large.transport.isClosed());

        dataBytes = 32 * MEGABYTE;
        shedder.run(1_000);
        assertTrue(large.transport.isClosed());
        assertFalse(medium.transport.isClosed());
    }

    @Test
    void aNearlyFullHeapClosesLargeConnectionsEvenIfTheAccountHasSpace() {
        Client small = withIdentities(100);
        Client large = withIdentities(MEGABYTE);
        liveBytes = 60 * MEGABYTE;
        shedder.run(0);
        assertTrue(large.transport.isClosed());
        assertFalse(small.transport.isClosed());
    }
}
