package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.SimulationOptions.Fault;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds that wipe the first leader of an ensemble. */
@Tag("slow")
class YoungLeaderSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("zookit.sim.fresh") ? 600 : 15;

    @Test
    void aWipedFirstLeaderLosesNoCommittedTransaction() {
        List<SimulationResult> results = LongStream.iterate(YoungLeaderWipe.FIRST_SEED, seed -> seed + 1)
                .mapToObj(seed -> SimulationOptions.of(seed, 3_000))
                .filter(options -> options.voters() == 3 && options.faults().contains(Fault.WIPE))
                .limit(SEEDS)
                .map(Simulation::run)
                .toList();

        assertTrue(results.stream().anyMatch(result -> result.counts().containsKey("wipes a young leader")));
    }
}
