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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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

    private boolean canWait = true;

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
            closed.addAll(frames.check(_ -> canWait));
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
        assertTrue(frames.admit(connection(), MEGABYTE, 8, true));
        senders(100, MEGABYTE);

        assertTrue(frames.admit(connection(), 100_000, 8, true));
        assertTrue(frames.admit(second, 20_000, 8, true));
    }

    @Test
    void aFrameKeepsItsReservationWhileItArrivesQuicklyOrIsNotRead() {
        frames.admit(first, HUGE, 8, true);
        frames.admit(second, HUGE, 8, true);
        for (int i = 1; i <= 100; i++) {
            frames.admit(first, HUGE, i * 60_000, true);
            assertEquals(List.of(), check(1));
        }
        first.input().paused(true);
        assertEquals(List.of(), check(100));
        assertEquals(List.of(), admitWaiting());
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 100"})
    void othersPassASlowFrameWhichIsStillRead(boolean isDirect, int checks) {
        frames.admit(first, HUGE, 8, isDirect);
        frames.admit(second, HUGE, 8, isDirect);

        assertEquals(List.of(), check(checks - 1));
        assertEquals(List.of(), admitWaiting());
        assertEquals(List.of(), check(1));
        assertEquals(List.of(second), admitWaiting());
        assertTrue(frames.admit(first, HUGE, MEGABYTE, isDirect));
    }

    private List<ClientConnection> senders(int count, int length) {
        List<ClientConnection> senders =
                Stream.generate(ArrivingFramesTest::connection).limit(count).toList();
        senders.forEach(sender -> frames.admit(sender, length, 8, true));
        return senders;
    }

    /** Lets each sender pause inside its frame, and returns the senders that were closed before their frames were complete. */
    private List<ClientConnection> sendWithPauses(List<ClientConnection> senders, int pauseAtBytes, int pauseChecks) {
        Map<ClientConnection, Integer> checksLeft = new LinkedHashMap<>();
        senders.forEach(sender -> checksLeft.put(sender, pauseChecks));
        List<ClientConnection> closed = new ArrayList<>();
        for (int round = 0; !checksLeft.isEmpty(); round++) {
            assertTrue(round < 10_000, "the frames block each other");
            for (ClientConnection sender : List.copyOf(checksLeft.keySet())) {
                if (!sender.input().isPaused()) {
                    int left = checksLeft.merge(sender, -1, Integer::sum);
                    // After the pause, the rest takes two reads, so that all frames grow at once.
                    int bytes = left > 0 ? pauseAtBytes : MEGABYTE - (left == 0 ? 1 : 0);
                    if (frames.admit(sender, MEGABYTE, bytes, true) && bytes == MEGABYTE) {
                        frames.release(sender);
                        checksLeft.remove(sender);
                    }
                }
            }
            closed.addAll(check(1));
            closed.forEach(checksLeft::remove);
            admitWaiting();
        }
        return closed;
    }

    @ParameterizedTest
    @CsvSource({"1000, 30", "800000, 30", "800000, 90", "1048000, 3"})
    void sendersThatPauseAreNotClosedWhileTheOthersCanWait(int pauseAtBytes, int pauseChecks) {
        List<ClientConnection> frozen = senders(1, MEGABYTE);

        assertEquals(List.of(), sendWithPauses(senders(300, MEGABYTE), pauseAtBytes, pauseChecks));
        assertTrue(frames.contains(frozen.getFirst()));
    }

    @Test
    void aConnectionThatCannotWaitPassesSendersThatHavePaused() {
        senders(100, MEGABYTE);
        frames.admit(first, MEGABYTE, 8, true);
        assertFalse(admitted(50).contains(first));

        canWait = false;
        assertTrue(admitted(4).contains(first));
    }

    @Test
    void aConnectionThatCanWaitPassesSendersThatStaySlow() {
        senders(300, MEGABYTE);
        frames.admit(first, MEGABYTE, 8, true);

        assertTrue(admitted(125).contains(first));
    }

    /** Returns the connections that get a reservation during some checks. */
    private List<ClientConnection> admitted(int checks) {
        List<ClientConnection> admitted = new ArrayList<>();
        for (int i = 0; i < checks; i++) {
            assertEquals(List.of(), check(1));
            admitted.addAll(admitWaiting());
        }
        return admitted;
    }

    /** Returns three connections whose frames have lost their reservations, the oldest first. */
    private List<ClientConnection> slowSenders() {
        List<ClientConnection> senders = List.of(first, second, connection(), connection());
        canWait = false;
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
