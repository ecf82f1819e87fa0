package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.simulator.mutant.MutatedServers;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each scenario passes on the production code and fails with its mutant, with every seed. */
@Tag("slow")
class ScriptedScenariosTest {
    @ParameterizedTest
    @EnumSource
    void passesOnTheProductionCode(ScriptedScenario scenario) {
        for (long seed : ScriptedScenario.seeds()) {
            assertDoesNotThrow(() -> scenario.run(seed), scenario + " with seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource
    void failsWithItsMutant(ScriptedScenario scenario) {
        long[] seeds = ScriptedScenario.seeds();
        assertEquals(
                Collections.nCopies(seeds.length, scenario.invariant()),
                MutatedServers.runScenario(scenario.mutant(), scenario.name(), seeds),
                "the invariant that " + scenario.mutant() + " violates in " + scenario + ", by seed");
    }
}
