package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Runs {@link Soak} from {@code zookit.soak.seed} until it reaches {@code zookit.soak.steps} or
 * {@code zookit.soak.minutes}.
 */
@EnabledIf(
        value = "hasLimit",
        disabledReason = "System property [zookit.soak.steps] or [zookit.soak.minutes] is required")
class SoakTest {
    private static final String STEPS = "zookit.soak.steps";
    private static final String MINUTES = "zookit.soak.minutes";

    static boolean hasLimit() {
        return System.getProperty(STEPS) != null || System.getProperty(MINUTES) != null;
    }

    private static long property(String name, long absent) {
        return Long.parseLong(System.getProperty(name, Long.toString(absent)));
    }

    @Test
    void noRuleIsBrokenUntilTheLimit() throws InterruptedException {
        long first = property("zookit.soak.seed", System.currentTimeMillis());
        long stepsMin = property(STEPS, Long.MAX_VALUE);
        long nanos = TimeUnit.MINUTES.toNanos(property(MINUTES, Long.MAX_VALUE));
        long begin = System.nanoTime();
        assertEquals(List.of(), Soak.run(first, steps -> steps < stepsMin && System.nanoTime() - begin < nanos));
    }
}
