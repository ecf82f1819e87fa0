package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds in which servers store snapshots as blocks, and verifies that blocks are written and transferred. */
@Tag("slow")
class BlockSimulationTest {
    private static final int STEPS = 8_000;
    private static final boolean SOAK = Boolean.getBoolean("zookit.sim.fresh");
    private static final int SEEDS = SOAK ? 600 : 16;
    private static final int EXTRA_SEEDS = 100;
    private static final List<String> EVENTS =
            List.of("stores block", "sends blocks to blocks", "sends blocks to records");

    @Test
    void blockSnapshotsKeepAllGuaranteesUnderFaults() {
        long first = BlockScenario.FIRST_SEED
                + (SOAK ? System.currentTimeMillis() % (BlockScenario.SEEDS - SEEDS - EXTRA_SEEDS) : 0);
        Map<String, Long> counts = new TreeMap<>();
        // Seeds drift as the servers change, so further ones run until every event has occurred.
        for (long seed = first;
                seed < first + SEEDS + (counts.keySet().containsAll(EVENTS) ? 0 : EXTRA_SEEDS);
                seed++) {
            Simulation.run(SimulationOptions.of(seed, STEPS))
                    .counts()
                    .forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        for (String event : EVENTS) {
            assertTrue(counts.containsKey(event), () -> event + " does not occur: " + counts);
        }
    }

    @Test
    void aSeedRunsTheSameWayTwice() {
        SimulationOptions options = SimulationOptions.of(BlockScenario.FIRST_SEED, STEPS);
        assertEquals(Simulation.run(options), Simulation.run(options));
    }
}
