package io.zookit.zab.leader;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.wire.Quorum;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.Reconfiguration;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.RecentLog;
import io.zookit.zab.tracker.BroadcastState;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * The leader's broadcast phase. Proposes the transactions of one epoch in order, and commits them in order once they
 * are durable on a quorum. The leader's own log counts as one acknowledgement, like that of any other voter.
 */
final class Broadcast implements BroadcastState {
    private final ZabSettings settings;
    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Transitions transitions;
    private final Learners learners;
    private final FlowControl flow;
    private final LongConsumer beforeCommit;
    private long epoch;
    private boolean started;

    /** Whether the last zxid of the epoch has been proposed. */
    private boolean epochExhausted;

    /** Whether a {@link LeaderTransfer} has stopped the proposals. */
    private boolean paused;

    private long lastProposed;
    private long committedZxid;

    /** The zxid of the pending reconfiguration, or 0. */
    private long reconfigurationZxid;

    /** @param beforeCommit receives the last zxid of each batch of commits, before the batch is announced */
    Broadcast(
            ZabSettings settings,
            NodeClock clock,
            LocalStorage storage,
            MembershipTracker members,
            Transitions transitions,
            Learners learners,
            LongConsumer beforeCommit) {
        this.beforeCommit = beforeCommit;
        this.settings = settings;
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.transitions = transitions;
        this.learners = learners;
        this.flow = new FlowControl(clock, members, learners);
        this.committedZxid = storage.log().lastZxid();
    }

    /** Sets the epoch after a quorum has accepted it. */
    void choose(long epoch) {
        this.epoch = epoch;
        this.lastProposed = Zxid.of(epoch, 0);
    }

    /** Enables proposals. Called once a quorum has the leader's history. */
    void begin() {
        started = true;
    }

