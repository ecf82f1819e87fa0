package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.TransferOutcome;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests heartbeats, member reports and leader transfer on whole ensembles, in simulated time and with the sample configuration's timeouts. */
class SupervisionTest {
    /** The sync limit is 10 s (five ticks of 2 s), and the heartbeat timeout is 700 ms. */
    private static final ZabSettings SETTINGS = ZabSettings.of(0, 2000, 10, 5).withHeartbeatTimeout(700);

    private static final Membership WITH_OBSERVER =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2:observer");
    private static final Membership FIVE =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2\nserver.5=e:1:2");

    @Test
    void aFrozenLeaderIsReplacedWithinTheTimeoutAndItsObserverFollows() {
        Cluster cluster = startCluster(WITH_OBSERVER, Map.of());
        Cluster.Server frozen = cluster.leader();
        frozen.paused = true;
        cluster.run(590);
        assertEquals(List.of(), elections(cluster));

        cluster.run(210);
        assertNotNull(cluster.leader(), cluster.trace.toString());
        cluster.run(300);
        assertEquals(cluster.leader().id, cluster.servers.get(4L).node.leader());

        frozen.paused = false;
        cluster.run(2000);
        assertEquals(PeerState.FOLLOWING, frozen.served);
        assertEquals(2, frozen.servedEpoch);
    }

    @Test
    void aPartitionedLeaderStepsDownWithinTwiceTheTimeout() {
        Cluster cluster = startCluster(FIVE, Map.of());
        Cluster.Server leader = cluster.leader();
        long companion = followers(cluster).get(0).id;
        for (long minorityId : List.of(leader.id, companion)) {
            for (Cluster.Server majorityMember : followers(cluster).subList(1, 4)) {
                cluster.silenced.add(List.of(minorityId, majorityMember.id));
                cluster.silenced.add(List.of(majorityMember.id, minorityId));
            }
        }
        cluster.run(1400);
        assertEquals(PeerState.LOOKING, leader.served);
        assertEquals(PeerState.LOOKING, cluster.servers.get(companion).served);
        assertEquals(3, cluster.served());
    }

    @Test
    void aLeaderThatCanSendButNotReceiveIsNotElectedAgain() {
        Cluster cluster = startThreeVoters();
        Cluster.Server leader = cluster.leader();
        followers(cluster).forEach(follower -> cluster.silenced.add(List.of(follower.id, leader.id)));
        cluster.run(2500);
        assertEquals(PeerState.LOOKING, leader.served);
        assertEquals(2, cluster.served(), cluster.trace.toString());

        cluster.silenced.clear();
        cluster.run(5000);
        assertEquals(PeerState.FOLLOWING, leader.served);
    }

    @Test
    void aFollowerThatAloneMissesTheLeaderStaysUntilTheSyncLimit() {
        Cluster cluster = startThreeVoters();
        Cluster.Server leader = cluster.leader();
        Cluster.Server follower = followers(cluster).get(0);
        cluster.silenced.add(List.of(leader.id, follower.id));
        cluster.run(9000);
        assertEquals(List.of(), elections(cluster));

        cluster.run(30_000);
        assertFalse(follower.elections.isEmpty());
        assertEquals(List.of(), leader.elections);
    }

    @Test
    void followersThatMissTheLeaderInTurnStartNoElection() {
        Cluster cluster = startThreeVoters();
        for (int round = 0; round < 10; round++) {
            cluster.silenced.clear();
            cluster.silenced.add(List.of(cluster.leader().id, followers(cluster).get(round % 2).id));
            cluster.run(1500);
        }
        assertEquals(List.of(), elections(cluster));
    }

    @Test
    void aPauseOfAllServersStartsNoElection() {
        Cluster cluster = startThreeVoters();
        cluster.servers.values().forEach(server -> server.paused = true);
        cluster.run(5000);
        followers(cluster).forEach(server -> server.paused = false);
        cluster.run(300);
        cluster.servers.values().forEach(server -> server.paused = false);
        cluster.run(3000);
        assertEquals(List.of(), elections(cluster));
    }

