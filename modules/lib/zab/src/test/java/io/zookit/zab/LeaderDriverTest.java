package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.ZabSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The counts, deadlines and requests that a leader passes to its driver, and that a transcript does not show. */
class LeaderDriverTest {
    private static final int SYNC_LIMIT_MILLIS = 10_000;
    private static final long OBSERVER_LINK = 1000;
    private static final QuorumMessage HAS_HISTORY = new QuorumMessage.Ack(Zxid.of(1, 0));

    @Test
    void anObserverCountsAsSynchronizedOnceItHasAcknowledgedTheHistory() {
        ZabNode leader = withSynchronizingObserver().leader().node;
        assertEquals(new LearnerCounts(3, 2, 0, 0, 0), leader.learnerCounts());
        assertEquals(Map.of(), leader.syncedObservers());

        leader.received(OBSERVER_LINK, HAS_HISTORY);
        assertEquals(new LearnerCounts(3, 2, 0, 1, 0), leader.learnerCounts());
        assertEquals(Map.of(OBSERVER_LINK, 4L), leader.syncedObservers());
    }

    @Test
    void aChannelRequestOfATypeThatWasNotAnnouncedClosesTheLink() {
        Cluster cluster = withSynchronizingObserver();
        Cluster.Server leader = cluster.leader();
        leader.node.received(OBSERVER_LINK, HAS_HISTORY);
        leader.delivered.clear();

        QuorumMessage announced = new QuorumMessage.ChannelRequest(Cluster.ECHO, new byte[0]);
        leader.node.received(OBSERVER_LINK, announced);
        leader.node.received(OBSERVER_LINK, new QuorumMessage.ChannelRequest(Cluster.ECHO + 2, new byte[0]));
        assertEquals(List.of(announced), leader.delivered);
        assertTrue(cluster.trace.toString().endsWith("closes 1000: a learner does not send ChannelRequest\n"));
    }

    @Test
    void aLeaderWhoseFollowersHaveLeftDuringItsPauseNeedsATickAtOnce() {
        Cluster cluster = withSynchronizingObserver();
        Cluster.Server leader = cluster.leader();
        long resumed = cluster.now + 800;
        leader.node.tick(resumed);
        assertTrue(leader.node.nextDeadlineMillis() > resumed);

        leader.links.keySet().forEach(leader.node::linkDown);
        assertEquals(resumed, leader.node.nextDeadlineMillis());
        // The acknowledgement publishes the member states, which were another reason for a tick.
        leader.node.received(OBSERVER_LINK, HAS_HISTORY);
        assertEquals(resumed, leader.node.nextDeadlineMillis());

        leader.elections.clear();
        leader.node.tick(resumed);
        assertEquals(List.of("the followers have left during a pause of this leader"), leader.elections);
    }

    @Test
    void heartbeatsAreUsedOnlyIfTheirTimeoutIsShorterThanTheSyncLimit() {
        assertTrue(usesHeartbeats(SYNC_LIMIT_MILLIS - 1));
        assertFalse(usesHeartbeats(SYNC_LIMIT_MILLIS));
    }

    private static boolean usesHeartbeats(int timeoutMillis) {
        return started(timeoutMillis).leader().received.stream().anyMatch(QuorumMessage.Heartbeat.class::isInstance);
    }

    private static Cluster withSynchronizingObserver() {
        Cluster cluster = started(700);
        ZabNode leader = cluster.leader().node;
        LearnerInfo info = new LearnerInfo(4, LearnerInfo.PROTOCOL_VERSION | LearnerInfo.SESSION_FENCING, 0);
        leader.learnerLinkUp(OBSERVER_LINK);
        leader.received(OBSERVER_LINK, new QuorumMessage.ObserverInfo(0, info));
        leader.received(OBSERVER_LINK, new QuorumMessage.AckEpoch(0, 0));
        return cluster;
    }

    private static Cluster started(int heartbeatTimeoutMillis) {
        ZabSettings settings =
                ZabSettings.of(0, SYNC_LIMIT_MILLIS / 5, 10, 5).withHeartbeatTimeout(heartbeatTimeoutMillis);
        Cluster cluster = new Cluster(1, Cluster.threeVoters(), settings);
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(3000);
        return cluster;
    }

    @Test
    void aLeaderHasAsLongToStartALogFileAsItsFollowerWouldNeed() {
        NodeHistory slow = NodeHistory.servingLeader("")
                .then("up 2", "propose 2/1", "time 300", "from 5 ACK 2/1", "time 600", "from 5 PONG 2/1", "time 590");
        slow.assertEffect("appended 2/1", "commit 2/1");
        slow.assertEffect("time 20", "role LOOKING");
    }
}
