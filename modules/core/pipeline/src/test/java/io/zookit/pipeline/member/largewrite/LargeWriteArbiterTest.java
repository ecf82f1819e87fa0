package io.zookit.pipeline.member.largewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LargeWriteArbiterTest {
    private final LargeWriteArbiter arbiter = new LargeWriteArbiter();

    @Test
    void membersGetThePermitInTheOrderOfTheirFirstRequests() {
        assertTrue(arbiter.request(3, 100, false, 0));
        assertFalse(arbiter.request(1, 100, false, 1));
        assertFalse(arbiter.request(2, 100, false, 2));
        assertTrue(arbiter.request(3, 100, false, 3));

        arbiter.release(3);

        assertFalse(arbiter.request(3, 100, false, 4));
        assertFalse(arbiter.request(2, 100, false, 5));
        assertTrue(arbiter.request(1, 100, false, 6));
    }

    @Test
    void aSilentHolderLosesThePermit() {
        assertTrue(arbiter.request(1, 100, false, 0));

        assertFalse(arbiter.request(2, 100, false, LargeWriteArbiter.EXPIRY_MILLIS));
        assertTrue(arbiter.request(2, 100, false, LargeWriteArbiter.EXPIRY_MILLIS + 1));
        assertFalse(arbiter.request(1, 100, false, LargeWriteArbiter.EXPIRY_MILLIS + 2));
    }

    @Test
    void aWriteThatAnEarlierLeaderPermittedGoesFirst() {
        arbiter.request(1, 100, false, 0);
        arbiter.request(2, 300, true, 0);

        assertFalse(arbiter.request(1, 100, false, 1));
        assertEquals(300, arbiter.largestLength(1));

        arbiter.release(2);
        assertTrue(arbiter.request(1, 100, false, 2));
        assertEquals(0, arbiter.largestLength(LargeWriteArbiter.EXPIRY_MILLIS + 3));
    }
}
