package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import io.zookit.zab.driver.ObserverLimits;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaitDiagnosisTest {
    private static final int CYCLE_MILLIS = 100;

    private Cluster cluster = new Cluster(1, Cluster.threeVoters(), ZabSettings.of(0, Cluster.TICK_MILLIS, 10, 5));
    private Cluster.Server first = cluster.servers.get(1L);

    @Test
    void reportsSilentVotersAfterFiveSecondsOfEachElection() {
        first.start();
        for (int election = 0; election < 2; election++) {
            assertEquals(Optional.empty(), lastReport(4, () -> {}));
            assertEquals(
                    Optional.of(WaitReason.NO_QUORUM
                            .with("no vote arrives from [2, 3] of the voters [1, 2, 3]")
                            .withLogDetail("No vote arrives from server 2 (b:2), server 3 (c:2)")),
                    lastReport(8, () -> {}));
            cluster.servers.get(2L).start();
            cluster.run(3_000);
            assertEquals(Optional.empty(), lastReport(10, () -> {}));
            cluster.servers.get(2L).crash();
        }
    }

    @Test
    void aVoterThatAbstainsIsNotReportedAsSilent() {
        first.start();
        assertEquals(
                Optional.of(WaitReason.VOTERS_ABSTAIN
                        .with("the servers [2] do not vote")
                        .withLogDetail("No vote arrives from server 3 (c:2)")),
                lastReport(6, () -> receive(PeerState.LOOKING, Membership.NO_SERVER)));
    }

    @Test
    void anUnreachableLeaderIsNoReasonToVoteWithoutData() {
        first.start();
        assertEquals(
                Optional.of(WaitReason.CANNOT_JOIN.with("")), lastReport(6, () -> receive(PeerState.FOLLOWING, 3)));
    }

    @Test
    void aDelayedObserverIsElectingUntilItJoins() {
        cluster = new Cluster(
                1,
                Membership.parse("server.1=a:1:2:observer\nserver.2=b:1:2\nserver.3=c:1:2"),
                cluster.template.withObserverLimits(new ObserverLimits(10, 100, 300_000, 0)));
        first = cluster.servers.get(1L);
        cluster.servers.values().forEach(Cluster.Server::start);
        assertEquals(Optional.empty(), lastReport(10, () -> {}));
        cluster.servers.get(3L).crash();
        cluster.servers.get(3L).start();
        assertEquals(Optional.of(WaitReason.ELECTING), lastReport(300, () -> {}).map(Wait::reason));
        assertEquals(Optional.empty(), lastReport(10, () -> {}));
    }

    @Test
    void aSynchronizationThatExceedsInitLimitKeepsItsReasonBetweenAttempts() {
        first.synchronizesSlowly = true;
        cluster.servers.values().forEach(Cluster.Server::start);
        lastReport(5, () -> {});
        for (int second = 0; second < 20; second++) {
            assertEquals(
                    Optional.of(WaitReason.SYNCHRONIZING),
                    lastReport(1, () -> {}).map(Wait::reason));
        }
        cluster.isolate(1);
        assertEquals(Optional.of(WaitReason.NO_QUORUM), lastReport(8, () -> {}).map(Wait::reason));
    }

    private void receive(PeerState state, long leader) {
        first.node.voteReceived(2, new ElectionNotification(state, leader, 1, 1, 1, new byte[0]));
    }

    private Optional<Wait> lastReport(int seconds, Runnable eachCycle) {
        Optional<Wait> last = Optional.empty();
        for (int millis = 0; millis < seconds * 1_000; millis += CYCLE_MILLIS) {
            cluster.run(CYCLE_MILLIS);
            eachCycle.run();
            Optional<Wait> report = first.node.pollWait("");
            last = report.isPresent() ? report : last;
        }
        return last;
    }
}
