package io.zookit.pipeline.stage.decode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameReservationsTest {
    private final PausedConnections paused = new PausedConnections(
            new MemoryAccount(new MemoryLimits(MemoryBudget.of(256 << 20), 1 << 20, 4_096, 1 << 20, true)),
            LargeWriteGate.OPEN);
    private final int length = 30 << 20;
    private final FrameReservations frames = paused.frames(length);
    private final ClientConnection first = new StandaloneFixture.Client().connection;
    private final ClientConnection second = new StandaloneFixture.Client().connection;

    @Test
    void aClientStallsOnlyIfItSendsTooLittleWhileOthersWait() {
        assertTrue(frames.reserve(first, length, 8, true));
        assertEquals(List.of(), frames.stalled(1), "nobody waits");

        assertFalse(frames.reserve(second, length, 8, true));
        first.input().paused(true);
        assertEquals(List.of(), frames.stalled(1), "the server does not read");
        first.input().paused(false);

        assertEquals(List.of(), frames.stalled(2));
        frames.reserve(first, length, 100_000, true);
        assertEquals(List.of(), frames.stalled(2));
        frames.reserve(first, length, 100_001, true);
        assertEquals(List.of(first), frames.stalled(2));
    }

    @Test
    void aWaitingClientIsAmongThoseWhoseSessionsAreKeptAlive() {
        frames.reserve(first, length, 8, true);
        assertFalse(paused.anyWaitsForMemory());
        frames.reserve(second, length, 8, true);

        List<ClientConnection> waiting = new ArrayList<>();
        paused.forEachWaitingForMemory(waiting::add);
        assertTrue(paused.anyWaitsForMemory());
        assertEquals(List.of(second), waiting);
    }

    @Test
    void framesAreAdmittedInOrderAndAnOversizedOneAlone() {
        ClientConnection third = new StandaloneFixture.Client().connection;
        assertTrue(frames.reserve(first, 1 << 20, 8, true));
        assertFalse(frames.reserve(second, length, 8, true));
        assertFalse(frames.reserve(third, 1 << 20, 8, true));
        assertEquals(List.of(), frames.admitWaiting());
        frames.release(first);
        assertEquals(List.of(second), frames.admitWaiting());
        paused.closed(second);
        assertEquals(List.of(third), frames.admitWaiting());
        assertFalse(paused.anyWaitsForMemory());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void slowFramesInDirectMemoryMakeRoomForAsManyAgain(boolean isDirect) {
        FrameReservations large = paused.frames(1 << 20);
        int admitted = 0;
        for (int i = 0; i < 100; i++) {
            admitted += large.reserve(new StandaloneFixture.Client().connection, 1 << 20, 8, isDirect) ? 1 : 0;
        }

        List<Integer> later = new ArrayList<>();
        for (int checks = 0; checks < 50; checks++) {
            assertEquals(List.of(), large.stalled(100));
            List<ClientConnection> next = large.admitWaiting();
            next.forEach(connection -> large.reserve(connection, 1 << 20, 8, isDirect));
            later.add(next.size());
        }

        assertEquals(21, admitted);
        assertEquals(isDirect ? admitted : 0, later.remove(10));
        assertEquals(List.of(0), later.stream().distinct().toList());
    }

    @Test
    void aFrameDoesNotWaitBehindMuchLargerOnes() {
        frames.reserve(first, length, 8, true);
        assertTrue(paused.frames(100_000).reserve(new StandaloneFixture.Client().connection, 100_000, 8, true));
        assertTrue(paused.frames(20_000).reserve(second, 20_000, 8, true));
    }

    @Test
    void theTimeoutShrinksOnlyAfterAClientHasStalled() {
        frames.reserve(first, length, 8, true);
        frames.reserve(second, length, 8, true);
        frames.reserve(new StandaloneFixture.Client().connection, length, 8, true);
        assertEquals(100, checksUntilStalled());
        first.markClosed();
        paused.closed(first);
        paused.resume();
        assertEquals(51, checksUntilStalled());
    }

    private int checksUntilStalled() {
        int checks = 1;
        while (checks < 1_000 && frames.stalled(100).isEmpty()) {
            checks++;
        }
        return checks;
    }
}
