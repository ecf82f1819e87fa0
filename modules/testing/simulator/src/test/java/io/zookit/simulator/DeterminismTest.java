package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that a seed determines its run completely. */
@Tag("slow")
class DeterminismTest {
    private static final int STEPS = 6_000;

    /** The recipes run on real threads, so they get more seeds than the other features. */
    private static final int RECIPE_SEEDS = 6;

    @Test
    void aSeedWithAnyFeatureRunsTheSameWayWithAnyHashSalt() {
        Stream.of(Feature.values())
                .flatMap(feature -> seedsWith(feature).limit(feature == Feature.RECIPES ? RECIPE_SEEDS : 1))
                .distinct()
                .forEach(options -> assertEquals(
                        Simulation.run(options),
                        Simulation.run(options.withHashSalt(0x5eed_5a17_0dd5L * options.seed())),
                        options::toString));
    }

    private static Stream<SimulationOptions> seedsWith(Feature feature) {
        return Seeds.from(Seeds.FIRST_FIXED).filter(Seeds.with(feature)).map(options -> options.withSteps(STEPS));
    }

    @Test
    void twoTracesOfASeedAreTheSameToTheLastByte() {
        for (long seed = 20; seed < 24; seed++) {
            assertEquals(trace(seed), trace(seed), "seed " + seed);
        }
    }

    private static String trace(long seed) {
        StringBuilder lines = new StringBuilder();
        Simulation.run(
                SimulationOptions.of(seed, STEPS), line -> lines.append(line).append('\n'));
        return lines.toString();
    }

    @Test
    void theOrderOfHashTablesDoesNotChangeARecursiveRemove() {
        SimulationOptions options = seedsWith(Feature.KEEPER)
                .limit(Seeds.SEARCH_MAX)
                .filter(each -> Simulation.run(each).counts().containsKey("keeper REMOVE_RECURSIVE alone CHANGED_MANY"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no run removed several znodes recursively"));
        assertEquals(Simulation.run(options), Simulation.run(options.withHashSalt(1)));
    }

    @Test
    void traceListenerDoesNotAffectTheRun() {
        SimulationOptions options = SimulationOptions.of(5, STEPS);
        long[] lines = new long[1];
        assertEquals(Simulation.run(options), Simulation.run(options, line -> lines[0]++));
        assertNotEquals(0, lines[0]);
    }

    @Test
    void differentSeedsGiveDifferentRuns() {
        assertNotEquals(
                Simulation.run(SimulationOptions.of(1, STEPS)).traceHash(),
                Simulation.run(SimulationOptions.of(2, STEPS)).traceHash());
    }
}
