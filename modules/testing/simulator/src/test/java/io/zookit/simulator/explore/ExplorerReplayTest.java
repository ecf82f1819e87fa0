package io.zookit.simulator.explore;

import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.MutatedServers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Replays the execution that a failure message specifies. */
@EnabledIfSystemProperty(named = "zookit.explore.shape", matches = "[A-Z_]+")
class ExplorerReplayTest {
    @Test
    void replaysARecordedScenario() {
        String shape = System.getProperty("zookit.explore.shape");
        String deviations = System.getProperty("zookit.explore.deviations", "none");
        String mutant = System.getProperty("zookit.sim.mutant");
        if (mutant == null) {
            Explorer.replay(InitialDisks.valueOf(shape), deviations, System.out::println);
        } else {
            MutatedServers.explore(Mutant.valueOf(mutant), List.of(shape, deviations), System.out::println);
        }
    }
}
