package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.MutatedServers;
import io.zookit.simulator.mutant.MutatedServers.Found;
import io.zookit.simulator.mutant.ScenarioMutants;
import io.zookit.simulator.mutant.StorageMutants;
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
    /** The runs that are known to pass without a mutant. */
    private final Set<SimulationOptions> passing = new HashSet<>();

    /** {@code -Dzookit.sim.mutants=A,B} selects some of the mutants. */
    @TestFactory
    Stream<DynamicTest> everyMutantIsDetected() {
        String selected = System.getProperty("zookit.sim.mutants");
        Stream<Mutant> mutants = selected == null
                ? Stream.of(Mutant.values()).filter(mutant -> !ScenarioMutants.has(mutant))
                : Stream.of(selected.split(",")).map(Mutant::valueOf);
        return mutants.map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> detect(mutant)));
    }

    private void detect(Mutant mutant) {
        MutantFeatures needs = MutantFeatures.of(mutant);
        List<Long> seeds = needs.seeds(Seeds.FIRST).limit(Seeds.SEARCH_MAX).toList();
        Found found = StorageMutants.has(mutant)
                ? StorageMutants.with(mutant, () -> firstFailure(needs, seeds))
                : MutatedServers.find(mutant, seeds);
        assertNotNull(found, () -> mutant + " is not detected in " + seeds.size() + " runs from seed " + Seeds.FIRST);
        SimulationOptions control = needs.options(found.seed());
        if (!passing.contains(control)) {
            // A failure without the mutant would be a bug of the server or the simulator, not a detection.
            Simulation.run(control);
            passing.add(control);
        }
        System.out.printf(
                "%s violates %s in run %d (seed %d)%n",
                mutant, found.rule(), seeds.indexOf(found.seed()) + 1, found.seed());
    }

    private static @Nullable Found firstFailure(MutantFeatures needs, List<Long> seeds) {
        for (long seed : seeds) {
            try {
                Simulation.run(needs.options(seed));
            } catch (SimulationFailure failure) {
                return new Found(seed, failure.rule());
            }
        }
        return null;
    }
}
