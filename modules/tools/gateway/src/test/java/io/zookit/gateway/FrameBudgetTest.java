package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrameBudgetTest {
    private static final int MEGABYTE = 1 << 20;
    private static final int PING_BYTES = 8;

    private final FrameBudget budget = new FrameBudget(() -> 60L * MEGABYTE);

    @Test
    void oneSessionGetsHalfAndCanStillPing() {
        FrameBudget.Share greedy = budget.new Share();

        assertEquals(10, fill(greedy, MEGABYTE));
        assertEquals(15, fill(greedy, PING_BYTES));
        assertEquals(5, fill(budget.new Share(), MEGABYTE));
    }

    @Test
    void aBurstWaitsUntilEarlierRequestsHaveEnded() {
        List<FrameBudget.Share> admitted = Stream.generate(() -> budget.new Share())
                .limit(100)
                .filter(share -> share.admitsRequest(MEGABYTE))
                .toList();
        assertEquals(20, admitted.size());

        admitted.get(0).release();

        assertTrue(budget.new Share().admitsRequest(50 * MEGABYTE));
        assertFalse(budget.new Share().admitsRequest(MEGABYTE));
    }

    @Test
    void onlyARequestThatKeepsArrivingKeepsItsReservation() {
        FrameBudget.Share slow = budget.new Share();
        FrameBudget.Share waiting = budget.new Share();
        long received = 0;
        long now = 0;
        for (int i = 0; i < 10; i++, received += FrameBudget.PROGRESS_BYTES, now += FrameBudget.STALL_MILLIS) {
            assertTrue(slow.admitsRequest(20 * MEGABYTE, received));
            slow.checkProgress(now);
            slow.checkProgress(now + FrameBudget.STALL_MILLIS - 1);
            assertFalse(waiting.admitsRequest(20 * MEGABYTE));
        }

        slow.checkProgress(now);

        assertTrue(slow.admitsRequest(20 * MEGABYTE, received - 1), "a few more bytes need no reservation");
        assertTrue(waiting.admitsRequest(20 * MEGABYTE));
        assertFalse(slow.admitsRequest(20 * MEGABYTE, received));
        waiting.release();
        assertTrue(slow.admitsRequest(20 * MEGABYTE, received));
    }

    @Test
    void responsesAreCollectedWhileTheyFit() {
        FrameBudget.Share first = budget.new Share();
        FrameBudget.Share second = budget.new Share();
        assertTrue(first.collectsResponse(10 * MEGABYTE));
        assertFalse(second.collectsResponse(10 * MEGABYTE));

        first.responseEnded();

        assertTrue(second.collectsResponse(10 * MEGABYTE));
    }

    private static int fill(FrameBudget.Share share, int length) {
        int count = 0;
        for (; share.admitsRequest(length); count++) {
            share.requestArrived();
        }
        return count;
    }
}
