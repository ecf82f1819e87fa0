package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds whose clients use ClickHouse Keeper's operations, and verifies that every outcome of each operation occurs. */
@Tag("slow")
class KeeperSimulationTest {
    private static final int STEPS = 8_000;
    private static final boolean SOAK = Boolean.getBoolean("zookit.sim.fresh");
    private static final int SEEDS = SOAK ? 600 : 30;

    /** The outcomes that must occur both alone and as a part. For a write, OK is a success that changes nothing. */
    private static final Map<String, String> KEEPER_OUTCOMES = Map.of(
            "FILTERED_LIST", "OK NO_NODE NO_AUTH WATCH_FIRED",
            "LIST_WITH_STAT_AND_DATA", "OK NO_NODE NO_AUTH WATCH_FIRED",
            "LIST_RECURSIVE", "OK NO_NODE NO_AUTH",
            "CHECK_NOT_EXISTS", "OK NODE_EXISTS NO_AUTH",
            "CHECK_STAT", "OK NO_NODE NO_AUTH BAD_VERSION",
            "CREATE_IF_NOT_EXISTS", "OK CHANGED NO_NODE NO_AUTH NO_CHILDREN_FOR_EPHEMERALS BAD_ARGUMENTS",
            "TRY_REMOVE", "OK CHANGED NO_AUTH",
            "REMOVE_RECURSIVE", "OK CHANGED CHANGED_MANY NO_AUTH NOT_EMPTY BAD_ARGUMENTS");

    private static List<String> requiredEvents() {
        List<String> events =
                new ArrayList<>(List.of("keeper plugin absent", "keeper flags withheld", "keeper write interrupted"));
        KEEPER_OUTCOMES.forEach((operation, outcomes) -> {
            for (String outcome : outcomes.split(" ", -1)) {
                events.add("keeper " + operation + " alone " + outcome);
                events.add("keeper " + operation + " part " + outcome);
            }
        });
        for (String read : List.of("EXISTS", "GET_DATA", "GET_CHILDREN", "GET_CHILDREN2")) {
            for (String outcome : List.of("OK", "NO_NODE", "NO_AUTH", "WATCH_FIRED")) {
                events.add("keeper " + read + " part " + outcome);
            }
        }
        return events;
    }

    @Test
    void keeperOperationsMatchTheModelUnderFaults() {
        long first = SOAK ? System.currentTimeMillis() : KeeperScenario.FIRST_SEED;
        Map<String, Long> counts = new TreeMap<>();
        LongStream.iterate(first, seed -> seed + 1)
                .mapToObj(seed -> SimulationOptions.of(seed, STEPS))
                .filter(KeeperScenario::isPartOf)
                .limit(SEEDS)
                .forEach(options -> Simulation.run(options)
                        .counts()
                        .forEach((event, count) -> counts.merge(event, count, Long::sum)));
        List<String> missing = requiredEvents();
        missing.removeAll(counts.keySet());
        assertEquals(List.of(), missing, "events that occurred in no run");
    }

    @Test
    void aSeedHasTheSameTraceWithAnyHashSalt() {
        SimulationOptions options = LongStream.iterate(KeeperScenario.FIRST_SEED, seed -> seed + 1)
                .mapToObj(seed -> SimulationOptions.of(seed, STEPS))
                .filter(KeeperScenario::isPartOf)
                .limit(SEEDS)
                .filter(each -> Simulation.run(each).counts().containsKey("keeper REMOVE_RECURSIVE alone CHANGED_MANY"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no run removed several znodes recursively"));
        assertEquals(Simulation.run(options), Simulation.run(options.withHashSalt(1)));
    }
}