    @Override
    public boolean hasBegun() {
        return started;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    FlowControl flow() {
        return flow;
    }

    long lastProposed() {
        return lastProposed;
    }

    /**
     * Returns the last committed zxid. Before the broadcast starts, this is the end of the leader's initial history.
     */
    @Override
    public long committedZxid() {
        return committedZxid;
    }

    /** Returns whether neither a reconfiguration nor the end of the epoch is pending. */
    boolean isSteady() {
        return reconfigurationZxid == 0 && !epochExhausted;
    }

    /** Refuses all further proposals of this epoch. */
    void pause() {
        paused = true;
    }

    boolean isPaused() {
        return paused;
    }

    // ---- proposals

    boolean propose(long zxid, byte[] record) {
        if (paused) {
            return false;
        }
        if (started && !epochExhausted && Zxid.epoch(zxid) > epoch) {
            requireEpochAfter(zxid, "restored data");
            return false;
        }
        if (!started || epochExhausted || Zxid.epoch(zxid) != epoch) {
            return false;
        }
        if (zxid != lastProposed + 1) {
            throw new IllegalStateException(Zxid.text(zxid) + " is proposed after " + Zxid.text(lastProposed));
        }
        Membership next = Reconfiguration.in(zxid, record);
        if (next != null) {
            Check.state(reconfigurationZxid == 0, "a membership is proposed while another one is under way");
            if (precedesMembership(zxid)) {
                requireEpochAfter(members.active().version(), "the version of the dynamic file");
                return false;
            }
            reconfigurationZxid = zxid;
        }
        storage.log().append(zxid, record);
        QuorumMessage.Proposal proposal = new QuorumMessage.Proposal(zxid, record);
        for (Learner learner : learners.all()) {
            if (learner.isLive() && !learner.isObserver()) {
                learner.proposed(lastProposed, clock.nowMillis());
                learner.send(proposal, record.length);
            }
        }
        lastProposed = zxid;
        epochExhausted = Zxid.counter(zxid) >= settings.limits().counterMax();
        if (next != null) {
            members.proposed(next);
        }
        learners.requestConfirmations(lastProposed);
        return true;
    }

    /**
     * Returns whether a reconfiguration would be ignored, because the dynamic file is ahead of emptied or restored data. A version near the
     * end of the range is no zxid, and must not use up the epochs.
     */
    private boolean precedesMembership(long zxid) {
        long version = members.active().version();
        return zxid <= version && Zxid.epoch(version) < Discovery.EPOCH_MAX / 2;
    }

    /** Accepts the epoch of a zxid and steps down, which forces the next leader that this server joins to choose a higher one. */
    private void requireEpochAfter(long zxid, String cause) {
        if (Zxid.epoch(zxid) > epoch) {
            storage.epochs().accept(Zxid.epoch(zxid));
        }
        transitions.startElection(cause + " requires an epoch after " + Zxid.epoch(zxid));
    }

    /** Handles a learner's acknowledgement that its log is durable up to a zxid. */
    void acknowledged(Learner learner, long zxid) {
        if (zxid > lastProposed || Zxid.counter(zxid) == 0 || !learner.isLive() || learner.isObserver()) {
            learners.drop(learner, "acknowledged " + Zxid.text(zxid) + ", which was not proposed to it");
        } else {
            learner.acked(zxid, clock.nowMillis());
            // Most acknowledgements arrive after the commit and need no quorum check.
            if (learner.isSynced() && zxid > committedZxid) {
                commitIfQuorum();
            }
        }
    }

    // ---- commits

    /**
     * Commits, in order, every transaction that is durable on a quorum. Ends the role if the epoch has no zxids left or
     * a reconfiguration has designated another leader.
     */
    void commitIfQuorum() {
        if (!started) {
            return;
        }
        long committable = flow.admit(committedZxid, committableZxid());
        beforeCommit.accept(committable);
        announce(committable);
        if (reconfigurationZxid != 0 && committedZxid >= reconfigurationZxid) {
            activateReconfiguration();
            return;
        }
        // Applying a transaction lets the replica propose another one, so a full backlog must stop that.
        storage.commit(
                storage.log().isBacklogFull()
                        ? Math.min(committedZxid, storage.log().durableZxid())
                        : committedZxid);
        if (epochExhausted && committedZxid == lastProposed) {
            transitions.startElection("the zxid counter of epoch " + epoch + " is exhausted");
        }
    }

    /**
     * Returns the highest zxid that can be committed now. Transactions before a pending reconfiguration need a quorum
     * of the old membership. The reconfiguration itself needs quorums of both the old and the new membership, and the
     * result never exceeds its zxid.
     */
    private long committableZxid() {
        long ackedZxid = highestDurableOn(members.activeQuorum());
        if (reconfigurationZxid == 0 || ackedZxid < reconfigurationZxid) {
            return ackedZxid;
        }
        boolean hasJointQuorum = highestDurableOn(members.newestQuorum()) >= reconfigurationZxid;
        return hasJointQuorum ? reconfigurationZxid : reconfigurationZxid - 1;
    }

    /** Returns the highest zxid that is durable on a quorum. Only the servers' last durable zxids need to be tried. */
    private long highestDurableOn(Quorum quorum) {
        long newest = raiseIfDurable(quorum, storage.log().durableZxid(), committedZxid);
        for (Learner learner : learners.all()) {
            newest = raiseIfDurable(quorum, learner.ackedZxid(), newest);
        }
        return newest;
    }

    /** Returns the candidate if it is higher than {@code newest} and durable on a quorum, otherwise {@code newest}. */
    private long raiseIfDurable(Quorum quorum, long candidate, long newest) {
        return candidate > newest && quorum.holds(id -> durableZxidOf(id) >= candidate) ? candidate : newest;
    }

    private long durableZxidOf(long serverId) {
        if (serverId == members.self()) {
            return storage.log().durableZxid();
        }
        Learner learner = learners.ofVoter(serverId);
        return learner != null && learner.isSynced() ? learner.ackedZxid() : 0;
    }

    /** Sends the learners the commits up to a zxid. */
    void announce(long zxid) {
        RecentLog recent = storage.log().recent();
        for (int i = recent.indexAfter(committedZxid); i < recent.size() && recent.zxid(i) <= zxid; i++) {
            boolean isLast =
                    i + 1 == recent.size() || recent.zxid(i + 1) > zxid || recent.zxid(i + 1) == reconfigurationZxid;
            announce(recent.zxid(i), recent.record(i), isLast);
            committedZxid = recent.zxid(i);
        }
    }

    /**
     * Announces one commit. ZooKeeper's protocol has a COMMIT for each transaction, but a follower that supports
     * supervision treats COMMIT as cumulative.
     *
     * @param isLast whether no further COMMIT of this batch follows
     */
    private void announce(long zxid, byte[] record, boolean isLast) {
        QuorumMessage commit = null;
        QuorumMessage inform = null;
        for (Learner learner : learners.all()) {
            if (learner.isLive() && learner.isObserver()) {
                inform = inform == null ? informMessage(zxid, record) : inform;
                learner.send(inform, record.length);
            } else if (learner.isLive() && (isLast || !learner.supportsSupervision())) {
                commit = commit == null ? commitMessage(zxid) : commit;
                learner.send(commit);
            }
        }
    }

    private QuorumMessage commitMessage(long zxid) {
        return zxid == reconfigurationZxid
                ? new QuorumMessage.CommitAndActivate(zxid, designatedLeader())
                : new QuorumMessage.Commit(zxid);
    }

    private QuorumMessage informMessage(long zxid, byte[] record) {
        return zxid == reconfigurationZxid
                ? new QuorumMessage.InformAndActivate(zxid, designatedLeader(), record)
                : new QuorumMessage.Inform(zxid, record);
    }

    // ---- reconfiguration

    /**
     * Chooses the leader of the proposed membership: this server if it remains a voter with the same addresses,
     * otherwise the voter with the highest acknowledged zxid.
     */
    private long designatedLeader() {
        Membership next = members.newest();
        ServerLine self = next.member(members.self());
        // A leader that is not a voter steps down before it can propose.
        ServerLine before = Objects.requireNonNull(members.active().member(members.self()));
        if (self != null && self.voter() && self.addresses().equals(before.addresses())) {
            return members.self();
        }
        long best = members.self();
        long bestAcked = -1;
        for (Learner learner : learners.all()) {
            if (next.isVoter(learner.serverId()) && learner.ackedZxid() > bestAcked) {
                best = learner.serverId();
                bestAcked = learner.ackedZxid();
            }
        }
        return best;
    }

    private void activateReconfiguration() {
        long leader = designatedLeader();
        reconfigurationZxid = 0;
        members.adoptWith(committedZxid, members.newest());
        if (leader == members.self()) {
            commitIfQuorum();
        } else {
            transitions.startElectionFor(
                    leader, "a reconfiguration has designated server " + leader + " as the leader");
        }
    }
}
