package io.zookit.pipeline.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SnapshotThrottleTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final SnapshotThrottle throttle = new SnapshotThrottle();

    @Test
    void theFirstSliceDoesNotWait() {
        throttle.endCycle(-1_000, 1);

        assertTrue(throttle.nextSliceMillis() <= -1_000);
    }

    @Test
    void busyServerPausesThirtyTimesAsLongAsEachSlice() {
        throttle.endCycle(1_000, 1);
        throttle.walked(1_000, 300_000, false);

        assertEquals(1_009, throttle.nextSliceMillis());
    }

    @Test
    void pausesAreShorterIfTheNextSnapshotIsDue() {
        throttle.endCycle(1_000, 1);
        throttle.walked(1_000, 300_000, true);

        assertEquals(1_001, throttle.nextSliceMillis());
    }

    @Test
    void anIdleServerContinuesWithoutPauses() {
        throttle.endCycle(1_000, 1);
        throttle.endCycle(1_100, 1);
        throttle.walked(1_100, 300_000, false);

        assertTrue(throttle.nextSliceMillis() <= 1_100);
    }

    @Test
    void processPauseDoesNotCauseALongDelay() {
        throttle.walked(1_000, SECOND_NANOS, false);
        throttle.endCycle(1_025, 1);

        assertEquals(1_030, throttle.nextSliceMillis());
    }
}
