package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs seeds that end with standalone servers and copies of their disks. */
@Tag("slow")
class ForkSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("zookit.sim.fresh") ? 50 : 2;

    @ParameterizedTest
    @EnumSource
    void fittingHistoriesJoinAndRivalsStayApart(ForkScenario.Kind kind) {
        LongStream.iterate(ForkScenario.FIRST_SEED, seed -> seed + 1)
                .mapToObj(seed -> SimulationOptions.of(seed, 1_000))
                .filter(options -> ForkScenario.isPartOf(options) && ForkScenario.kindOf(options) == kind)
                .limit(SEEDS)
                .forEach(options -> assertTrue(Simulation.run(options).counts().containsKey("fork " + kind)));
    }
}
