package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.storage.FileDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds with damaged files and diverged members, and verifies that each kind of repair occurs. */
@Tag("slow")
class RepairSimulationTest {
    private static final int STEPS = 8_000;
    private static final int SOAK_SEEDS = 600;

    /** Offsets into the range: seeds that once failed, detect a mutant, or have rare events. */
    private static final long[] OFFSETS = {0, 5, 15, 24, 28, 35, 37, 39, 64, 92, 96, 131, 140, 152, 186, 286, 10_001_124
    };

    @Test
    void membersRepairThemselvesUnderFaults() {
        long fresh = System.currentTimeMillis() % (RepairScenario.SEEDS - SOAK_SEEDS);
        LongStream offsets = Boolean.getBoolean("zookit.sim.fresh")
                ? LongStream.range(fresh, fresh + SOAK_SEEDS)
                : LongStream.of(OFFSETS);
        Set<String> events = new TreeSet<>();
        offsets.forEach(offset -> events.addAll(run(offset).counts().keySet()));
        List<String> expected = new ArrayList<>(List.of(
                "sets data aside",
                "resumes a repair",
                "postpones its repair",
                "replaces a damaged file",
                "diverged FOLLOWING",
                "diverged LEADING"));
        for (FileDamage damage : FileDamage.values()) {
            expected.add("damage " + damage);
        }
        for (String event : expected) {
            assertTrue(events.contains(event), () -> event + " does not occur: " + events);
        }
    }

    @Test
    void aSeedRunsTheSameWayTwice() {
        assertEquals(run(286), run(286));
    }

    private static SimulationResult run(long offset) {
        return Simulation.run(SimulationOptions.of(RepairScenario.FIRST_SEED + offset, STEPS));
    }
}
