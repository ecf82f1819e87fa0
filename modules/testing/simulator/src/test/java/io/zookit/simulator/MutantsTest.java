package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.zookit.simulator.mistake.MistakenServers;
import io.zookit.simulator.mistake.MistakenServers.Found;
import io.zookit.simulator.mistake.Mutant;
import io.zookit.simulator.mistake.ScenarioMistakes;
import io.zookit.simulator.mistake.StorageMistakes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Verifies that the simulator detects each mutant in runs with its {@linkplain MutantFeatures features}. */
@Tag("full")
class MutantsTest {
    /** The seeds that are known to pass without a mutant. */
    private final Set<Long> passing = new HashSet<>();

    /** {@code -Dzookit.sim.mutants=A,B} selects some of the mutants. */
    @TestFactory
    Stream<DynamicTest> everyMutantIsDetected() {
        String selected = System.getProperty("zookit.sim.mutants");
        Stream<Mutant> mutants = selected == null
                ? Stream.of(Mutant.values()).filter(mutant -> !ScenarioMistakes.has(mutant))
                : Stream.of(selected.split(",")).map(Mutant::valueOf);
        return mutants.map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> detect(mutant)));
    }

    private void detect(Mutant mutant) {
        List<Long> seeds = Seeds.from(Seeds.FIRST)
                .filter(MutantFeatures.of(mutant))
                .limit(Seeds.SEARCH_MAX)
                .map(SimulationOptions::seed)
                .toList();
        Found found = StorageMistakes.has(mutant)
                ? StorageMistakes.with(mutant, () -> firstFailure(seeds))
                : MistakenServers.find(mutant, seeds, Seeds.STEPS);
        assertNotNull(found, () -> mutant + " is not detected in " + seeds.size() + " runs from seed " + Seeds.FIRST);
        if (!passing.contains(found.seed())) {
            // A failure without the mutant would be a bug of the server or the simulator, and no detection.
            Simulation.run(SimulationOptions.of(found.seed(), Seeds.STEPS));
            passing.add(found.seed());
        }
        System.out.printf(
                "%s violates %s in run %d (seed %d)%n",
                mutant, found.rule(), seeds.indexOf(found.seed()) + 1, found.seed());
    }

    private static @Nullable Found firstFailure(List<Long> seeds) {
        for (long seed : seeds) {
            try {
                Simulation.run(SimulationOptions.of(seed, Seeds.STEPS));
            } catch (SimulationFailure failure) {
                return new Found(seed, failure.rule());
            }
        }
        return null;
    }
}
