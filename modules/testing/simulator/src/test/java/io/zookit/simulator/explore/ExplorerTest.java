package io.zookit.simulator.explore;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.MutatedServers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks every execution of three servers with a few deviations from the default schedule. {@code -Psoak} checks more.
 */
@Tag("full")
class ExplorerTest {
    private static final int STATES_MAX = Integer.getInteger("zookit.explore.states", 20_000);
    private static final Bounds BOUNDS = new Bounds(2, 2, 1, STATES_MAX);

    @Test
    void noScenarioViolatesAnInvariant() {
        int states = 0;
        List<Exploration> seen = new ArrayList<>();
        for (InitialDisks shape : InitialDisks.values()) {
            Exploration exploration = Explorer.explore(shape, BOUNDS, 1);
            System.out.println(exploration);
            seen.add(exploration);
            states += exploration.states();
        }
        int all = states;
        System.out.printf("explored %,d distinct states%n", all);
        assertAll(
                () -> assertTrue(all >= 50_000, "only " + all + " states"),
                () -> seen.forEach(each -> assertTrue(each.completeDeviations() >= 1, () -> each + " is too few")));
    }

    /** Only mutants of the ZAB core, because the model includes neither the storages nor the surrounding member. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "EPOCHS_BEFORE_HISTORY",
                "QUORUM_TOO_SMALL",
                "FOLLOWER_COMMITS_BEFORE_ITS_DISK",
                "FOLLOWER_THAT_IS_AHEAD_IS_TRUNCATED",
                "ACKNOWLEDGED_AS_SOON_AS_SENT",
                "NEW_LEADER_ANSWERED_AT_ONCE",
                "LEARNER_UNDERSTATES_ITS_HISTORY",
                "SYNC_LEAVES_OUT_A_TRANSACTION"
            })
    void mutantIsFoundAndReplayed(Mutant mutant) {
        List<String> found = MutatedServers.explore(mutant, List.of(), step -> {});
        assertNotEquals(List.of(), found, () -> mutant + " was not found");
        System.out.printf("| `%s` | %s | %s | %s |%n", mutant, found.get(0), found.get(1), found.get(2));
        List<String> trace = new ArrayList<>();
        assertEquals(found, MutatedServers.explore(mutant, found, trace::add));
        assertNotEquals(List.of(), trace);
    }

    @Test
    void explorationIsDeterministic() {
        Bounds bounds = new Bounds(2, 1, 1, 2_500);
        assertEquals(Explorer.explore(InitialDisks.STALE, bounds, 7), Explorer.explore(InitialDisks.STALE, bounds, 7));
    }

    @Test
    void withoutDeviationsThereIsOneScenario() {
        Exploration exploration = Explorer.explore(InitialDisks.FRESH, new Bounds(0, 0, 0, 1_000), 1);
        assertEquals(1, exploration.executions());
        List<String> trace = new ArrayList<>();
        Explorer.replay(InitialDisks.FRESH, "none", trace::add);
        assertEquals(
                2, trace.stream().filter(line -> line.startsWith("propose")).count());
    }
}
