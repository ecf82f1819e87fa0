package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs complete ensembles in one thread. */
@Tag("slow")
class ClusterTest {
    private static final ZabSettings SETTINGS =
            ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5).withHistory(8, 1 << 20, 20);

    private static final Membership THREE_VOTERS_AND_OBSERVER =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2:observer");
    private static final Membership FIVE_VOTERS_AND_OBSERVER = Membership.parse("""
            server.1=a:1:2
            server.2=b:1:2
            server.3=c:1:2
            server.4=d:1:2
            server.5=e:1:2
            server.6=f:1:2:observer""");

    @Test
    void threeServersElectTheGreatestIdAndServe() {
        Cluster cluster = started(1, Cluster.threeVoters());

        assertEquals(3, cluster.served(), cluster.trace.toString());
        assertEquals(1, cluster.leader().servedEpoch);
    }

    @Test
    void proposalsAreAppliedOnAllServers() {
        Cluster cluster = started(2, Cluster.threeVoters());
        for (int i = 0; i < 30; i++) {
            cluster.leader().propose("t" + i);
        }
        cluster.run(1000);

        for (Cluster.Server server : cluster.servers.values()) {
            assertEquals(Zxid.of(1, 30), server.applied, () -> server.id + "\n" + cluster.trace);
        }
    }

    @Test
    void proposingALaterEpochMovesTheEnsembleAboveItAndKeepsTheHistory() {
        for (long seed = 0; seed < 30; seed++) {
            Cluster cluster = started(seed, seed % 2 == 0 ? Cluster.threeVoters() : FIVE_VOTERS_AND_OBSERVER);
            cluster.leader().propose("before");
            cluster.run(1000);

            assertFalse(cluster.leader().node.propose(Zxid.of(1000, 1), new byte[1]));
            cluster.run(60_000);

            long epoch = cluster.leader().servedEpoch;
            assertTrue(epoch > 1000, "seed " + seed + ", epoch " + epoch);
            for (Cluster.Server server : cluster.servers.values()) {
                assertEquals(Zxid.of(1, 1), server.applied, "seed " + seed);
            }
            cluster.leader().propose("after");
            cluster.run(1000);
            for (Cluster.Server server : cluster.servers.values()) {
                assertEquals(Zxid.of(epoch, 1), server.applied, "seed " + seed);
            }
        }
    }

    @Test
    void observerReceivesAllCommitsButDoesNotCountTowardQuorum() {
        Cluster cluster = started(3, THREE_VOTERS_AND_OBSERVER);
        assertEquals(PeerState.OBSERVING, cluster.servers.get(4L).served);
        cluster.leader().propose("one");
        cluster.run(1000);
        assertEquals(Zxid.of(1, 1), cluster.servers.get(4L).applied);

        long leader = cluster.leader().id;
        for (long id : List.of(1L, 2L, 3L)) {
            if (id != leader) {
                cluster.servers.get(id).crash();
            }
        }
        cluster.servers.get(leader).propose("two");
        cluster.run(200);
        assertEquals(Zxid.of(1, 1), cluster.servers.get(4L).applied);
    }

    @Test
    void aLeaderCountsItsLearnersAndTheOthersHaveNone() {
        Cluster cluster = started(9, THREE_VOTERS_AND_OBSERVER);
        Cluster.Server leader = cluster.leader();
        assertEquals(new LearnerCounts(3, 2, 0, 1, 0), leader.node.learnerCounts());
        for (Cluster.Server server : cluster.servers.values()) {
            if (server != leader) {
                assertEquals(LearnerCounts.NONE, server.node.learnerCounts());
            }
        }
        leader.node.respond(ZabEffects.LOCAL, new QuorumMessage.Sync());
        assertEquals(1, leader.node.learnerCounts().pendingSyncs());
        cluster.run(100);
        assertEquals(0, leader.node.learnerCounts().pendingSyncs());

        cluster.servers.get(4L).crash();
        cluster.run(1000);
        assertEquals(new LearnerCounts(2, 2, 0, 0, 0), leader.node.learnerCounts());
    }

    @Test
    void anObserverMasterRelaysOnlyAnnouncedChannelTypes() {
        Membership members = Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2:observer");
        Cluster cluster =
                new Cluster(1, members, SETTINGS.withHeartbeatTimeout(0).withObserverMasters(true));
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(20_000);
        Cluster.Server observer = cluster.servers.get(3L);
        Cluster.Server master = cluster.servers.get(observer.node.upstream());
        assertEquals(PeerState.FOLLOWING, master.served);
        for (Cluster.Server server : List.of(observer, master)) {
            server.delivered.clear();
            // The leader has not announced the first type, so only the second request gets a response.
            server.node.request(new QuorumMessage.ChannelRequest(Cluster.ECHO + 2, new byte[0]));
            server.node.request(new QuorumMessage.ChannelRequest(Cluster.ECHO, new byte[] {(byte) server.id}));
        }
        cluster.run(1000);
        for (Cluster.Server server : List.of(observer, master)) {
            assertEquals(1, server.delivered.size());
            assertEquals(server.id, ((QuorumMessage.ChannelResponse) server.delivered.get(0)).body()[0]);
        }
    }

    @Test
    void aSingleServerElectsItself() {
        Cluster cluster = started(4, Membership.parse("server.7=a:1:2"));
        cluster.leader().propose("one");
        cluster.leader().node.respond(ZabEffects.LOCAL, new QuorumMessage.Sync());
        cluster.run(100);
        assertEquals(Zxid.of(1, 1), cluster.servers.get(7L).applied);
        assertEquals(1, cluster.servers.get(7L).synced);
    }

    @Test
    void anExhaustedEpochIsFollowedByTheNext() {
        ZabSettings tenZxidsPerEpoch = SETTINGS.withBounds(1 << 20, 10);
        Cluster cluster = new Cluster(5, Cluster.threeVoters(), tenZxidsPerEpoch);
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(3000);
        for (int i = 0; i < 100; i++) {
            Cluster.Server leader = cluster.leader();
            if (leader != null) {
                leader.propose("t" + i);
            }
            cluster.run(50);
        }
        cluster.run(3000);
        assertNotNull(cluster.leader(), cluster.trace.toString());
        assertTrue(cluster.leader().servedEpoch > 3, cluster.trace.toString());
    }

    /** Crashes, partitions and load at random; then everything is healed, and all servers agree. */
    @Test
    void noCommitIsLostUnderRandomFaults() {
        for (long seed = 1; seed <= 120; seed++) {
            Cluster cluster =
                    new Cluster(seed, seed % 3 == 0 ? FIVE_VOTERS_AND_OBSERVER : Cluster.threeVoters(), SETTINGS);
            try {
                injectFaultsThenHealAndVerify(cluster);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + cluster.trace, e);
            }
        }
    }

    private static void injectFaultsThenHealAndVerify(Cluster cluster) {
        cluster.servers.values().forEach(Cluster.Server::start);
        for (int round = 0; round < 60; round++) {
            runRandomAction(cluster, round);
        }
        cluster.isolated.clear();
        for (Cluster.Server server : cluster.servers.values()) {
            if (!server.up) {
                server.start();
            }
        }
        cluster.run(20_000);
        assertEquals(cluster.servers.size(), cluster.served(), "served");
        cluster.leader().propose("last");
        cluster.run(2000);
        for (Cluster.Server server : cluster.servers.values()) {
            assertEquals(cluster.history.lastKey(), server.applied, () -> "server " + server.id);
        }
    }

    private static void runRandomAction(Cluster cluster, int round) {
        int percent = cluster.random.nextInt(100);
        long id = 1 + cluster.random.nextInt(cluster.servers.size());
        Cluster.Server server = cluster.servers.get(id);
        if (percent < 12) {
            if (server.up) {
                server.crash();
            }
        } else if (percent < 35) {
            if (!server.up) {
                server.start();
            }
        } else if (percent < 42) {
            if (server.up && cluster.isolated.isEmpty()) {
                cluster.isolate(id);
            }
        } else if (percent < 55) {
            cluster.isolated.clear();
        } else {
            for (int i = cluster.random.nextInt(20); i > 0; i--) {
                for (Cluster.Server proposer : cluster.servers.values()) {
                    if (proposer.up) {
                        proposer.propose("r" + round + "." + i + " of " + proposer.id);
                    }
                }
            }
        }
        for (int i = cluster.random.nextInt(30); i > 0; i--) {
            cluster.step();
        }
        if (cluster.random.nextBoolean()) {
            cluster.run(cluster.random.nextInt(1500));
        }
    }

    private static Cluster started(long seed, Membership membership) {
        Cluster cluster = new Cluster(seed, membership, SETTINGS);
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(3000);
        return cluster;
    }
}
