package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds whose servers have heartbeats and transfer the leadership. All invariants apply, including those of leases and locks. */
@Tag("slow")
class FailoverSimulationTest {
    private static final int STEPS = 8_000;
    private static final int SEEDS = 60;

    @Test
    void heartbeatsAndTransfersKeepEveryInvariant() {
        Set<String> events = new HashSet<>();
        for (long seed = Failovers.FIRST_SEED; seed < Failovers.FIRST_SEED + SEEDS; seed++) {
            events.addAll(
                    Simulation.run(SimulationOptions.of(seed, STEPS)).counts().keySet());
        }
        for (String event : List.of(
                "Heartbeat",
                "MemberStates",
                "transfer STEPPED_DOWN",
                "leader freezes",
                "leader is isolated",
                "expires",
                "recipe locks",
                "flaps")) {
            assertTrue(events.contains(event), () -> "No run had the event: " + event);
        }
    }
}
