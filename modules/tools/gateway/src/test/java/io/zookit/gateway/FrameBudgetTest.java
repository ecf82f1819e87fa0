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
