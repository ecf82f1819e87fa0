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
import org.junit.jupiter.params.provider.CsvSource;

/** With this heap, 21 frames of a megabyte fit into the reservations, and 64 MB into the direct memory for slow frames. */
class ArrivingFramesTest {
    private static final int MEGABYTE = 1 << 20;
    private static final int HUGE = 30 * MEGABYTE;

    private final ArrivingFrames frames = new ArrivingFrames(
            new MemoryAccount(new MemoryLimits(MemoryBudget.of(256 * MEGABYTE), MEGABYTE, 4_096, MEGABYTE, true)));
    private final ClientConnection first = connection();
    private final ClientConnection second = connection();

    private static ClientConnection connection() {
        return new StandaloneFixture.Client().connection;
    }

    private List<ClientConnection> admitWaiting() {
        List<ClientConnection> admitted = frames.admitWaiting();
        admitted.forEach(ClientConnection::resumeReading);
        return admitted;
    }

    private List<ClientConnection> check(int times) {
        List<ClientConnection> closed = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            closed.addAll(frames.check());
        }
        return closed;
    }

    @Test
    void framesAreAdmittedInOrderAndAnOversizedOneAlone() {
        ClientConnection third = connection();
        assertTrue(frames.admit(first, 3 * MEGABYTE, 8, true));
        assertFalse(frames.admit(second, HUGE, 8, true));
        assertFalse(frames.admit(third, 3 * MEGABYTE, 8, true));
        assertEquals(List.of(second, third), frames.waiting());
        assertEquals(List.of(), admitWaiting());

        frames.release(first);
        assertEquals(List.of(second), admitWaiting());
        frames.release(second);
        assertEquals(List.of(third), admitWaiting());
        assertFalse(frames.hasWaiters());
    }

    @Test
    void aFrameDoesNotWaitBehindMuchLongerOnes() {
        frames.admit(first, HUGE, 8, true);

        assertTrue(frames.admit(connection(), 100_000, 8, true));
        assertTrue(frames.admit(second, 20_000, 8, true));
    }

    @Test
    void aFrameKeepsItsReservationWhileItArrivesQuicklyOrIsNotRead() {
        frames.admit(first, HUGE, 8, true);
        frames.admit(second, HUGE, 8, true);
        for (int i = 1; i <= 100; i++) {
            frames.admit(first, HUGE, i * 60_000, true);
            assertEquals(List.of(), frames.check());
        }
        first.input().paused(true);
        assertEquals(List.of(), check(100));
        assertEquals(List.of(), admitWaiting());
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 40"})
    void othersPassASlowFrameWhichIsStillRead(boolean isDirect, int checks) {
        frames.admit(first, HUGE, 8, isDirect);
        frames.admit(second, HUGE, 8, isDirect);

        assertEquals(List.of(), check(checks - 1));
        assertEquals(List.of(), admitWaiting());
        assertEquals(List.of(), check(1));
        assertEquals(List.of(second), admitWaiting());
        assertTrue(frames.admit(first, HUGE, MEGABYTE, isDirect));
    }

    /** Returns three connections whose frames have lost their reservations, the oldest first. */
    private List<ClientConnection> slowSenders() {
        List<ClientConnection> senders = List.of(first, second, connection(), connection());
        senders.forEach(sender -> frames.admit(sender, HUGE, 8, true));
        for (int i = 0; i < 3; i++) {
            check(2);
            admitWaiting();
        }
        return senders.subList(0, 3);
    }

    @Test
    void theSenderOfWhichTheLeastHasArrivedIsClosedWhenTheSlowFramesOverflow() {
        ClientConnection third = slowSenders().get(2);
        assertTrue(frames.admit(second, HUGE, HUGE - 1, true));
        assertTrue(frames.admit(third, HUGE, 5 * MEGABYTE, true));
        assertEquals(List.of(), check(100));

        assertFalse(frames.admit(first, HUGE, HUGE - 1, true));
        assertEquals(List.of(first), frames.waiting());
        assertEquals(List.of(third), check(1));
        assertEquals(List.of(first), admitWaiting());
    }

    @Test
    void completeFramesOnlyPauseTheSlowOnes() {
        ClientConnection third = slowSenders().get(2);
        assertTrue(frames.admit(first, HUGE, HUGE, true));
        assertTrue(frames.admit(second, HUGE, HUGE, true));

        assertFalse(frames.admit(third, HUGE, 5 * MEGABYTE, true));
        assertEquals(List.of(), check(100));
        assertEquals(List.of(), admitWaiting());
        frames.release(first);
        assertEquals(List.of(third), admitWaiting());
    }
}
