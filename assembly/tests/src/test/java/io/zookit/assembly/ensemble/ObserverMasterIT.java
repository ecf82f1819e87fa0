package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Trees;
import io.zookit.ports.Ports;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code observerMasterPort} with Zookit and Apache ZooKeeper in each role. */
@Timeout(300)
class ObserverMasterIT {
    private static final int MASTER = 1;
    private static final int LEADER = 2;
    private static final int OBSERVER = 3;

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"OURS, OURS, OURS", "OURS, OURS, APACHE", "APACHE, OURS, OURS", "APACHE, APACHE, OURS"})
    void anObserverServesThroughAFollower(Member.Kind leader, Member.Kind master, Member.Kind observer)
            throws Exception {
        String port = "observerMasterPort=" + Ports.free();
        try (Ensemble ensemble =
                Ensemble.of(directory, master, leader, observer).observer(OBSERVER)) {
            ensemble.with("quorum.verifyMembers=" + (observer == Member.Kind.OURS));
            ensemble.start(MASTER, port);
            ensemble.start(LEADER);
            ensemble.awaitAll();
            assertEquals(LEADER, ensemble.awaitLeader().id());
            ensemble.filled("/before", 100);
            ensemble.start(OBSERVER, port);
            ensemble.awaitAll();

            Member relayed = ensemble.member(OBSERVER);
            assertTrue(ensemble.member(LEADER).word("mntr").contains("zk_synced_observers\t0\n"), ensemble::text);
            assertTrue(ensemble.member(MASTER).word("mntr").contains("zk_synced_observers\t1\n"), ensemble::text);
            if (observer == Member.Kind.OURS) {
                assertTrue(relayed.word("mntr").contains("zk_observer_master_id\t" + MASTER + "\n"));
            }
            try (Client atObserver = Client.connect(relayed.connectString(), Ledger.SESSION_TIMEOUT_MILLIS);
                    Client atMaster = Client.connect(ensemble.member(MASTER).connectString())) {
                if (leader == Member.Kind.OURS && observer == Member.Kind.OURS) {
                    assertEquals(2, atObserver.zk().getData("/keeper/feature_flags", false, null).length);
                }
                atObserver.zk().create("/owned", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                for (int i = 0; i < 50; i++) {
                    atMaster.zk().setData("/owned", Client.bytes("v" + i), -1);
                    atObserver.zk().sync("/owned", (code, path, context) -> {}, null);
                    atMaster.zk().sync("/owned", (code, path, context) -> {}, null);
                    assertEquals("v" + i, Client.text(atObserver.zk().getData("/owned", false, null)));
                }

                // The session resumes through the follower, and the observer catches up from the follower's log.
                relayed.kill();
                atObserver.await(KeeperState.Disconnected);
                atMaster.zk().create("/missed", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                ensemble.start(OBSERVER, port);
                atObserver.await(KeeperState.SyncConnected);
                assertNotNull(atObserver.zk().exists("/missed", false));
                atObserver.zk().delete("/owned", 50);
            }
            Trees.assertEqual(ensemble);
        }
    }
}
