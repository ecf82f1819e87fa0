package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.QuorumMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripts situations that random faults rarely produce, and that have no mutant. */
class RareSituationsTest {
    /** The voter must not discard the transactions that it has applied while it catches up (I24). */
    @ParameterizedTest
    @MethodSource("io.zookit.simulator.ScriptedScenario#seeds")
    void anEmulatedZooKeeperVoterRecoversFromAnOldSnapshot(long seed) {
        ScriptedCluster cluster =
                new ScriptedCluster.Builder(seed).apacheMember(3).start();
        ScriptedClient client = cluster.connect(3);
        client.create("/committed");
        cluster.recover();
        long applied = cluster.appliedZxid(3);
        cluster.isolate(3);
        client.startCreate("/uncommitted");
        cluster.await("the old leader logs the write", () -> cluster.loggedZxid(3) > cluster.committedZxid());
        cluster.runFor(ScriptedCluster.SETTLE_MILLIS);
        cluster.kill(3);
        cluster.clearCommitFloor(3);
        cluster.await("server 2 takes over", () -> cluster.leads(2));
        cluster.connect(2).create("/later");

        cluster.kill(1);
        cluster.await("server 2 loses its quorum", () -> !cluster.leads(2));
        cluster.unblock(2, 3);
        cluster.unblock(3, 2);
        cluster.start(3);
        cluster.await("the old leader completes the quorum", () -> cluster.serves(2) && cluster.serves(3));

        cluster.confirm("it was sent a snapshot", cluster.received(3, QuorumMessage.Snap.class) == 1);
        cluster.confirm(
                "the snapshot lacks applied transactions",
                cluster.process(2).storage().snapshotZxid() < applied);
        assertTrue(cluster.hasZnode(3, "/committed") && cluster.hasZnode(3, "/later"));
        assertFalse(cluster.hasZnode(3, "/uncommitted"));
        cluster.recover();
    }

    @Test
    void anUnmovableSessionOutlastsTheReconnectDelayBehindAFrozenMember() {
        ScriptedCluster cluster = new ScriptedCluster.Builder(1).start();
        ScriptedClient client = cluster.connectThroughGateway(1);
        client.create("/a");
        client.pin();

        cluster.pause(1, 2 * client.timeoutMillis());
        cluster.runFor(client.timeoutMillis() * 2 / 3);
        client.disconnect();
        cluster.runFor(client.timeoutMillis() * 2 / 3);

        assertTrue(cluster.hasSession(3, client));
        client.connectTo(2).set("/a", "resumed");
    }
}