    @Test
    void shortPausesOfTheLeaderStartNoElection() {
        Cluster cluster = startThreeVoters();
        Cluster.Server leader = cluster.leader();
        for (int round = 0; round < 20; round++) {
            leader.paused = true;
            cluster.run(550);
            leader.paused = false;
            cluster.run(10 + 10 * round);
        }
        assertEquals(List.of(), elections(cluster));
    }

    @Test
    void congestedQuorumLinksStartNoElectionWhileTheElectionLinksWork() {
        Cluster cluster = startThreeVoters();
        cluster.congested.addAll(cluster.servers.keySet());
        cluster.run(8000);
        assertEquals(List.of(), elections(cluster));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, ZabSettings.NO_SUPERVISION})
    void onlyTheSyncLimitAppliesWhileOneVoterLacksHeartbeats(int timeoutMillis) {
        Cluster cluster = startCluster(FIVE, Map.of());
        Cluster.Server downgraded = followers(cluster).get(0);
        downgraded.crash();
        cluster.heartbeatTimeouts.put(downgraded.id, timeoutMillis);
        downgraded.start();
        cluster.run(3000);

        cluster.leader().paused = true;
        cluster.run(8500);
        assertNull(cluster.leader());
        cluster.run(2500);
        assertNotNull(cluster.leader());
    }

    @Test
    void theLongestTimeoutOfTheVotersApplies() {
        Cluster cluster = startCluster(Cluster.threeVoters(), Map.of(1L, 2800));
        cluster.leader().paused = true;
        cluster.run(2300);
        assertNull(cluster.leader());
        cluster.run(700);
        assertNotNull(cluster.leader());
    }

    @Test
    void everyMemberReceivesTheAttributesOfAllAndKeepsThoseOfALostLeader() {
        Cluster cluster = startCluster(WITH_OBSERVER, Map.of());
        cluster.servers
                .values()
                .forEach(server -> server.node.publishAttributes(MemberInfo.validate(Map.of("heap", "h" + server.id))));
        cluster.run(100);
        Cluster.Server lost = cluster.leader();
        lost.crash();
        cluster.run(3000);

        for (Cluster.Server server : cluster.servers.values()) {
            if (server != lost) {
                assertEquals(
                        List.of("h1", "h2", "h3", "h4"),
                        server.reports.stream()
                                .map(state -> state.attributes().get("heap"))
                                .toList());
                assertEquals(
                        List.of(lost.id),
                        server.reports.stream()
                                .filter(state -> !state.connected())
                                .map(MemberInfo::serverId)
                                .toList());
            }
        }
    }

    @Test
    void aMemberThatReturnsWithoutTheExtensionLosesItsAttributes() {
        Cluster cluster = startThreeVoters();
        Cluster.Server follower = followers(cluster).get(0);
        follower.node.publishAttributes(MemberInfo.validate(Map.of("heap", "1")));
        cluster.run(100);
        follower.crash();
        cluster.heartbeatTimeouts.put(follower.id, ZabSettings.NO_SUPERVISION);
        follower.start();
        cluster.run(3000);
        assertEquals(
                MemberInfo.unknown(follower.id).withConnected(true),
                cluster.leader().reports.get((int) follower.id - 1));
    }

    @Test
    void aTransferElectsTheTargetAndKeepsEveryProposal() {
        Cluster cluster = startCluster(FIVE, Map.of());
        for (int round = 0; round < 40; round++) {
            Cluster.Server leader = cluster.leader();
            long target = followers(cluster).get(cluster.random.nextInt(4)).id;
            leader.propose("before " + round);
            List<TransferOutcome> outcomes = transfer(leader, target);
            leader.propose("during " + round);
            long last = leader.proposed;
            cluster.run(100);

            assertEquals(List.of(TransferOutcome.STEPPED_DOWN), outcomes);
            assertEquals(target, cluster.leader().id);
            assertEquals(Zxid.epoch(last) + 1, cluster.leader().servedEpoch);
            cluster.servers.values().forEach(server -> assertEquals(last, server.applied));
        }
    }

    @Test
    void aTransferThatCannotSucceedChangesNothing() {
        Cluster cluster = startCluster(WITH_OBSERVER, Map.of());
        Cluster.Server leader = cluster.leader();
        Cluster.Server slow = followers(cluster).get(0);
        assertEquals(List.of(TransferOutcome.ALREADY_LEADER), transfer(leader, leader.id));
        assertEquals(List.of(TransferOutcome.TARGET_UNAVAILABLE), transfer(leader, 4));
        assertEquals(List.of(TransferOutcome.TARGET_UNAVAILABLE), transfer(leader, 9));
        assertEquals(List.of(TransferOutcome.NOT_LEADER), transfer(slow, leader.id));

        slow.paused = true;
        leader.propose("unacknowledged");
        List<TransferOutcome> first = transfer(leader, slow.id);
        assertEquals(List.of(TransferOutcome.BUSY), transfer(leader, slow.id));
        leader.propose("still accepted");
        cluster.run(2100);
        assertEquals(List.of(TransferOutcome.TIMED_OUT), first);
        assertEquals(Zxid.of(1, 2), leader.applied);
        assertEquals(List.of(), elections(cluster));
    }

    @Test
    void anIdleLeaderDoesNotStepDownForAFrozenTarget() {
        Cluster cluster = startThreeVoters();
        Cluster.Server target = followers(cluster).get(0);
        target.paused = true;
        List<TransferOutcome> outcomes = transfer(cluster.leader(), target.id);
        cluster.run(2100);
        assertEquals(List.of(TransferOutcome.TIMED_OUT), outcomes);
        assertEquals(List.of(), elections(cluster));
    }

    @Test
    void onlyTheSyncLimitAppliesWhileAnObserverWithoutLeasesIsConnected() {
        Cluster cluster = startCluster(WITH_OBSERVER, Map.of());
        cluster.servers.get(4L).crash();
        cluster.run(100);
        Cluster.Server leader = cluster.leader();
        long link = 1000;
        leader.node.learnerLinkUp(link);
        leader.node.received(
                link, new QuorumMessage.ObserverInfo(0, new LearnerInfo(4, LearnerInfo.PROTOCOL_VERSION, 0)));
        leader.node.received(link, new QuorumMessage.AckEpoch(0, 0));
        leader.node.received(link, new QuorumMessage.Ack(Zxid.of(1, 0)));
        assertEquals(1, leader.node.learnerCounts().syncedObservers());
        cluster.run(100);

        leader.paused = true;
        cluster.run(8500);
        assertNull(cluster.leader());
    }

    @Test
    void aTransferIsRefusedWhileAVoterLacksTheExtension() {
        Cluster cluster = startCluster(FIVE, Map.of(1L, ZabSettings.NO_SUPERVISION));
        assertNotEquals(1, cluster.leader().id);
        assertEquals(
                List.of(TransferOutcome.UNSUPPORTED),
                transfer(cluster.leader(), followers(cluster).get(1).id));
    }

    @Test
    void theEnsembleRecoversIfTheTargetDiesDuringTheTransfer() {
        Cluster cluster = startThreeVoters();
        Cluster.Server target = followers(cluster).get(0);
        Cluster.Server leader = cluster.leader();
        leader.propose("committed, so that votes carry an origin");
        cluster.run(100);
        List<TransferOutcome> outcomes = transfer(leader, target.id);
        while (outcomes.isEmpty()) {
            assertTrue(cluster.step());
        }
        assertEquals(List.of(TransferOutcome.STEPPED_DOWN), outcomes);
        target.crash();
        cluster.run(3000);
        assertEquals(2, cluster.served());
        assertTrue(cluster.leader().servedEpoch > 1);
    }

    @Test
    void aLeaderThatCannotHaveASuccessorWaitsForTheSyncLimit() {
        Cluster cluster = startThreeVoters();
        Cluster.Server leader = cluster.leader();
        List<Cluster.Server> followers = followers(cluster);
        followers.get(0).crash();
        cluster.run(1000);
        followers.get(1).paused = true;
        cluster.run(9000);
        assertEquals(List.of(), leader.elections);
        cluster.run(4000);
        assertTrue(leader.node.isOutageShared());
    }

    @Test
    void aMemberThatReturnsReplacesAFrozenFollower() {
        Cluster cluster = startThreeVoters();
        List<Cluster.Server> followers = followers(cluster);
        followers.get(0).crash();
        cluster.run(1000);
        followers.get(1).paused = true;
        cluster.run(2000);
        followers.get(0).start();
        cluster.run(1500);
        assertEquals(Phase.BROADCAST, followers.get(0).node.phase());
    }

    @Test
    void theLastRunningFollowerKnowsThatNoMemberServes() {
        Cluster cluster = startThreeVoters();
        List<Cluster.Server> followers = followers(cluster);
        followers.get(0).crash();
        cluster.run(1000);
        cluster.leader().crash();
        cluster.run(1000);
        assertTrue(followers.get(1).node.isOutageShared());
    }

    @Test
    void aLeaderThatCannotSendExpectsTheOthersToServe() {
        Cluster cluster = startThreeVoters();
        Cluster.Server leader = cluster.leader();
        followers(cluster).forEach(follower -> cluster.silenced.add(List.of(leader.id, follower.id)));
        cluster.run(2500);
        assertEquals(PeerState.LOOKING, leader.served);
        assertFalse(leader.node.isOutageShared());
    }

    @ParameterizedTest
    @ValueSource(ints = {720, 750, 800, 1500})
    void aThrottledLeaderIsReplacedOnce(int pauseMillis) {
        Cluster cluster = startThreeVoters();
        Cluster.Server throttled = cluster.leader();
        for (int round = 0; round < 5; round++) {
            throttled.paused = true;
            cluster.run(pauseMillis);
            throttled.paused = false;
            cluster.run(200);
            assertTrue(throttled.served != PeerState.LOOKING || throttled.node.isOutageShared());
        }
        assertEquals(PeerState.FOLLOWING, throttled.served);
        assertEquals(2, throttled.servedEpoch);
    }

    @Test
    void aLeaderThatResumesAtAnyStepOfTheFailoverGetsNoFollowerBack() {
        for (int pauseMillis = 580; pauseMillis < 760; pauseMillis += 10) {
            for (int steps = 0; steps < 12; steps++) {
                Cluster cluster = startThreeVoters();
                Cluster.Server leader = cluster.leader();
                leader.paused = true;
                cluster.run(pauseMillis);
                cluster.advance(10);
                for (int i = 0; i < steps; i++) {
                    cluster.step();
                }
                leader.paused = false;
                cluster.run(3000);
                assertEquals(3, cluster.served());
                assertEquals(elections(cluster).isEmpty(), cluster.leader().servedEpoch == 1, cluster.trace::toString);
            }
        }
    }

    private static List<TransferOutcome> transfer(Cluster.Server server, long target) {
        List<TransferOutcome> outcomes = new ArrayList<>();
        server.node.transferLeadership(target, outcomes::add);
        return outcomes;
    }

    private static List<Cluster.Server> followers(Cluster cluster) {
        return cluster.servers.values().stream()
                .filter(server -> server.served == PeerState.FOLLOWING)
                .toList();
    }

    private static List<String> elections(Cluster cluster) {
        return cluster.servers.values().stream()
                .flatMap(server -> server.elections.stream())
                .toList();
    }

    private static Cluster startThreeVoters() {
        return startCluster(Cluster.threeVoters(), Map.of());
    }

    /** Returns a serving cluster, and forgets its first election. The map overrides heartbeat timeouts by server id. */
    private static Cluster startCluster(Membership membership, Map<Long, Integer> timeouts) {
        Cluster cluster = new Cluster(1, membership, SETTINGS);
        cluster.heartbeatTimeouts.putAll(timeouts);
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(3000);
        cluster.servers.values().forEach(server -> server.elections.clear());
        return cluster;
    }
}
