package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.WaitReason;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three voters protect data, and further servers try to join them. */
class AdmissionTest {
    private static final int INIT_LIMIT_MILLIS = 10 * Cluster.TICK_MILLIS;

    private Cluster cluster;
    private Cluster.Server leader;

    private static Membership voters(int count) {
        return Membership.parse(LongStream.rangeClosed(1, count)
                .mapToObj(id -> "server." + id + "=" + Cluster.hostOf(id) + ":1:2")
                .collect(Collectors.joining("\n")));
    }

    private void startThreeOf(int size) {
        cluster = new Cluster(size, voters(size), ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5));
        cluster.protectsData();
        for (long id = 1; id <= 3; id++) {
            server(id).lines = voters(3);
            server(id).knowsSecret();
            server(id).start();
        }
        assertTrue(commits());
        leader = cluster.leader();
    }

    private Cluster.Server server(long id) {
        return cluster.servers.get(id);
    }

    private Cluster.Server startEmpty(long id) {
        server(id).initialized = false;
        server(id).start();
        cluster.run(1_000);
        return server(id);
    }

    private Cluster.Server follower() {
        return server(leader.id % 3 + 1);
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

    private static boolean hasOnlyChallenges(Cluster.Server server) {
        return server.received.stream().allMatch(QuorumMessage.Challenge.class::isInstance);
    }

    @Test
    void anUnlistedServerFollowsWithoutDataBeyondInitLimit() {
        startThreeOf(4);
        Cluster.Server joiner = startEmpty(4);
        int elections = joiner.elections.size();
        var _ = joiner.node.pollWait("");

        cluster.run(5 * INIT_LIMIT_MILLIS);

        assertTrue(commits());
        assertTrue(hasOnlyChallenges(joiner));
        assertEquals(PeerState.FOLLOWING, joiner.node.state());
        assertEquals(elections, joiner.elections.size());
        assertFalse(joiner.node.votingState().votes());
        assertEquals(AdmissionState.NONE, joiner.admission);
        assertEquals(Map.of(4L, AdmissionRefusal.UNLISTED.code()), leader.node.outsiders());
        assertEquals(
                WaitReason.NOT_ADMITTED, joiner.node.pollWait("").orElseThrow().reason());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void theFirstEditedMemberRejoinsAndAdmitsTheNewVoters(int size) {
        startThreeOf(size);
        LongStream.rangeClosed(4, size).forEach(this::startEmpty);
        cluster.run(2 * INIT_LIMIT_MILLIS);

        follower().crash();
        follower().lines = cluster.membership;
        follower().start();

        assertTrue(commits());
        assertEquals(size, cluster.served());
        assertSame(leader, cluster.leader());
        assertEquals(1, cluster.leaders.size());
    }

    @Test
    void aNamedServerJoinsAndIsReportedAsNoMember() {
        startThreeOf(4);
        Cluster.Server joiner = startEmpty(4);

        leader.node.serversNamed("version=0, server.4=" + Cluster.hostOf(4) + ":1:2;2181");
        cluster.run(100);

        assertEquals(PeerState.FOLLOWING, joiner.served);
        assertTrue(joiner.admission.demandsProof());
        assertEquals(Map.of(4L, ""), leader.node.outsiders());
    }

    @Test
    void aNameExpires() {
        startThreeOf(4);
        leader.node.serversNamed("server.4=" + Cluster.hostOf(4) + ":1:2");
        cluster.run(300L * Cluster.TICK_MILLIS);

        assertTrue(hasOnlyChallenges(startEmpty(4)));
    }

    @Test
    void aMemberWithTheSecretNeedsNoReachableAddress() {
        startThreeOf(3);
        follower().crash();
        follower().host = "behind a firewall";
        follower().start();

        assertTrue(commits());
        assertEquals(3, cluster.served());
    }

    @Test
    void aMemberWithAnotherSecretPassesOnlyAtItsListedAddress() {
        startThreeOf(3);
        follower().crash();
        follower().secret = "another";
        follower().host = "elsewhere";
        follower().start();
        assertTrue(commits());
        assertEquals(Map.of(follower().id, AdmissionRefusal.UNREACHABLE.code()), leader.node.outsiders());

        follower().host = Cluster.hostOf(follower().id);
        cluster.run(Cluster.TICK_MILLIS);

        assertEquals(3, cluster.served());
    }

    @Test
    void onlyTheKeyAdmitsAnEarlierRelease() {
        startThreeOf(3);
        follower().crash();
        follower().proves = false;
        follower().start();
        assertTrue(commits());
        assertEquals(Map.of(follower().id, AdmissionRefusal.UNSUPPORTED.code()), leader.node.outsiders());

        leader.node.admissionChanged(false, AdmissionState.NONE, List.of());
        cluster.run(Cluster.TICK_MILLIS);

        assertEquals(3, cluster.served());
        assertEquals(new AdmissionState(false, true), leader.admission);
    }

    /** Restarts all servers, and the majority with the lowest ids on an earlier release. The others then win the elections. */
    private void rollBackMajority(int size, boolean keepsData) {
        cluster = new Cluster(size, voters(size), ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5));
        cluster.protectsData();
        cluster.servers.values().forEach(Cluster.Server::knowsSecret);
        cluster.servers.values().forEach(Cluster.Server::start);
        assertTrue(commits());
        cluster.servers.values().forEach(Cluster.Server::crash);
        for (long id = 1; id <= size / 2 + 1; id++) {
            if (!keepsData) {
                cluster.servers.put(id, cluster.new Server(id));
            }
            server(id).proves = false;
        }
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(INIT_LIMIT_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void aMajorityOfAnEarlierReleaseGetsALeaderThatAdmitsIt(int size) {
        rollBackMajority(size, true);

        assertTrue(commits());
        assertEquals(size, cluster.served());
        assertFalse(cluster.leader().proves);
        assertEquals(new AdmissionState(false, true), server(size).admission);

        cluster.leader().crash();

        assertTrue(commits());
        assertEquals(size - 1, cluster.served());
    }

    @Test
    void anEmptyMajorityOfAnEarlierReleaseWaitsForTheKey() {
        rollBackMajority(3, false);
        assertEquals(0, cluster.served());

        server(3).node.admissionChanged(false, AdmissionState.NONE, List.of());

        assertTrue(commits());
        assertSame(server(3), cluster.leader());
    }

    @Test
    void claimsOfAnEarlierReleaseDoNotDeposeALeaderWithAQuorum() {
        startThreeOf(3);
        int elections = leader.elections.size();

        for (long id = 1; id <= 3; id++) {
            long link = Integer.MAX_VALUE - id;
            leader.node.learnerLinkUp(link);
            leader.node.received(
                    link, new QuorumMessage.FollowerInfo(100, new LearnerInfo(id, LearnerInfo.PROTOCOL_VERSION, 0)));
        }
        cluster.run(2 * Cluster.TICK_MILLIS);

        assertEquals(Set.of(1L, 2L, 3L), leader.node.outsiders().keySet());
        assertTrue(commits());
        assertEquals(elections, leader.elections.size());
    }

    @Test
    void aLeaderThatHasMissedTheStartLearnsOfItFromAMember() {
        startThreeOf(4);
        LongStream.rangeClosed(1, 3).forEach(id -> server(id).crash());
        server(3).admission = AdmissionState.NONE;
        server(3).secret = "";
        LongStream.of(3, 1).forEach(id -> server(id).start());
        assertTrue(commits());

        assertSame(server(3), cluster.leader());
        assertTrue(server(3).node.verifiesMembers());
        assertTrue(hasOnlyChallenges(startEmpty(4)));
    }
}
