package io.zookit.simulator.mutant;

import io.zookit.simulator.ScriptedScenario;
import io.zookit.simulator.check.Violation;
import java.util.function.BiFunction;

/**
 * Runs the named scenario with a seed, and returns the violated invariant or an empty string. Like {@link MutantSimulationRun},
 * it uses only JDK types, because it is called from another class loader.
 */
public final class MutantScenarioRun implements BiFunction<String, Long, String> {
    /** For the class loader. */
    public MutantScenarioRun() {}

    @Override
    public String apply(String scenario, Long seed) {
        try {
            ScriptedScenario.valueOf(scenario).run(seed);
            return "";
        } catch (Violation violation) {
            return violation.rule();
        }
    }
}
