package io.zookit.simulator.mutant;

import io.zookit.simulator.MutantFeatures;
import io.zookit.simulator.Simulation;
import io.zookit.simulator.SimulationFailure;
import io.zookit.simulator.SimulationOptions;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;

/**
 * Runs one seed with the features that a mutant needs. It uses only JDK types, because it is called from another class loader. The
 * arguments are the mutant's ordinal, the seed, and 1 if the listener receives the trace. After a violation, the listener receives the
 * name of the invariant, and the result is 1.
 */
public final class MutantSimulationRun implements ToIntBiFunction<long[], Consumer<String>> {
    /** For the class loader. */
    public MutantSimulationRun() {}

    @Override
    public int applyAsInt(long[] run, Consumer<String> listener) {
        try {
            SimulationOptions options =
                    MutantFeatures.of(Mutant.values()[(int) run[0]]).options(run[1]);
            if (run[2] == 1) {
                Simulation.run(options, listener);
            } else {
                Simulation.run(options);
            }
            return 0;
        } catch (SimulationFailure found) {
            listener.accept(found.rule());
            return 1;
        }
    }
}
