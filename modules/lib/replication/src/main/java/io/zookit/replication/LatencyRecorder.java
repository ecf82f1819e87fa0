package io.zookit.replication;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.Phase;
import java.util.HashMap;
import java.util.Map;

/**
 * Records the metrics of the consensus protocol: election time, synchronization time, and each learner's latency and
 * queue size. Not thread-safe; used only by the event loop.
 */
final class LatencyRecorder {
    /** The number of proposals whose send time is kept. A learner that is further behind is not measured. */
    private static final int PROPOSALS = 1 << 12;

    private final EnsembleReplica replica;
    private final long[] zxids = new long[PROPOSALS];
    private final long[] proposedMillis = new long[PROPOSALS];
    /** The server ids of the followers, by link id. */
    private final Map<Long, String> learners = new HashMap<>();

    private Phase phase = Phase.ELECTION;
    private long phaseMillis;

    LatencyRecorder(EnsembleReplica replica, long nowMillis) {
        this.replica = replica;
        this.phaseMillis = nowMillis;
    }

    /** Records the duration of a phase if the node has left it. */
    void checkPhase(ZabNode node, long nowMillis) {
        Phase next = node.phase();
        if (next == phase) {
            return;
        }
        if (phase == Phase.ELECTION) {
            replica.measured("election_time", "", nowMillis - phaseMillis);
            phaseMillis = nowMillis;
        } else if (next == Phase.ELECTION) {
            phaseMillis = nowMillis;
        } else if (next == Phase.BROADCAST) {
            switch (node.state()) {
                case FOLLOWING -> replica.measured("follower_sync_time", "", nowMillis - phaseMillis);
                case OBSERVING -> replica.measured("observer_sync_time", "", nowMillis - phaseMillis);
                case LEADING, LOOKING -> {}
            }
        }
        phase = next;
    }

    /** Records when a transaction is proposed. */
    void proposed(long zxid, long nowMillis) {
        int place = (int) zxid & (PROPOSALS - 1);
        zxids[place] = zxid;
        proposedMillis[place] = nowMillis;
    }

    /**
     * Updates the metrics for a received message.
     *
     * @param waiting the number of messages queued for sending on the link
     */
    void received(long link, QuorumMessage message, int waiting, long nowMillis) {
        switch (message) {
            case QuorumMessage.Ack ack -> {
                int place = (int) ack.zxid() & (PROPOSALS - 1);
                String learner = learners.get(link);
                if (learner != null && zxids[place] == ack.zxid()) {
                    replica.measured("ack_latency", learner, nowMillis - proposedMillis[place]);
                }
            }
            case QuorumMessage.FollowerInfo follower -> {
                String server = Long.toString(follower.info().serverId());
                // Remove the server's earlier link: no link-down event arrives for a link that was closed locally.
                learners.values().remove(server);
                learners.put(link, server);
            }
            case QuorumMessage.Pong _
            when learners.containsKey(link) ->
                replica.measured("learner_handler_qp_size", learners.getOrDefault(link, ""), waiting);
            default -> {}
        }
    }

    /** Forgets a closed link. */
    void down(long link) {
        learners.remove(link);
    }
}
