package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs {@link Soak} for a number of minutes. */
@EnabledIfSystemProperty(named = "zookit.soak.minutes", matches = "\\d+")
class SoakTest {

    @Test
    void noRuleIsBrokenForSoLong() {
        long first = Long.getLong("zookit.soak.seed", System.currentTimeMillis());
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("zookit.soak.minutes", 1));
        assertEquals(List.of(), Soak.run(first, steps -> System.nanoTime() - end < 0));
    }
}
