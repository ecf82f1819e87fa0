package io.zookit.pipeline.arrival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.PipelineFixture;
import io.zookit.pipeline.connection.ClientConnection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeReadAdmissionTest {
    private final PausedConnections paused = new PausedConnections(new PipelineFixture().memory);
    private final LargeReadAdmission reads = paused.largeReads();
    private final ClientConnection first = new PipelineFixture.Client().connection;
    private final ClientConnection second = new PipelineFixture.Client().connection;
    private final int length = reads.bytesMax(first);

    @Test
    void aClientStallsOnlyIfItSendsTooLittleWhileOthersWait() {
        assertTrue(reads.reserve(first, length, 8));
        assertEquals(List.of(), reads.stalled(1), "nobody waits");

        assertFalse(reads.reserve(second, length, 8));
        first.input().paused(true);
        assertEquals(List.of(), reads.stalled(1), "the server does not read");
        first.input().paused(false);

        assertEquals(List.of(), reads.stalled(2));
        reads.reserve(first, length, 100_000);
        assertEquals(List.of(), reads.stalled(2));
        reads.reserve(first, length, 100_001);
        assertEquals(List.of(first), reads.stalled(2));
    }

    @Test
    void aWaitingClientIsAmongThoseWhoseSessionsAreKeptAlive() {
        reads.reserve(first, length, 8);
        assertFalse(paused.anyWaitsForMemory());
        reads.reserve(second, length, 8);

        List<ClientConnection> waiting = new ArrayList<>();
        paused.forEachWaitingForMemory(waiting::add);
        assertTrue(paused.anyWaitsForMemory());
        assertEquals(List.of(second), waiting);
    }
}
