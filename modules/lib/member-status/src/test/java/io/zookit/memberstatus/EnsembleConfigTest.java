package io.zookit.memberstatus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EnsembleConfigTest {
    private static EnsembleConfig config(int voters, String more) {
        StringBuilder text = new StringBuilder();
        for (int id = 1; id <= voters; id++) {
            text.append("server." + id + "=zk" + id + ":2888:3888\n");
        }
        return EnsembleConfig.parse(text + more).orElseThrow();
    }

    @Test
    void observersDoNotAddFaultTolerance() {
        EnsembleConfig config = config(3, "server.4=zk4:2888:3888:observer");
        assertEquals(OptionalInt.of(1), config.faultTolerance(Set.of(1L, 2L, 3L, 4L)));
        assertEquals(OptionalInt.of(0), config.faultTolerance(Set.of(1L, 2L, 4L)));
        assertEquals(OptionalInt.empty(), config.faultTolerance(Set.of(1L, 4L)));
    }

    @Test
    void threeGroupsOfThreeTolerateThreeFailures() {
        EnsembleConfig config = config(9, "group.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7:8:9");
        assertEquals(OptionalInt.of(3), config.faultTolerance(Set.copyOf(config.voters())));
        assertEquals(OptionalInt.of(0), config.faultTolerance(Set.of(1L, 2L, 4L, 5L)));
    }

    @Test
    void faultToleranceEqualsAnExhaustiveSearch() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            EnsembleConfig config = config(1 + random.nextInt(6), "");
            Set<Long> running = new HashSet<>();
            for (long id : config.voters()) {
                config = config.withGroup(id, random.nextInt(3), random.nextInt(4));
                if (random.nextInt(6) > 0) {
                    running.add(id);
                }
            }
            assertEquals(search(config, running), config.faultTolerance(running).orElse(-1), "seed " + seed);
        }
    }

    private static int search(EnsembleConfig config, Set<Long> running) {
        int counted = 0;
        int majorities = 0;
        for (long group : Set.copyOf(config.groups().values())) {
            long total = 0;
            long present = 0;
            for (long id : config.voters()) {
                long weight =
                        config.groups().get(id) == group ? config.weights().get(id) : 0;
                total += weight;
                present += running.contains(id) ? weight : 0;
            }
            counted += total > 0 ? 1 : 0;
            majorities += 2 * present > total ? 1 : 0;
        }
        if (2 * majorities <= counted) {
            return -1;
        }
        int worst = Integer.MAX_VALUE;
        for (long id : running) {
            Set<Long> rest = new HashSet<>(running);
            rest.remove(id);
            worst = Math.min(worst, search(config, rest));
        }
        return worst + 1;
    }

    @Test
    void aRemovedVoterLeavesItsGroup() {
        EnsembleConfig config = config(3, "group.1=1:2\ngroup.2=3\nweight.1=5\nversion=100000002");
        assertEquals(0x100000002L, config.version());
        assertEquals(
                List.of("server.1=zk1:2888:3888:participant", "group.1=1", "weight.1=5"),
                config.without(2).without(3).lines());
    }
}
