package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the seeds in which the shipped recipes take part. {@link SimulationTest} and {@link SoakTest} include more of them. */
@Tag("slow")
class RecipeSimulationTest {
    private static final int STEPS = 8_000;

    private static long[] seeds(int count) {
        return LongStream.iterate(20_000, seed -> seed + 1)
                .filter(RecipeClients::takePartIn)
                .limit(count)
                .toArray();
    }

    @Test
    void theRecipesKeepTheirInvariantsUnderEveryClientFault() {
        Set<String> events = new HashSet<>();
        for (long seed : seeds(40)) {
            events.addAll(
                    Simulation.run(SimulationOptions.of(seed, STEPS)).counts().keySet());
        }
        for (String event : List.of(
                "recipe locks",
                "recipe foreign lock",
                "recipe leads",
                "recipe puts",
                "recipe completes",
                "recipe loses item",
                "recipe number",
                "recipe publishes",
                "recipe receives",
                "recipe oversized",
                "recipe long pause",
                "recipe requests stall",
                "recipe responses stall",
                "recipe connection cut",
                "recipe process killed")) {
            assertTrue(events.contains(event), () -> "No run had the event: " + event);
        }
    }

    @Test
    void realThreadsDoNotMakeARunNondeterministic() {
        for (long seed : seeds(6)) {
            SimulationOptions options = SimulationOptions.of(seed, STEPS);
            assertEquals(Simulation.run(options), Simulation.run(options), "seed " + seed);
        }
    }
}
