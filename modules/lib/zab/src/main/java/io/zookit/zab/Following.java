package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import java.util.ArrayDeque;

/**
 * The follower role. Acknowledges each proposal once it is locally durable. A server that is not in the membership also
 * follows, but its acknowledgements do not count toward a quorum.
 */
class Following extends LearnerRole {
    /** The zxids of proposals that have not been acknowledged yet. */
    private final ArrayDeque<Long> unacknowledged = new ArrayDeque<>();

    Following(Core core, long leader) {
        super(core, leader, leader);
    }

    @Override
    PeerState state() {
        return PeerState.FOLLOWING;
    }

    @Override
    QuorumMessage introduction(long acceptedEpoch, LearnerInfo info) {
        return new QuorumMessage.FollowerInfo(acceptedEpoch, info);
    }

    @Override
    void appended(long zxid) {
        unacknowledged.add(zxid);
        acknowledge();
    }

    @Override
    void durableChanged() {
        super.durableChanged();
        if (core.role() == this) {
            acknowledge();
        }
    }

    /**
     * Acknowledges the durable proposals. Those committed before NEWLEADER are covered by the ACK of NEWLEADER.
     * ZooKeeper's protocol has an ACK for each proposal, but a leader that supports supervision treats ACK as cumulative.
     */
    private void acknowledge() {
        if (step() != Step.SERVING) {
            return;
        }
        while (canAcknowledge()) {
            long zxid = unacknowledged.remove();
            if (zxid > committedAtNewLeader() && !(isSupervised() && canAcknowledge())) {
                send(new QuorumMessage.Ack(zxid));
            }
        }
    }

    private boolean canAcknowledge() {
        return !unacknowledged.isEmpty() && unacknowledged.element() <= core.log.durableZxid();
    }

    /**
     * Disconnects from the leader and starts a new election in two cases. In the first, another server's vote proves
     * that this server and its leader have lost their data. In the second, the leader has started a later election
     * round before this server was synchronized, and so will never lead in this round.
     */
    @Override
    void voteReceived(long serverId, ElectionNotification vote) {
        if (step() == Step.SERVING && core.provesDataLoss(serverId, vote)) {
            refuse("server " + serverId + " has data, and the leader has none");
            core.role().voteReceived(serverId, vote);
            return;
        }
        boolean gaveUp = vote.state() == PeerState.LOOKING && vote.round() > core.election.round();
        if (serverId == leader() && gaveUp && step() != Step.SERVING) {
            core.startElection("the elected leader, server " + serverId + ", has started a new election");
        } else {
            super.voteReceived(serverId, vote);
        }
    }
}
