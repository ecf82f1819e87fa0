package io.zookit.assembly.migration;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.zookit.assembly.faults.Workload;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenario of the fault suite in which the shadow of an Apache ZooKeeper ensemble is killed, frozen and slow. */
@Timeout(600)
class ShadowFaultsIT {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @MethodSource("io.zookit.apacheserver.ApacheProcess#versions")
    void ensembleKeepsItsLeaderAndItsSessions(String version) throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, APACHE)
                        .ofVersion(version)
                        .startAll();
                Link link = Link.to(ensemble.awaitLeader().quorumPort());
                Shadow shadow = new Shadow(directory);
                Workload workload = Workload.start(ensemble, Timing.CHECK, false, 1);
                Client writer = ensemble.client()) {
            Member leader = ensemble.awaitLeader();
            List<String> elections = elections(ensemble);
            writer.zk().create("/load", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            shadow.start(
                    leader.connectString(),
                    "server.%d=127.0.0.1:%d:%d".formatted(leader.id(), link.port(), leader.electionPort()));

            shadow.signal("KILL");
            writeUntil(writer, () -> hasObservers(leader, 0), shadow);
            shadow.run("stop").expect(0);
            shadow.run("start").expect(0);

            shadow.signal("STOP");
            writeUntil(writer, () -> hasObservers(leader, 0), shadow);
            shadow.signal("CONT");
            Waiting.until(() -> hasObservers(leader, 1), shadow::log);
            shadow.awaitSame(leader);

            link.delay(100);
            writeUntil(writer, () -> hasObservers(leader, 0), shadow);
            link.heal();

            workload.awaitWrites(ensemble.members());
            workload.stopAndCheck();
            shadow.awaitSame(leader);
            assertEquals(elections, elections(ensemble));
            assertNotNull(writer.zk().exists("/load", false));
            assertEquals(List.of(), writer.arrivedSessionEvents());
            shadow.run("report").expect(1, "Digest mismatches: 0", "The configuration was not checked");
        }
    }

    private static void writeUntil(Client writer, Waiting.Condition condition, Shadow shadow) throws Exception {
        Waiting.until(
                () -> {
                    // Exceeds the 82 kB/s of the delayed link, even with the longest pause between two checks.
                    writer.zk().setData("/load", new byte[150_000], -1);
                    return condition.holds();
                },
                shadow::log);
    }

    private static boolean hasObservers(Member leader, int count) {
        return leader.word("mntr").contains("zk_synced_observers\t" + count + "\n");
    }

    private static List<String> elections(Ensemble ensemble) {
        return ensemble.members().stream()
                .map(member -> member.word("mntr")
                        .lines()
                        .filter(line -> line.startsWith("zk_looking_count"))
                        .findFirst()
                        .orElseThrow())
                .toList();
    }
}
