package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;

/**
 * Sends a leader's heartbeats, and detects that the leader is cut off from its quorum. The leader then steps down after
 * about twice the heartbeat timeout, so that its clients reconnect to the successor before the successor expires their
 * sessions. {@link LeaderMonitor} performs the corresponding check on learners.
 *
 * <p>Heartbeats are used only if every voter has enabled them, and the longest timeout of any voter applies. Heartbeats
 * are also disabled while a connected observer does not support session leases (time-limited permissions to serve a
 * session), for example an Apache ZooKeeper server. Such an observer would keep responding to clients after its leader
 * had been replaced.
 */
final class QuorumMonitor {
    private final Core core;
    private final Learners learners;

    /**
     * The heartbeat timer. Once started, the timer keeps running even if heartbeats are disabled, because a follower
     * may have missed the message that disables them.
     */
    private final HeartbeatTimer timer = new HeartbeatTimer();

    private int timeoutMillis;
    private long quorumMillis;
    private boolean reported;

    QuorumMonitor(Core core, Learners learners) {
        this.core = core;
        this.learners = learners;
    }

    /** Starts, adjusts or stops the heartbeats after the members have changed. */
    void membersChanged() {
        int next = core.directory.commonHeartbeatTimeoutMillis();
        boolean allHaveLeases =
                learners.all().stream().allMatch(learner -> !learner.isSynced() || learner.supportsSessionFencing());
        if (!allHaveLeases || next >= core.settings.syncMillis()) {
            next = 0;
        }
        if (next != timeoutMillis || !reported) {
            reported = true;
            timeoutMillis = next;
            core.effects.heartbeatTimeoutChanged(next);
            if (next != 0) {
                timer.restart(next, core.nowMillis());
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
        if (learner != null && vote.state() == PeerState.FOLLOWING && vote.leader() == core.serverId()) {
            received(learner);
        }
    }

    /** Advances the time, and returns whether the quorum is lost. */
    boolean tick() {
        if (timer.timeoutMillis() == 0 || !timer.tick(core.nowMillis())) {
            return false;
        }
        sendHeartbeats();
        if (core.quorum().holds(this::isPresent)) {
            quorumMillis = timer.activeMillis();
            return false;
        }
        core.election.probe(core.voters());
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
        if (serverId == core.serverId()) {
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
