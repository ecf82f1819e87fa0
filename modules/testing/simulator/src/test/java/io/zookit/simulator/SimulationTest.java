package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Simulates ensembles with the features and faults that their seeds draw. The test tier determines the number of seeds. */
class SimulationTest {

    private final Map<String, Long> happened = new TreeMap<>();
    private final Set<Long> ran = new HashSet<>();
    private long steps;
    private long recoveries;
    private long answered;
    private long undecided;

    private void run(SimulationOptions options) {
        SimulationResult result;
        try {
            result = Simulation.run(options);
        } catch (SimulationFailure failure) {
            throw new AssertionError("shrunk: " + Shrinker.shrink(failure, 40).getMessage(), failure);
        }
        ran.add(options.seed());
        steps += result.steps();
        recoveries += result.recoveries();
        answered += result.answered();
        undecided += result.undecidedHistories();
        result.counts().forEach((what, times) -> happened.merge(what, times, Long::sum));
    }

    @Test
    void noRuleIsBroken() {
        long seeds = Long.getLong("zookit.sim.seeds", Seeds.PRE_MERGE);
        Seeds.from(Seeds.FIRST).limit(seeds).forEach(this::run);
        assertAll(
                () -> assertTrue(steps >= Seeds.STEPS * seeds, "only " + steps + " steps"),
                () -> assertTrue(recoveries >= 100 * seeds, "only " + recoveries + " recoveries"),
                () -> assertTrue(
                        undecided <= Math.max(seeds, Seeds.PRE_MERGE) / 50,
                        undecided + " histories could not be decided"));
        if (seeds >= Seeds.PRE_MERGE) {
            RequiredEvent.all().forEach(event -> reach(event, Seeds.FIRST + seeds));
            assertTrue(
                    count("twins: gateway disconnected") < count("twins: direct disconnected"),
                    "no gateway has hidden an outage");
        }
        System.out.printf(
                "simulated %,d runs from seed %d: %,d steps, %,d crash recoveries, %,d responses checked, %d histories undecided%n",
                ran.size(), Seeds.FIRST, steps, recoveries, answered, undecided);
    }

    /** Runs further seeds until a rare event has occurred. Which seeds have it changes with the code of the servers. */
    private void reach(RequiredEvent event, long firstSeed) {
        BooleanSupplier occurred = () -> count(event.name()) >= event.count();
        Seeds.from(firstSeed)
                .filter(event.needs())
                .filter(options -> !ran.contains(options.seed()))
                .limit(Seeds.SEARCH_MAX)
                .takeWhile(options -> !occurred.getAsBoolean())
                .forEach(this::run);
        assertTrue(occurred.getAsBoolean(), () -> "too rare: " + event.name() + "; " + happened);
    }

    private long count(String event) {
        return happened.getOrDefault(event, 0L);
    }
}
