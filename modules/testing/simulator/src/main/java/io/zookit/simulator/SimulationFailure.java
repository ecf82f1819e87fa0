package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import java.util.stream.Collectors;

/** Thrown when a run violates an invariant. The message contains everything needed to reproduce the failure. */
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient SimulationOptions options;
    private final String rule;
    private final long step;

    SimulationFailure(SimulationOptions options, long step, Violation violation) {
        super(
                violation.getMessage() + "\n  at step " + step + " of " + options + "\n  see it again: "
                        + command(options),
                violation);
        this.options = options;
        this.rule = violation.rule();
        this.step = step;
    }

    /**
     * Returns the command that reproduces the run. It includes every option that differs from those of the seed,
     * because shrinking and mutation tests change them.
     */
    private static String command(SimulationOptions options) {
        StringBuilder command = new StringBuilder("mvn -q verify -pl :zookit-simulator -am -Dtest=ReplayTest");
        command.append(" -Dsurefire.failIfNoSpecifiedTests=false -Dzookit.sim.seed=")
                .append(options.seed());
        command.append(" -Dzookit.sim.steps=").append(options.steps());
        SimulationOptions ofSeed = SimulationOptions.of(options.seed(), options.steps());
        if (!options.faults().equals(ofSeed.faults())) {
            command.append(" -Dzookit.sim.faults=")
                    .append(options.faults().stream().map(Enum::name).collect(Collectors.joining(",")));
        }
        if (!options.features().equals(ofSeed.features())) {
            command.append(" -Dzookit.sim.features=")
                    .append(options.features().stream().map(Enum::name).collect(Collectors.joining(",")));
        }
        if (options.clients() != ofSeed.clients()) {
            command.append(" -Dzookit.sim.clients=").append(options.clients());
        }
        return command.toString();
    }

    /** The options of the run. */
    public SimulationOptions options() {
        return options;
    }

    /** Returns the name of the violated invariant. */
    public String rule() {
        return rule;
    }

    /** Returns the step at which the violation occurred. */
    public long step() {
        return step;
    }
}
