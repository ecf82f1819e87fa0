package io.zookit.pipeline.arrival;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LargeWriteArbiterTest {
    private final LargeWriteArbiter arbiter = new LargeWriteArbiter();

    @Test
    void membersGetThePermitInTheOrderOfTheirFirstRequests() {
        assertTrue(arbiter.request(3, 0));
        assertFalse(arbiter.request(1, 1));
        assertFalse(arbiter.request(2, 2));
        assertTrue(arbiter.request(3, 3));

        arbiter.release(3);

        assertFalse(arbiter.request(3, 4));
        assertFalse(arbiter.request(2, 5));
        assertTrue(arbiter.request(1, 6));
    }

    @Test
    void aSilentHolderLosesThePermit() {
        assertTrue(arbiter.request(1, 0));

        assertFalse(arbiter.request(2, LargeWriteArbiter.EXPIRY_MILLIS));
        assertTrue(arbiter.request(2, LargeWriteArbiter.EXPIRY_MILLIS + 1));
        assertFalse(arbiter.request(1, LargeWriteArbiter.EXPIRY_MILLIS + 2));
    }
}
