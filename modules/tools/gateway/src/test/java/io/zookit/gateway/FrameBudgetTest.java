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
        assertEquals(5, fill(budget.new Share(), MEGABYTE));
        assertTrue(fill(greedy, PING_BYTES) > 0);
    }

    @Test
    void aBurstIsAdmittedInOrderOfArrival() {
        List<FrameBudget.Share> shares =
                Stream.generate(() -> budget.new Share()).limit(30).toList();
        assertEquals(
                20,
                shares.stream().filter(share -> share.admitsRequest(MEGABYTE)).count());

        shares.get(0).requestArrived();
        shares.get(0).pending(0);
        shares.get(20).release();

        assertFalse(shares.get(0).admitsRequest(MEGABYTE), "its next request joins the queue");
        assertFalse(shares.get(22).admitsRequest(MEGABYTE));
        assertTrue(shares.get(21).admitsRequest(MEGABYTE));
    }

    @Test
    void shortRequestsPassALongOneWithinABound() {
        assertTrue(budget.new Share().admitsRequest(50 * MEGABYTE));
        assertFalse(budget.new Share().admitsRequest(MEGABYTE));

        int admitted = 0;
        while (budget.new Share().admitsRequest(100_000)) {
            admitted++;
        }

        assertEquals(45, admitted);
        assertTrue(budget.new Share().admitsRequest(4_000));
    }

    @Test
    void onlyARequestThatKeepsArrivingKeepsItsReservation() {
        int length = 20 * MEGABYTE;
        FrameBudget.Share slow = budget.new Share();
        FrameBudget.Share waiting = budget.new Share();
        long received = 0;
        long now = 0;
        for (int i = 0; i < 3; i++, received += length / 4, now += FrameBudget.STALL_MILLIS) {
            assertTrue(slow.admitsRequest(length, received));
            slow.checkProgress(now);
            slow.checkProgress(now + FrameBudget.STALL_MILLIS - 1);
            assertFalse(waiting.admitsRequest(length));
        }

        slow.checkProgress(now);

        assertTrue(slow.admitsRequest(length, received - 1), "a few more bytes need no reservation");
        assertTrue(waiting.admitsRequest(length));
        assertFalse(slow.admitsRequest(length, received));
        waiting.release();
        assertTrue(slow.admitsRequest(length, received));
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
