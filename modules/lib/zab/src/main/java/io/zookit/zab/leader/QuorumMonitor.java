package io.zookit.zab.leader;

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
import io.zookit.zab.vote.ReceivedVote;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Sends a leader's heartbeats, and detects that the leader is cut off from its quorum. The leader then steps down after
 * about twice the heartbeat timeout, so that its clients reconnect to the successor before the successor expires their
 * sessions. {@code LeaderMonitor} performs the corresponding check on learners.
 *
 * <p>The leader stays if it cannot have a successor, because too many voters were already down. Its clients would find no
 * other member, and it is still limited by their leases and by {@code syncLimit}.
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

    /** When the last message of each voter arrived, on any link. */
    private final Map<Long, Long> lastContactMillis = new HashMap<>();

    private int timeoutMillis;
    /** When a quorum was last responsive. Like the other times here, it is in {@code timer.activeMillis()}. */
    private long lastQuorumMillis;

    private boolean timeoutReported;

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
        int newTimeoutMillis = directory.commonHeartbeatTimeoutMillis();
        boolean allHaveLeases =
                learners.all().stream().allMatch(learner -> !learner.isSynced() || learner.supportsSessionFencing());
        if (!allHaveLeases || newTimeoutMillis >= clock.syncMillis()) {
            newTimeoutMillis = 0;
        }
        if (newTimeoutMillis != timeoutMillis || !timeoutReported) {
            timeoutReported = true;
            timeoutMillis = newTimeoutMillis;
            effects.heartbeatTimeoutChanged(newTimeoutMillis);
            if (newTimeoutMillis != 0) {
                timer.restart(newTimeoutMillis, clock.nowMillis());
                lastQuorumMillis = timer.activeMillis();
            }
            sendHeartbeats();
        }
    }

    /** Returns the heartbeat timeout in use, or 0 if heartbeats are disabled. */
    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Records a message from a learner. */
    void received(Learner learner) {
        if (learner.receivedMillis() != timer.activeMillis() && members.isVoter(learner.serverId())) {
            lastContactMillis.put(learner.serverId(), timer.activeMillis());
        }
        learner.receivedMillis(timer.activeMillis());
    }

    /** Handles a voter's notification, which may be the response to a probe. */
    void voteReceived(long serverId, ReceivedVote vote) {
        lastContactMillis.put(serverId, timer.activeMillis());
        Learner learner = learners.ofVoter(serverId);
        if (learner != null && vote.state() == PeerState.FOLLOWING && vote.leader() == members.self()) {
            received(learner);
        }
    }

    /** Advances the time, and returns whether the leader must step down. */
    boolean tick() {
        if (timer.timeoutMillis() == 0 || !timer.tick(clock.nowMillis())) {
            return false;
        }
        sendHeartbeats();
        if (members.quorum().holds(this::isResponsive)) {
            lastQuorumMillis = timer.activeMillis();
            return false;
        }
        election.probe(members.voters());
        return timer.activeMillis() - lastQuorumMillis >= timer.timeoutMillis() * 3L / 2 && mayHaveSuccessor();
    }

    /** Returns whether the other voters can elect a leader, by themselves or because they are waiting for this server. */
    private boolean mayHaveSuccessor() {
        Set<Long> down = downVoters();
        return members.activeQuorum().holds(id -> id != members.self() && !down.contains(id))
                || members.quorum()
                        .holds(id -> id == members.self()
                                || timer.activeMillis() - lastContactMillis(id) < timer.timeoutMillis() / 2);
    }

    /** Returns the voters that had been silent for the timeout when the quorum was last present, and still are. */
    Set<Long> downVoters() {
        Set<Long> down = members.voters();
        down.removeIf(id -> id == members.self() || lastContactMillis(id) >= lastQuorumMillis - timer.timeoutMillis());
        return down;
    }

    private long lastContactMillis(long serverId) {
        return lastContactMillis.getOrDefault(serverId, 0L);
    }

    /** Returns whether the followers have left during a pause of this leader. */
    boolean isDeposedByPause() {
        return timer.hasJustPaused() && !members.activeQuorum().holds(learners::hasHistory);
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

    private boolean isResponsive(long serverId) {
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
