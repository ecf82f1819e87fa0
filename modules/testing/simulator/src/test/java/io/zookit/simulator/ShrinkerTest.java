package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.StorageMutants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShrinkerTest {
    /** A mutant that nearly every seed detects. */
    private static final Mutant MUTANT = Mutant.APPENDED_WITHOUT_SYNC;

    private static SimulationFailure found() {
        for (long seed = 1; seed < 200; seed++) {
            try {
                Simulation.run(SimulationOptions.of(seed, 8_000));
            } catch (SimulationFailure failure) {
                return failure;
            }
        }
        throw new AssertionError("no failure to shrink");
    }

    @Test
    void shrinkingShortensAFailureAndKeepsItsInvariant() {
        StorageMutants.with(MUTANT, () -> {
            SimulationFailure failure = found();
            SimulationFailure shrunk = Shrinker.shrink(failure, 60);
            assertEquals(failure.rule(), shrunk.rule());
            assertTrue(shrunk.step() <= failure.step());
            assertTrue(shrunk.options().faults().size()
                    <= failure.options().faults().size());
            SimulationFailure again =
                    assertThrows(SimulationFailure.class, () -> Simulation.run(shrunk.options()), shrunk::getMessage);
            assertEquals(shrunk.getMessage(), again.getMessage());
            return shrunk;
        });
    }

    @Test
    void failureMessageExplainsHowToReproduce() {
        String message =
                String.valueOf(StorageMutants.with(MUTANT, ShrinkerTest::found).getMessage());
        assertTrue(message.contains("-Dzookit.sim.seed="), message);
    }
}
