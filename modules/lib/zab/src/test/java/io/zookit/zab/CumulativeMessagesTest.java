package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One ACK or COMMIT covers a batch only if both servers support it. ZooKeeper needs one for each transaction. */
class CumulativeMessagesTest {
    private static final int BATCH = 5;

    private final Cluster cluster =
            new Cluster(1, Cluster.threeVoters(), ZabSettings.of(0, 2000, 10, 5).withHeartbeatTimeout(700));

    @Test
    void oneAckAndOneCommitCoverABatch() {
        Cluster.Server leader = start();
        long last = replicateBatch(leader);

        assertEquals(
                List.of(new QuorumMessage.Ack(last), new QuorumMessage.Ack(last)),
                received(leader, QuorumMessage.Ack.class));
        assertEquals(
                List.of(new QuorumMessage.Commit(last)), received(cluster.servers.get(1L), QuorumMessage.Commit.class));
    }

    @Test
    void aFollowerWithoutTheExtensionSendsAndReceivesOneMessagePerTransaction() {
        cluster.heartbeatTimeouts.put(1L, ZabSettings.NO_SUPERVISION);
        Cluster.Server leader = start();
        replicateBatch(leader);

        assertEquals(BATCH + 1, received(leader, QuorumMessage.Ack.class).size());
        assertEquals(
                BATCH,
                received(cluster.servers.get(1L), QuorumMessage.Commit.class).size());
    }

    private Cluster.Server start() {
        cluster.servers.values().forEach(Cluster.Server::start);
        cluster.run(3000);
        cluster.servers.values().forEach(server -> server.received.clear());
        assertEquals(3, cluster.leader().id);
        return cluster.leader();
    }

    /** Proposes a batch that each server makes durable with one sync, and returns its last zxid. */
    private long replicateBatch(Cluster.Server leader) {
        for (int i = 0; i < BATCH; i++) {
            leader.propose("write " + i);
        }
        long last = leader.proposed;
        deliverMessages();
        for (Cluster.Server server : cluster.servers.values()) {
            server.durableLog.putAll(server.inMemory);
            server.node.appended(last);
        }
        deliverMessages();
        deliverMessages();
        cluster.servers.values().forEach(server -> assertEquals(last, server.node.committedZxid()));
        return last;
    }

    private void deliverMessages() {
        for (Cluster.Server server : cluster.servers.values()) {
            while (!server.events.isEmpty()) {
                server.events.remove().run();
            }
        }
    }

    private static List<QuorumMessage> received(Cluster.Server server, Class<?> type) {
        return server.received.stream().filter(type::isInstance).toList();
    }
}
