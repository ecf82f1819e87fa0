package io.zookit.pipeline.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ConnectionDropSamplerTest {
    private static final int TOKENS = 10;
    private static final int FREEZE = 100;

    private double thrown;
    private int throwsSoFar;
    private long nowMillis = -5_000;

    /** A random generator that returns the value that the test has set. */
    private final class Loaded implements RandomGenerator {
        @Override
        public long nextLong() {
            throw new AssertionError("a chance is a fraction");
        }

        @Override
        public double nextDouble() {
            throwsSoFar++;
            return thrown;
        }
    }

    private ConnectionDropSampler dice(double increase, double decrease, double missingRatio) {
        ConnectionDropSampler dropSampler = new ConnectionDropSampler(
                new ConnectionDropPolicy(FREEZE, increase, decrease, missingRatio), TOKENS, new Loaded());
        assertFalse(dropSampler.drops(TOKENS, nowMillis));
        return dropSampler;
    }

    /** Returns the drop probability in percent, measured with 100 evenly spaced random values. */
    private int percent(ConnectionDropSampler dropSampler, long tokens) {
        int refused = 0;
        for (int i = 0; i < 100; i++) {
            thrown = i / 100.0 + 0.000_1;
            refused += dropSampler.drops(tokens, nowMillis) ? 1 : 0;
        }
        return refused;
    }

    @Test
    void zeroProbabilityDrawsNoRandomNumber() {
        ConnectionDropSampler dropSampler = new ConnectionDropSampler(ConnectionDropPolicy.NONE, TOKENS, new Loaded());
        assertFalse(dropSampler.drops(0, 0));
        assertFalse(dropSampler.drops(0, 1_000_000));
        assertEquals(0, throwsSoFar);
    }

    @Test
    void probabilityRisesOneStepAfterEachFreezeWithoutTokens() {
        ConnectionDropSampler dropSampler = dice(0.25, 0.1, 0);
        nowMillis += FREEZE;
        assertEquals(0, percent(dropSampler, 0), "the freeze is not over yet");
        nowMillis += 1;
        assertEquals(25, percent(dropSampler, 0));
        nowMillis += FREEZE + 1;
        assertEquals(50, percent(dropSampler, 0));
        nowMillis += 10 * FREEZE;
        assertEquals(75, percent(dropSampler, 0), "one step, however long no client came");
        nowMillis += FREEZE + 1;
        assertEquals(100, percent(dropSampler, 0));
        nowMillis += FREEZE + 1;
        assertEquals(100, percent(dropSampler, 0));
    }

    @Test
    void probabilityFallsOnlyWhenTheBucketIsNearlyFull() {
        ConnectionDropSampler dropSampler = dice(0.5, 0.25, 0.3);
        nowMillis += FREEZE + 1;
        assertEquals(50, percent(dropSampler, 0));
        nowMillis += FREEZE + 1;
        assertEquals(50, percent(dropSampler, TOKENS - 4));
        nowMillis += FREEZE + 1;
        assertEquals(25, percent(dropSampler, TOKENS - 3));
        nowMillis += FREEZE + 1;
        assertEquals(0, percent(dropSampler, TOKENS));
        nowMillis += FREEZE + 1;
        assertEquals(0, percent(dropSampler, TOKENS));
    }

    @Test
    void byDefaultItFallsOnlyWhenNoTokenIsMissing() {
        ConnectionDropSampler dropSampler = dice(0.5, 0.5, 0);
        nowMillis += FREEZE + 1;
        assertEquals(50, percent(dropSampler, 0));
        nowMillis += FREEZE + 1;
        assertEquals(50, percent(dropSampler, TOKENS - 1));
        nowMillis += FREEZE + 1;
        assertEquals(0, percent(dropSampler, TOKENS));
    }

    @Test
    void probabilityOfOneDropsEveryConnection() {
        ConnectionDropSampler dropSampler = dice(1, 1, 0);
        nowMillis += FREEZE + 1;
        thrown = Math.nextDown(1.0);
        assertTrue(dropSampler.drops(0, nowMillis));
    }
}
