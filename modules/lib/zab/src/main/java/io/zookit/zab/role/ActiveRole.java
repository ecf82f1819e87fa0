package io.zookit.zab.role;

import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.TransferOutcome;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.Synchronization;
import io.zookit.zab.vote.ReceivedVote;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The current role of a server in the Zab protocol. Each role change creates a new object, which holds the state that
 * is needed only during that role.
 * <pre>
 * Looking    a quorum votes for a candidate  ► Leading, Following or Observing
 * Following  the leader is lost              ► Looking
 * Observing  the leader is lost              ► Looking
 * Leading    the quorum is lost, a stalled disk holds up writes, the epoch has no zxids left,
 *            or another server must lead     ► Looking
 * </pre>
 * {@link io.zookit.zab.leader.Leading} implements the leader, and {@link io.zookit.zab.learner.LearnerRole} both Following and Observing.
 * Every transition goes through {@link Transitions}. A role ignores events that do not apply to it, and
 * an instance of this class itself ignores all of them.
 */
public class ActiveRole {
    private boolean ended;

    public PeerState state() {
        return PeerState.LOOKING;
    }

    public Phase phase() {
        return Phase.ELECTION;
    }

    public long leader() {
        return Membership.NO_SERVER;
    }

    /** Returns the server from which this one receives transactions. */
    public long upstream() {
        return leader();
    }

    /** Returns the connected learners, if this role accepts any. */
    public Optional<Learners> learners() {
        return Optional.empty();
    }

    /** Called when the role starts. */
    public void enter() {}

    /** Ends the role, which receives no further events. */
    public final void end() {
        leave();
        ended = true;
    }

    protected void leave() {}

    /** Returns whether the role has ended, as it may during any call that can request a transition. */
    protected final boolean hasEnded() {
        return ended;
    }

    public void tick() {}

    public long nextDeadlineMillis() {
        return Long.MAX_VALUE;
    }

    /** An election link came up or went down. */
    public void electionLinksChanged(long serverId, boolean up) {}

    /** Handles an election notification from a voter. */
    public void voteReceived(long serverId, ReceivedVote vote) {}

    public void leaderLinkUp(long link) {}

    public void leaderLinkDown(long link) {}

    public void received(long link, QuorumMessage message) {}

    /** Called when part of a message has arrived. */
    public void receiving(long link) {}

    /** Returns the voters that were already missing while this role still had a quorum. */
    public Set<Long> downVoters() {
        return Set.of();
    }

    /** Returns whether this server leads, but its followers have left while it was paused. */
    public boolean isDeposedByPause() {
        return false;
    }

    /** Returns whether this learner is leaving because a quorum has lost contact with the leader. */
    public boolean hasDeposedLeader() {
        return false;
    }

    /** Returns whether this server has been elected, or has been offered an epoch after the given one. */
    public boolean joinsEpochAfter(long epoch) {
        return state() == PeerState.LEADING;
    }

    /** Called when a write of the log, the epochs or the {@code SyncMark} has become durable. */
    public void durableChanged() {}

    /** Called after a truncation and reload, and after a snapshot was installed or abandoned. */
    public void logReplaced() {}

    /** Returns the component that synchronizes this role's learners, if it has any. */
    public Optional<Synchronization> synchronization() {
        return Optional.empty();
    }

    public boolean propose(long zxid, byte[] record) {
        return false;
    }

    /** Called when the membership or the set of synchronized learners has changed. Must not call {@code ZabEffects}. */
    public void membersChanged() {}

    /** Called when this server's attributes have changed. */
    public void attributesChanged() {}

    /** Called when the secrets or the state of the {@code AdmissionRule} have changed. */
    public void admissionChanged() {}

    /** Handles a notification that may be an {@code AddressChallenge}. */
    public void returnTokens(ElectionNotification notification) {}

    /** Returns why this learner has to wait without data. */
    public Optional<AdmissionRefusal> refusal() {
        return Optional.empty();
    }

    /** Returns whether this server's leader has been silent for the heartbeat timeout. */
    public boolean suspectsLeader() {
        return false;
    }

    public void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        callback.accept(TransferOutcome.NOT_LEADER);
    }

    public void touched(long sessionId, int timeoutMillis) {}

    public void request(QuorumMessage request) {}

    public void respond(long link, QuorumMessage response) {}

    /**
     * Returns whether this server's candidate needs the voters without data, and may safely get their votes. They cannot determine that
     * themselves, because they know neither the previous nor the proposed membership.
     */
    public boolean needsAbstainers() {
        return false;
    }
}
