package io.zookit.simulator;

import io.zookit.simulator.SimulationOptions.Fault;
import java.util.EnumSet;
import java.util.Set;

/**
 * Shrinks a failing run to fewer steps, fault kinds and clients, while it still violates the same invariant. Each
 * attempt is a full run, so their number is limited.
 */
public final class Shrinker {
    private final int attemptsMax;
    private int attempts;
    private SimulationFailure best;

    private Shrinker(SimulationFailure failure, int attemptsMax) {
        best = failure;
        this.attemptsMax = attemptsMax;
    }

    /**
     * Shrinks a failure.
     *
     * @param failure the original failure
     * @param attemptsMax the maximum number of runs
     * @return a violation of the same invariant that takes no more steps than the original
     */
    public static SimulationFailure shrink(SimulationFailure failure, int attemptsMax) {
        return new Shrinker(failure, attemptsMax).run();
    }

    private SimulationFailure run() {
        attempt(best.options()
                .withSteps((int) Math.min(best.step(), best.options().steps())));
        boolean shorter = true;
        while (shorter && attempts < attemptsMax) {
            shorter = withoutAFault();
            shorter |= withFewerClients();
            shorter |= withFewerSteps();
        }
        return best;
    }

    private boolean withoutAFault() {
        boolean shorter = false;
        for (Fault fault : Fault.values()) {
            if (best.options().faults().contains(fault)) {
                Set<Fault> fewer = EnumSet.copyOf(best.options().faults());
                fewer.remove(fault);
                shorter |= attempt(best.options().withFaults(fewer));
            }
        }
        return shorter;
    }

    private boolean withFewerClients() {
        int clients = best.options().clients();
        return clients > 1 && attempt(best.options().withClients(clients - 1));
    }

    private boolean withFewerSteps() {
        return attempt(best.options().withSteps(best.options().steps() * 3 / 4));
    }

    /** Runs with other options, and returns whether they violate the same invariant in no more steps. */
    private boolean attempt(SimulationOptions options) {
        if (attempts >= attemptsMax) {
            return false;
        }
        attempts++;
        try {
            Simulation.run(options);
            return false;
        } catch (SimulationFailure failure) {
            boolean same = failure.rule().equals(best.rule()) && failure.step() <= best.step();
            if (same) {
                best = failure;
            }
            return same;
        }
    }
}
