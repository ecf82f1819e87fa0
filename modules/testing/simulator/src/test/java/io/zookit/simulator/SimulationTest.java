package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Simulates ensembles under all kinds of faults. The test tier determines the number of seeds. */
class SimulationTest {
    private static final int STEPS = 8_000;
    /** The number of seeds in the full test tier. Fewer seeds do not reach every rare event. */
    private static final long FULL_SEEDS = 270;

    private final Map<String, Long> happened = new TreeMap<>();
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
        steps += result.steps();
        recoveries += result.recoveries();
        answered += result.answered();
        undecided += result.undecidedHistories();
        result.counts().forEach((what, times) -> happened.merge(what, times, Long::sum));
    }

    @Test
    void noRuleIsBroken() {
        long seeds = Long.getLong("zookit.sim.seeds", FULL_SEEDS);
        long first = Boolean.getBoolean("zookit.sim.fresh") ? System.currentTimeMillis() : 10_000;
        for (long seed = first; seed < first + seeds; seed++) {
            run(SimulationOptions.of(seed, STEPS));
        }
        System.out.printf(
                "simulated %,d steps, %,d crash recoveries, %,d answers checked, %d histories undecided, seeds from %d%n",
                steps, recoveries, answered, undecided, first);
        assertAll(
                () -> assertTrue(steps >= 8_000 * seeds, "only " + steps + " steps"),
                () -> assertTrue(recoveries >= 100 * seeds, "only " + recoveries + " recoveries"),
                () -> assertTrue(
                        undecided <= Math.max(seeds, FULL_SEEDS) / 50, undecided + " histories could not be decided"));
        if (seeds >= FULL_SEEDS) {
            everythingHappened();
        }
    }

    /** A simulation in which nothing goes wrong shows nothing. */
    private void everythingHappened() {
        for (String what : new String[] {
            "crash",
            "stops",
            "disk failed",
            "role LEADING",
            "role OBSERVING",
            "Trunc",
            "Snap",
            "reloads",
            "installs snapshot",
            "abandons snapshot",
            "expires",
            "event",
            "Sync",
            "moves",
            "abandons",
            "ChannelResponse",
            "fault STRANDED_REQUESTS",
            "session moved",
            "allowed",
            "denied",
            "flaps",
            "fault DISK_STALL",
            "fault OLD_LEADER",
            "silent readers",
            "is up to date",
            "misses changes",
            "follows again",
            "wiped",
            "members",
            "CommitAndActivate",
            "InformAndActivate",
            "reconfiguration refused",
            "marks",
            "stores by files",
            "stores by mapdb"
        }) {
            assertTrue(happened.containsKey(what), () -> "never in all runs: " + what + "; " + happened);
        }
    }
}
