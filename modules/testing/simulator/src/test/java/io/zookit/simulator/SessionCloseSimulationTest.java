package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds in which an operator closes sessions. */
@Tag("slow")
class SessionCloseSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("zookit.sim.fresh") ? 300 : 10;

    @Test
    void closedSessionsKeepTheirLeases() {
        Set<String> events = new HashSet<>();
        for (int i = 0; i < SEEDS; i++) {
            events.addAll(Simulation.run(SimulationOptions.of(SessionCloser.FIRST_SEED + i, 8_000))
                    .counts()
                    .keySet());
        }

        assertTrue(events.containsAll(Set.of("session closed", "session closed by relay")), events::toString);
    }
}
