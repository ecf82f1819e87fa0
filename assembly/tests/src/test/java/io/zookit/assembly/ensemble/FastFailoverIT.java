package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the heartbeats with real processes. The sync limit is longer than a test may take, so only heartbeats can detect these failures. */
@Timeout(300)
class FastFailoverIT {
    private static final String NO_SYNC_LIMIT = "syncLimit=2000";

    @TempDir
    Path directory = Path.of("");

    @Test
    void aFrozenLeaderIsReplacedAndRejoinsWithoutALostSession() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with(NO_SYNC_LIMIT).startAll()) {
            Member leader = awaitHeartbeats(ensemble);
            try (Client client = ensemble.clientWithout(leader)) {
                client.zk().create("/held", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                leader.pause();
                ensemble.awaitLeader();
                leader.resume();
                Waiting.until(() -> leader.mode().equals("follower"), ensemble::text);

                try (Client other = Client.connect(leader.connectString())) {
                    assertEquals(
                            client.zk().getSessionId(),
                            other.zk().exists("/held", false).getEphemeralOwner());
                }
            }
            assertTrue(
                    ensemble.text()
                            .contains("Looking for a leader: the leader, server " + leader.id()
                                    + ", has been silent for"),
                    ensemble::text);
        }
    }

    @Test
    void anIsolatedLeaderStopsServing() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).linked().with(NO_SYNC_LIMIT).startAll()) {
            Member leader = awaitHeartbeats(ensemble);
            for (Member other : ensemble.members()) {
                ensemble.silence(leader.id(), other.id());
                ensemble.silence(other.id(), leader.id());
            }
            Waiting.until(() -> !leader.serves() && ensemble.leader().isPresent(), ensemble::text);
            assertTrue(leader.text().contains("this leader has received no heartbeats from a quorum"), leader::text);
        }
    }

    @Test
    void theLeaderLogsAFollowerThatLeavesAndReturnsAsAnApacheServer() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            Member leader = awaitHeartbeats(ensemble);
            Member follower = ensemble.awaitFollower();
            follower.kill();
            Waiting.until(() -> leader.text().contains("Follower " + follower.id() + " has left"), leader::text);
            assertTrue(hasHeartbeats(leader), leader::text);

            follower.wipe();
            follower.becomes(Member.Kind.APACHE);
            ensemble.start(follower.id());
            Waiting.until(() -> !hasHeartbeats(leader), leader::text);
        }
    }

    private static Member awaitHeartbeats(Ensemble ensemble) throws Exception {
        Member leader = ensemble.awaitLeader();
        Waiting.until(() -> hasHeartbeats(leader), ensemble::text);
        return leader;
    }

    private static boolean hasHeartbeats(Member leader) {
        String log = leader.text();
        return log.lastIndexOf("Fast failover is on") > log.lastIndexOf("Fast failover is off");
    }
}
