package io.zookit.zab.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    private static final long HOUR_MILLIS = 3_600_000;

    private final ZabSettings settings = ZabSettings.of(1, 200, 10, 5);
    private final NodeClock clock = new NodeClock(settings);
    private final RetryPolicy retries = new RetryPolicy(settings, clock, 1);

    @Test
    void thePauseOfAShadowDoublesUpTo128TimesTheSyncLimit() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            seconds.add(retries.pauseShadow() / 1000);
            clock.advanceTo(retries.firstVoteMillis());
        }
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 128L), seconds);
    }

    @Test
    void thePauseOfAShadowIsResetAnHourAfterTheLastOneHasEnded() {
        retries.pauseShadow();
        clock.advanceTo(retries.firstVoteMillis() + HOUR_MILLIS - 1);
        assertEquals(2000, retries.pauseShadow());
        clock.advanceTo(retries.firstVoteMillis() + HOUR_MILLIS);
        assertEquals(1000, retries.pauseShadow());
    }

    @Test
    void aShadowReturnsLaterEachTimeButOnlyToTheSameLeader() {
        long now = 0;
        for (long delay : List.of(1_000L, 2_000L, 4_000L)) {
            retries.delayShadowsReturn(3, 7);
            assertFalse(retries.avoids(3, 8) || retries.avoids(2, 7));
            clock.advanceTo(now + delay - 1);
            assertTrue(retries.avoids(3, 7));
            now += delay;
            clock.advanceTo(now);
            assertFalse(retries.avoids(3, 7));
        }
    }
}
