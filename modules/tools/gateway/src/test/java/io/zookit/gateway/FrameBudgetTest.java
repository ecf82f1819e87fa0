package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrameBudgetTest {
    private static final int MEGABYTE = 1 << 20;
    private static final int PING_BYTES = 8;

    private final FrameBudget budget = new FrameBudget(() -> 60L * MEGABYTE);

    private final List<Integer> resumed = new ArrayList<>();

    @Test
    void oneSessionGetsHalfAndCanStillPing() {
        FrameBudget.Share greedy = share(0);

        assertEquals(10, fill(greedy));
        assertEquals(5, fill(share(1)));
        assertTrue(greedy.admitsRequest(PING_BYTES));
    }

    @Test
    void aRequestThatHasNotArrivedTakesNoMemory() {
        assertTrue(IntStream.range(0, 1_000).allMatch(number -> share(number).admitsRequest(50 * MEGABYTE)));
    }

    @Test
    void waitingSessionsResumeInOrderOfArrival() {
        List<FrameBudget.Share> shares =
                IntStream.range(0, 30).mapToObj(this::share).toList();
        shares.subList(0, 20).forEach(share -> share.pending(MEGABYTE));
        assertTrue(IntStream.of(25, 22, 27, 21)
                .noneMatch(number -> shares.get(number).admitsRequest(MEGABYTE)));
        shares.get(27).release();

        shares.get(0).pending(0);
        shares.get(25).pending(MEGABYTE);
        assertFalse(shares.get(0).admitsRequest(MEGABYTE));
        shares.get(1).pending(0);

        assertEquals(List.of(25, 22, 21, 22, 21, 0), resumed);
    }

    @Test
    void shortRequestsPassLongOnesWithinAnEqualShare() {
        List<FrameBudget.Share> shares =
                IntStream.range(0, 10).mapToObj(this::share).toList();
        shares.get(0).pending(50 * MEGABYTE);

        assertFalse(shares.get(1).admitsRequest(MEGABYTE));
        assertTrue(shares.get(2).admitsRequest(MEGABYTE / 2));
        shares.get(2).pending(MEGABYTE / 2);
        assertFalse(shares.get(2).admitsRequest(100));
    }

    @Test
    void theRequestsOfAStalledClientDelayNoFirstRequest() {
        FrameBudget.Share stalled = share(0);
        FrameBudget.Share other = share(1);
        stalled.pending(20 * MEGABYTE);
        assertFalse(other.admitsRequest(10 * MEGABYTE));

        stalled.stalled(true);

        assertEquals(List.of(1), resumed);
        assertTrue(other.admitsRequest(10 * MEGABYTE));
        assertFalse(stalled.admitsRequest(MEGABYTE));
    }

    @Test
    void responsesAreCollectedWhileTheyFit() {
        FrameBudget.Share first = share(0);
        FrameBudget.Share second = share(1);
        assertTrue(first.collectsResponse(10 * MEGABYTE));
        assertFalse(second.collectsResponse(10 * MEGABYTE));

        first.responseEnded();

        assertTrue(second.collectsResponse(10 * MEGABYTE));
    }

    private FrameBudget.Share share(int number) {
        return budget.new Share(() -> resumed.add(number));
    }

    private static int fill(FrameBudget.Share share) {
        int count = 0;
        while (share.admitsRequest(MEGABYTE)) {
            share.pending((long) ++count * MEGABYTE);
        }
        return count;
    }
}
