package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.PeerState;
import io.zookit.zab.driver.ObserverLimits;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;

class ObserverLimitsTest {
    private static final int LOG_TRANSACTIONS_MAX = 20;
    private static final ZabSettings SETTINGS =
            ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5).withHistory(8, 1 << 20, LOG_TRANSACTIONS_MAX);
    private static final Membership MEMBERS = Membership.parse("""
            server.1=a:1:2
            server.2=b:1:2
            server.3=c:1:2
            server.4=d:1:2:observer
            server.5=e:1:2:observer""");

    private static Cluster started(long seed, ZabSettings settings) {
        Cluster cluster = new Cluster(seed, MEMBERS, settings);
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(20_000);
        cluster.leader().propose("first");
        cluster.run(100);
        assertEquals(5, cluster.served(), cluster.trace::toString);
        return cluster;
    }

    /** Stops a follower and both observers, commits transactions, and leaves observer 4 in the middle of its synchronization. */
    private static Cluster withStalledObserver(ObserverLimits limits, int missedTransactions) {
        Cluster cluster = started(1, SETTINGS.withObserverLimits(limits));
        Cluster.Server leader = cluster.leader();
        Cluster.Server stalled = cluster.servers.get(4L);
        List.of(follower(cluster), stalled, cluster.servers.get(5L)).forEach(Cluster.Server::crash);
        for (int i = 0; i < missedTransactions; i++) {
            leader.propose("t" + i);
        }
        cluster.run(100);
        leader.synchronizations.clear();
        stalled.start();
        while (leader.synchronizations.isEmpty()) {
            assertTrue(cluster.step());
        }
        stalled.paused = true;
        follower(cluster).start();
        cluster.servers.get(5L).start();
        cluster.run(1000);
        return cluster;
    }

    private static Cluster.Server follower(Cluster cluster) {
        return cluster.servers.get(cluster.leader().id == 1 ? 2L : 1L);
    }

    private static void assertOnlyTheObserverWaits(Cluster cluster) {
        assertEquals(PeerState.FOLLOWING, follower(cluster).served);
        assertEquals(PeerState.LOOKING, cluster.servers.get(5L).served);
        cluster.servers.get(4L).paused = false;
        cluster.drain();
        assertEquals(5, cluster.served(), cluster.trace::toString);
        assertEquals(cluster.leader().applied, cluster.servers.get(5L).applied);
    }

    @Test
    void anObserverWaitsForASnapshotWhileAVoterDoesNot() {
        assertOnlyTheObserverWaits(withStalledObserver(new ObserverLimits(1, 100, 0, 0), 2 * LOG_TRANSACTIONS_MAX));
    }

    @Test
    void anObserverWaitsForTransactionsWhileAVoterDoesNot() {
        assertOnlyTheObserverWaits(withStalledObserver(new ObserverLimits(10, 1, 0, 0), 3));
    }

    @Test
    void eachLimitAppliesOnlyToItsKindOfSynchronization() {
        Cluster snapshots = withStalledObserver(new ObserverLimits(10, 1, 0, 0), 2 * LOG_TRANSACTIONS_MAX);
        assertEquals(PeerState.OBSERVING, snapshots.servers.get(5L).served);
        Cluster transactions = withStalledObserver(new ObserverLimits(1, 100, 0, 0), 3);
        assertEquals(PeerState.OBSERVING, transactions.servers.get(5L).served);
    }

    @Test
    void aLearnerThatDisconnectsReleasesItsPlace() {
        Cluster cluster = withStalledObserver(new ObserverLimits(1, 1, 0, 0), 3);
        cluster.servers.get(4L).crash();
        cluster.run(Cluster.TICK_MILLIS);
        assertEquals(PeerState.OBSERVING, cluster.servers.get(5L).served);
    }

    @Test
    void observerMastersApplyTheLimitsToo() {
        Membership oneFollower =
                Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.4=d:1:2:observer\nserver.5=e:1:2:observer");
        Cluster cluster = new Cluster(
                1, oneFollower, SETTINGS.withObserverMasters(true).withObserverLimits(new ObserverLimits(1, 1, 0, 0)));
        cluster.servers.get(1L).start();
        cluster.servers.get(2L).start();
        cluster.run(3000);
        Cluster.Server master = follower(cluster);
        cluster.servers.get(4L).start();
        while (master.synchronizations.isEmpty()) {
            assertTrue(cluster.step());
        }
        cluster.servers.get(4L).paused = true;
        cluster.servers.get(5L).start();
        cluster.run(1000);
        assertEquals(1, master.synchronizations.size());

        cluster.servers.get(4L).paused = false;
        cluster.drain();
        assertEquals(2, master.synchronizations.size());
        assertEquals(4, cluster.served());
    }

    /** Returns how long a member takes to serve again after it has lost its connection, in simulated time. */
    private static LongSummaryStatistics outages(ObserverLimits limits, boolean observer) {
        LongSummaryStatistics millis = new LongSummaryStatistics();
        for (long seed = 0; seed < 10; seed++) {
            Cluster cluster = started(seed, SETTINGS.withObserverLimits(limits));
            Cluster.Server member = observer ? cluster.servers.get(4L) : follower(cluster);
            long start = cluster.now;
            List.copyOf(member.links.keySet()).forEach(member::cut);
            cluster.drain();
            while (member.served == PeerState.LOOKING && cluster.now < start + 60_000) {
                cluster.run(10);
            }
            millis.accept(cluster.now - start);
        }
        return millis;
    }

    @Test
    void theDelaysSpreadTheReconnectsOfObserversOnly() {
        assertTrue(outages(ObserverLimits.DEFAULT, true).getMax() < 100);
        // Both delays exceed initLimit, which must not cut them short.
        for (ObserverLimits limits :
                List.of(new ObserverLimits(10, 100, 8000, 0), new ObserverLimits(10, 100, 0, 8000))) {
            LongSummaryStatistics millis = outages(limits, true);
            assertTrue(millis.getMax() - millis.getMin() > 3000 && millis.getMax() < 8100, millis::toString);
            assertTrue(outages(limits, false).getMax() < 100);
        }
    }
}
