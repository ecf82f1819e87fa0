package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputProgressTest {
    private final OutputProgress output = new OutputProgress();

    @ParameterizedTest
    @ValueSource(ints = {50, 200_000})
    void outputThatTheOperatingSystemAcceptsAtOnceIsNoEvidence(int bytes) {
        for (long now = 0; now < 1_000; now += 50) {
            output.sent(bytes);
            assertFalse(output.sample(bytes, false, false, now));
            assertFalse(output.sample(0, false, false, now + 25));
        }
    }

    @Test
    void aShrinkingBacklogIsEvidence() {
        output.sent(200_000);
        assertFalse(output.sample(200_000, false, false, 0));
        assertFalse(output.sample(100_000, false, false, 25));
        assertFalse(output.sample(100_000, false, false, 50));

        assertTrue(output.sample(99_000, false, false, 75));
    }
}
