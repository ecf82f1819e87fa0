package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs seeds with local sessions, read-only mode and emulated Apache members, each of which ends with a single fault
 * that clients must survive.
 */
@Tag("slow")
class AvailabilitySimulationTest {
    private static final int STEPS = 8_000;
    private static final int SEEDS = 60;

    /** The limit for further seeds, which run until every required event has occurred. */
    private static final int SEEDS_MAX = 400;

    private static List<String> requiredEvents() {
        List<String> events = new ArrayList<>(List.of(
                "read-only session",
                "refused NOT_READ_ONLY",
                "refused EPHEMERAL_ON_LOCAL_SESSION",
                "replays",
                "revalidates early"));
        for (Availability.SingleFault fault : Availability.SingleFault.values()) {
            events.add("single fault " + fault);
        }
        return events;
    }

    @Test
    void everyDeploymentKeepsServing() {
        Set<String> missing = new HashSet<>(requiredEvents());
        for (int i = 0; i < (missing.isEmpty() ? SEEDS : SEEDS_MAX); i++) {
            SimulationResult result = Simulation.run(SimulationOptions.of(Deployment.FIRST_SEED + i, STEPS));
            missing.removeAll(result.counts().keySet());
        }
        assertEquals(Set.of(), missing, "events that occurred in no run");
    }
}
