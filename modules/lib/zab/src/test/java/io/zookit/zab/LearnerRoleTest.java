package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static io.zookit.zab.NodeHistory.dialingFollower;
import static io.zookit.zab.NodeHistory.servingFollower;
import static io.zookit.zab.NodeHistory.servingLeader;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a learner connects, buffers and acknowledges in rare situations. */
class LearnerRoleTest {
    @Test
    void ignoresAFailedConnectionWhileItWaitsToRetry() {
        NodeHistory waiting = dialingFollower("").then("cut -1", "time 50");
        waiting.assertIgnores("leader -1");
        assertEquals(List.of("connect leader 3 as -2"), waiting.then("cut -1").effectsOf("time 50"));
    }

    @Test
    void anObserverThatHasNotDialedYetClosesNoLink() {
        NodeHistory delayed = new NodeHistory("server 4 of 1 2 3 +4 delay 1000")
                .then("start", "vote 3 LEADING 3 1/3 round 1 epoch 1", "vote 2 FOLLOWING 3 1/3 round 1 epoch 1");
        delayed.assertEffect("look", "OBSERVING");
        assertEquals(List.of("stopped: the storage failed: disk full"), delayed.effectsOf("failed"));
        delayed.then("time 1000").assertEffect("failed", "close -1");
    }

    @Test
    void acceptsAHeartbeatOnlyAfterUpToDate() {
        NodeHistory ready = dialingFollower("heartbeat 100")
                .then("leader -1", "from -1 LEADERINFO 2 supervised", "saved 2 1")
                .then("from -1 DIFF 1/3", "from -1 NEWLEADER 2", "saved 2 2");
        ready.assertEffect("from -1 HEARTBEAT", "close -1: a leader does not send Heartbeat");
        assertEquals(List.of("to -1: HEARTBEAT"), ready.then("from -1 UPTODATE").effectsOf("from -1 HEARTBEAT"));
    }

    @Test
    void buffersALimitedNumberOfMessagesDuringATruncation() {
        int limit = 1 << 20;
        assertEquals(List.of(), pingsDuringATruncation(limit));
        assertEquals(
                "close -1: too many messages arrived while the log was being truncated",
                pingsDuringATruncation(limit + 1).get(0));
    }

    private static List<String> pingsDuringATruncation(int count) {
        QuorumMessage ping = new QuorumMessage.Ping(0);
        return acceptedFollower("").then("from -1 TRUNC 1/2").effectsOf(node -> {
            for (int i = 0; i < count; i++) {
                node.received(-1, ping);
            }
        });
    }

    @Test
    void appliesNothingWhenAnEpochBecomesDurableDuringATruncation() {
        NodeHistory truncating = dialingFollower("accepted 2 current 0")
                .then("leader -1", "from -1 LEADERINFO 2", "from -1 TRUNC 1/2")
                .then("from -1 PROPOSAL 2/1", "from -1 COMMIT 2/1");
        truncating.assertIgnores("saved 2 1");
        truncating.then("saved 2 1", "truncated 1/2").assertEffect("reloaded", "commit 2/1");
    }

    @Test
    void aFullBacklogLimitsTheReadingOfALearnerOnly() {
        NodeHistory follower = servingFollower("memory 10").then("from -1 PROPOSAL 2/1");
        follower.assertEffect("keeps", "keeps nothing");
        NodeHistory full = follower.then("from -1 PROPOSAL 2/2");
        full.assertEffect("keeps", "keeps what it receives");
        full.then("appended 2/1").assertEffect("keeps", "keeps nothing");

        servingLeader("memory 10").then("propose 2/1 5000").assertEffect("keeps", "keeps nothing");
    }

    @Test
    void acknowledgesNoProposalThatTheSnapshotContains() {
        List<String> effects = acceptedFollower("")
                .then("from -1 SNAP 1/9", "installed 1/9", "from -1 PROPOSAL 1/8", "from -1 PROPOSAL 1/9")
                .then("from -1 NEWLEADER 2", "from -1 PROPOSAL 2/1", "appended 2/1", "saved 2 2")
                .effectsOf("from -1 UPTODATE");
        assertEquals(
                List.of(
                        "to -1: ACK 2/0",
                        "commit 1/9",
                        "role FOLLOWING epoch 2 leader 3",
                        "vote to 3: FOLLOWING 3 1/3 round 1 epoch 2",
                        "to -1: ACK 2/1"),
                effects);
    }

    @Test
    void reportsItsAttributesItselfOnceItServesALeaderWithoutMemberReports() {
        Cluster cluster = new Cluster(1, Cluster.threeVoters(), ZabSettings.of(0, 2000, 10, 5));
        cluster.heartbeatTimeouts.put(1L, 700);
        cluster.servers.values().forEach(Cluster.Server::start);
        Cluster.Server follower = cluster.servers.get(1L);
        while (follower.node.state() != PeerState.FOLLOWING) {
            assertTrue(cluster.step());
        }
        follower.node.publishAttributes(MemberInfo.validate(Map.of("heap", "1")));
        assertEquals(List.of(), follower.reports);

        cluster.run(3000);
        assertEquals(Map.of("heap", "1"), follower.reports.get(0).attributes());
        follower.node.publishAttributes(MemberInfo.validate(Map.of("heap", "2")));
        assertEquals(Map.of("heap", "2"), follower.reports.get(0).attributes());
    }
}
