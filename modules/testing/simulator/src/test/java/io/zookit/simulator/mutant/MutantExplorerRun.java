package io.zookit.simulator.mutant;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.explore.Bounds;
import io.zookit.simulator.explore.ExplorationFailure;
import io.zookit.simulator.explore.Explorer;
import io.zookit.simulator.explore.InitialDisks;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs the model checker. Like {@link MutantSimulationRun}, it uses only JDK types, because it is called from another class
 * loader.
 */
public final class MutantExplorerRun implements BiFunction<List<String>, Consumer<String>, List<String>> {
    private static final Bounds FEW = new Bounds(2, 2, 1, 9_000);

    /** For the class loader. */
    public MutantExplorerRun() {}

    @Override
    public List<String> apply(List<String> execution, Consumer<String> listener) {
        return execution.isEmpty()
                ? find()
                : replay(InitialDisks.valueOf(execution.get(0)), execution.get(1), listener);
    }

    private static List<String> find() {
        for (InitialDisks shape : InitialDisks.values()) {
            try {
                Explorer.explore(shape, FEW, 1);
            } catch (ExplorationFailure found) {
                return List.of(shape.name(), found.deviations(), found.rule());
            }
        }
        return List.of();
    }

    private static List<String> replay(InitialDisks shape, String deviations, Consumer<String> listener) {
        try {
            Explorer.replay(shape, deviations, listener);
            return List.of();
        } catch (Violation again) {
            return List.of(shape.name(), deviations, again.rule());
        }
    }
}
