package io.zookit.zab.leader;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.election.Election;
import io.zookit.zab.role.HeartbeatTimer;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;

/**
 * Sends a leader's heartbeats, and detects that the leader is cut off from its quorum. The leader then steps down after
 * about twice the heartbeat timeout, so that its clients reconnect to the successor before the successor expires their
 * sessions. {@code LeaderMonitor} performs the corresponding check on learners.
 *
 * <p>Heartbeats are used only if every voter has enabled them, and the longest timeout of any voter applies. Heartbeats
 * are also disabled while a connected observer does not support session leases (time-limited permissions to serve a
 * session), for example an Apache ZooKeeper server. Such an observer would keep responding to clients after its leader
 * had been replaced.
 */
final class QuorumMonitor {
    private final NodeClock clock;
    private final ZabEffects effects;
    private final MembershipTracker members;
    private final Election election;
    private final MemberDirectory directory;
    private final Learners learners;

    /**
     * The heartbeat timer. Once started, the timer keeps running even if heartbeats are disabled, because a follower
     * may have missed the message that disables them.
     */
    private final HeartbeatTimer timer = new HeartbeatTimer();

    private int timeoutMillis;
    private long quorumMillis;
    private boolean reported;

    QuorumMonitor(
            NodeClock clock,
            ZabEffects effects,
            MembershipTracker members,
            Election election,
            MemberDirectory directory,
            Learners learners) {
        this.clock = clock;
        this.effects = effects;
        this.members = members;
        this.election = election;
        this.directory = directory;
        this.learners = learners;
    }

    /** Starts, adjusts or stops the heartbeats after the members have changed. */
    void membersChanged() {
        int next = directory.commonHeartbeatTimeoutMillis();
        boolean allHaveLeases =
                learners.all().stream().allMatch(learner -> !learner.isSynced() || learner.supportsSessionFencing());
        if (!allHaveLeases || next >= clock.syncMillis()) {
            next = 0;
        }
        if (next != timeoutMillis || !reported) {
            reported = true;
            timeoutMillis = next;
            effects.heartbeatTimeoutChanged(next);
            if (next != 0) {
                timer.restart(next, clock.nowMillis());
                quorumMillis = timer.activeMillis();
            }
            sendHeartbeats();
        }
    }

    /** Records a message from a learner. */
    void received(Learner learner) {
        learner.receivedMillis(timer.activeMillis());
    }

    /** Handles a voter's notification, which may be the response to a probe. */
    void voteReceived(long serverId, ElectionNotification vote) {
        Learner learner = learners.ofVoter(serverId);
        if (learner != null && vote.state() == PeerState.FOLLOWING && vote.leader() == members.self()) {
            received(learner);
        }
    }

    /** Advances the time, and returns whether the quorum is lost. */
    boolean tick() {
        if (timer.timeoutMillis() == 0 || !timer.tick(clock.nowMillis())) {
            return false;
        }
        sendHeartbeats();
        if (members.quorum().holds(this::isPresent)) {
            quorumMillis = timer.activeMillis();
            return false;
        }
        election.probe(members.voters());
        return timer.activeMillis() - quorumMillis >= timer.timeoutMillis() * 3L / 2;
    }

    private void sendHeartbeats() {
        for (Learner learner : learners.all()) {
            boolean wanted = timeoutMillis != 0 || learner.sendsHeartbeats();
            if (wanted && learner.step() == Learner.Step.SERVING && learner.supportsSupervision()) {
                learner.sendsHeartbeats(true);
                learner.send(new QuorumMessage.Heartbeat(timeoutMillis));
            }
        }
    }

    private boolean isPresent(long serverId) {
        if (serverId == members.self()) {
            return true;
        }
        Learner learner = learners.ofVoter(serverId);
        return learner != null
                && learner.isSynced()
                && (!learner.sendsHeartbeats()
                        || timer.activeMillis() - learner.receivedMillis() < timer.timeoutMillis() / 2);
    }

    long nextDeadlineMillis() {
        return timer.nextDeadlineMillis();
    }
}
