package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three voters get more server lines by a rolling restart, without {@code reconfigEnabled}. */
class RollingEditTest {
    private Cluster cluster;
    private boolean protectsData;

    /**
     * Omits the orders that ZooKeeper fails too. In those, the leader stops when two edited servers follow it, and they vote for a
     * new server that the old lines lack.
     */
    static Stream<List<Long>> orders() {
        return Stream.concat(permutations(List.of(), 4), permutations(List.of(), 5))
                .filter(order -> order.get(0) <= 3 || order.get(2) != 3);
    }

    private static Stream<List<Long>> permutations(List<Long> prefix, int size) {
        return prefix.size() == size
                ? Stream.of(prefix)
                : LongStream.rangeClosed(1, size)
                        .boxed()
                        .filter(id -> !prefix.contains(id))
                        .flatMap(id -> permutations(
                                Stream.concat(prefix.stream(), Stream.of(id)).toList(), size));
    }

    @ParameterizedTest
    @MethodSource("orders")
    void anyThreeRunningServersCommit(List<Long> order) {
        startThreeOf(order.size(), order.hashCode());
        for (long id : order) {
            cluster.servers.get(id).crash();
            long running = cluster.servers.values().stream()
                    .filter(server -> server.up)
                    .count();
            assertTrue(commits() || running < 3, () -> order + " while " + id + " is stopped\n" + cluster.trace);
            startEdited(id);
            assertTrue(commits(), () -> order + " after the start of " + id + "\n" + cluster.trace);
        }
        assertEquals(order.size(), cluster.served());
    }

    @ParameterizedTest
    @MethodSource("orders")
    void anyThreeRunningServersCommitProtectedData(List<Long> order) {
        protectsData = true;
        anyThreeRunningServersCommit(order);
    }

    @Test
    void anEmptyServerStaysOutOnceTheSupporterHasServedWithTheNewLines() {
        startThreeOf(5, 1);
        for (long id : List.of(4L, 1L, 2L)) {
            cluster.servers.get(id).crash();
            startEdited(id);
            assertTrue(commits());
        }
        // Server 5 might have committed more with these two, and then lost its disk.
        cluster.servers.get(2L).crash();
        cluster.servers.get(4L).crash();
        cluster.servers.get(1L).crash();
        cluster.run(3_000);
        startEdited(1);
        startEdited(5);
        cluster.run(10_000);
        assertEquals(0, cluster.served());
    }

    private void startThreeOf(int size, long seed) {
        Membership edited = Membership.parse(LongStream.rangeClosed(1, size)
                .mapToObj(id -> "server." + id + "=" + (char) ('a' + id - 1) + ":1:2")
                .collect(Collectors.joining("\n")));
        cluster = new Cluster(seed, edited, ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5));
        if (protectsData) {
            cluster.protectsData();
            LongStream.rangeClosed(1, 3).forEach(id -> cluster.servers.get(id).knowsSecret());
        }
        for (long id = 1; id <= 3; id++) {
            cluster.servers.get(id).lines = Cluster.threeVoters();
            cluster.servers.get(id).start();
        }
        assertTrue(commits());
    }

    private void startEdited(long id) {
        Cluster.Server server = cluster.servers.get(id);
        server.lines = cluster.membership;
        server.initialized = false;
        server.start();
    }

    private boolean commits() {
        cluster.run(1_500);
        int before = cluster.history.size();
        cluster.servers.values().stream()
                .filter(server -> server.up)
                .forEach(server -> server.propose("at " + cluster.now));
        cluster.run(100);
        return cluster.history.size() > before;
    }
}
