package io.zookit.zab.learner;

import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.election.Election;
import io.zookit.zab.role.HeartbeatTimer;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets a learner detect that its leader has failed even though the connection to the leader is still open.
 *
 * <ol>
 *   <li>After half the heartbeat timeout without a message, the learner probes the leader on the election connection.
 *       That connection carries no transactions, so a response arrives even if the quorum connection is congested or
 *       this server's disk is slow.
 *   <li>After the whole timeout, the learner <em>suspects</em> the leader, and probes all voters.
 *   <li>The leader is considered failed once a quorum of voters either suspects the leader or no longer follows it. A
 *       fault that affects only a minority therefore starts no election.
 * </ol>
 *
 * <p>Safety does not depend on this timing. A server responds to a session only while the server holds a time-limited
 * lease for that session. A replaced leader and its learners cannot renew these leases without a quorum, and the next
 * leader grants every session its full timeout.
 */
final class LeaderMonitor {
    private final NodeClock clock;
    private final MembershipTracker members;
    private final Election election;
    private final LeaderLink link;
    private final long leader;
    private final HeartbeatTimer timer = new HeartbeatTimer();

    /** The time at which each voter last reported that it has also lost contact with the leader. */
    private final Map<Long, Long> lostMillis = new HashMap<>();

    private long receivedMillis;
    private boolean suspects;
    private boolean failed;

    /** When the latest suspicion ended. */
    private long suspicionEndMillis = Long.MIN_VALUE;

    LeaderMonitor(NodeClock clock, MembershipTracker members, Election election, LeaderLink link) {
        this.clock = clock;
        this.members = members;
        this.election = election;
        this.link = link;
        this.leader = link.leader();
    }

    /**
     * Applies the timeout in the leader's heartbeat. If the timeout has changed, immediately confirms it with a
     * heartbeat to the leader.
     */
    void heartbeat(int timeoutMillis) {
        if (timeoutMillis != timer.timeoutMillis()) {
            timer.restart(timeoutMillis, clock.nowMillis());
            link.send(new QuorumMessage.Heartbeat(timeoutMillis));
        }
    }

    /** Records a message from the leader. */
    void received() {
        receivedMillis = timer.activeMillis();
        if (suspects) {
            suspects = false;
            suspicionEndMillis = timer.activeMillis();
            lostMillis.clear();
        }
    }

    /** Handles a voter's notification, which may be the response to a probe. */
    void voteReceived(long serverId, ReceivedVote vote, long epoch) {
        boolean sameLeader = vote.state() != PeerState.LOOKING && vote.leader() == leader && vote.peerEpoch() <= epoch;
        if (vote.state() == PeerState.LOOKING
                && suspicionEndMillis >= timer.activeMillis() - timer.timeoutMillis() / 2) {
            // That voter may have left on the strength of this server's suspicion. It can keep its clients only in a
            // new epoch.
            suspects = true;
        }
        if (sameLeader && serverId == leader) {
            received();
        } else if (suspects && (!sameLeader || vote.has(VoteFlag.LEADER_SILENT))) {
            lostMillis.put(serverId, timer.activeMillis());
        } else {
            lostMillis.remove(serverId);
        }
    }

    void tick() {
        if (timer.timeoutMillis() == 0) {
            return;
        }
        boolean heartbeatIsDue = timer.tick(clock.nowMillis());
        if (heartbeatIsDue) {
            link.send(new QuorumMessage.Heartbeat(timer.timeoutMillis()));
        }
        if (silenceMillis() >= timer.timeoutMillis() && (heartbeatIsDue || !suspects)) {
            suspects = true;
            election.probe(members.voters());
        } else if (heartbeatIsDue && silenceMillis() >= timer.timeoutMillis() / 2) {
            election.probe(Set.of(leader));
        }
    }

    boolean hasLeaderFailed() {
        return failed;
    }

    boolean suspectsLeader() {
        return suspects;
    }

    /** Ends the role if this server and a quorum have lost contact with the leader. */
    void leaveIfLeaderHasFailed() {
        long oldest = timer.activeMillis() - timer.timeoutMillis();
        if (suspects
                && members.quorum()
                        .holds(id -> id == members.self() || lostMillis.getOrDefault(id, Long.MIN_VALUE) >= oldest)) {
            failed = true;
            link.abandon("the leader, server " + leader + ", has been silent for "
                    + Math.max(silenceMillis(), timer.timeoutMillis())
                    + " ms, and a quorum has also lost contact with it");
        }
    }

    private long silenceMillis() {
        return timer.activeMillis() - receivedMillis;
    }

    long nextDeadlineMillis() {
        if (timer.timeoutMillis() == 0 || suspects) {
            return timer.nextDeadlineMillis();
        }
        return Math.min(timer.nextDeadlineMillis(), clock.nowMillis() + timer.timeoutMillis() - silenceMillis());
    }
}
