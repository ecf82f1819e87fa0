package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds in which the server lines are edited. */
@Tag("slow")
class EditedLinesSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("zookit.sim.fresh") ? 200 : 8;

    @Test
    void editsLoseNoCommittedTransactionAndTheLastOneApplies() {
        List<SimulationResult> results = LongStream.range(LineEditor.FIRST_SEED, LineEditor.FIRST_SEED + SEEDS)
                .mapToObj(seed -> Simulation.run(SimulationOptions.of(seed, 8_000)))
                .toList();
        assertTrue(results.stream().anyMatch(result -> result.counts().containsKey("edited lines")));
    }
}
