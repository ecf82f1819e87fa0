package io.zookit.zab.election;

import io.zookit.model.Zxid;
import io.zookit.wire.PeerState;
import io.zookit.wire.Unsynced;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.VotingState;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.StoredState;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;

/**
 * Derives this server's {@link VotingState} and its initial vote. Kept across role changes.
 *
 * <p>A server that starts without complete data ({@code lacksData}) may vote among other empty servers, but abstains
 * once it finds a server with data. Synchronizing with a leader restores its vote ({@link #restore}). A
 * <em>suspended</em> server keeps its data and reports its history, but names no candidate ({@link #isSuspended}).
 */
public final class Eligibility {
    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final PeerHistories peers;

    /** Whether this server lacks all or part of the data, and so must abstain once it finds a server with data. */
    private boolean lacksData;

    /**
     * Whether this server casts no vote, either because it has found a server with data or because it was not allowed
     * to vote at startup.
     */
    private boolean abstains;

    /**
     * Whether this server is allowed to vote despite {@code abstains} when the servers with data are too few to form a
     * quorum and every voter has responded.
     */
    private final boolean mayHelp;

    /** Whether the operator leaves it to this server to decide if it votes without data. */
    private final boolean decidesWhenEmpty;

    /** Whether the operator has confirmed that this server has lost no data. */
    private final boolean isConfirmed;

    /** The candidate that this server votes for under {@code mayHelp}, or {@link Membership#NO_SERVER}. */
    private long helpedCandidate = Membership.NO_SERVER;

    /** Until when this server is no candidate, unless it receives a vote earlier. */
    private long isolatedUntilMillis = Long.MIN_VALUE;

    private boolean dataLossReported;

    Eligibility(
            NodeClock clock,
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            PeerHistories peers,
            StoredState stored) {
        this.clock = clock;
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.peers = peers;
        this.lacksData =
                stored.emptyVote() != EmptyVote.ALWAYS && (stored.unsynced() == Unsynced.YES || stored.isEmpty());
        this.abstains = isDamaged()
                || (lacksData && (stored.unsynced() == Unsynced.YES || stored.emptyVote() == EmptyVote.NEVER));
        this.decidesWhenEmpty = stored.emptyVote() == EmptyVote.AMONG_EMPTY;
        this.isConfirmed = stored.emptyVote() == EmptyVote.ALWAYS;
        // EmptyVote.NEVER concerns empty directories, not a member that is being repaired.
        this.mayHelp = decidesWhenEmpty || isDamaged() || stored.unsynced() == Unsynced.YES;
    }

    public VotingState state() {
        if (isDamaged()) {
            return VotingState.DAMAGED;
        }
        return storage.fork().isConflict() ? VotingState.CONFLICTING : completeness();
    }

    /** Returns the state without regard to damage or a conflict. */
    private VotingState completeness() {
        if (abstains) {
            return VotingState.LOST;
        }
        if (storage.syncMark().isPart()) {
            return VotingState.PARTIAL;
        }
        return lacksData ? VotingState.EMPTY : VotingState.COMPLETE;
    }

    /** Returns the initial vote. A server that is suspended or not yet a member names no candidate, but reports its history. */
    Vote ownVote() {
        long id = members.self();
        Vote abstention = new Vote(
                Membership.NO_SERVER, storage.log().lastZxid(), storage.epochs().current());
        return switch (state()) {
            // This server may hold the only copy of a transaction, so no empty server may vote in its place.
            case DAMAGED ->
                new Vote(Membership.NO_SERVER, 0, Math.max(1, storage.epochs().accepted()));
            case CONFLICTING -> completeness().mayLead() ? abstention : Vote.NONE;
            case LOST, PARTIAL -> Vote.NONE;
            case COMPLETE, EMPTY -> {
                if (isSuspended()) {
                    yield abstention;
                }
                if (members.isVoter(id)) {
                    yield new Vote(id, abstention.zxid(), abstention.peerEpoch());
                }
                yield members.selfObserves() ? Vote.NONE : abstention;
            }
        };
    }

    /** Restores the right to vote, because this server has the history of a quorum. */
    public void restore() {
        lacksData = false;
        abstains = false;
        storage.syncMark().remove();
    }

    /**
     * Records that this server has discarded its sessions for another server's history. If it has only run standalone, it may replace a
     * voter that has acknowledged the writes of that history, like any empty server.
     */
    public void historyDiscardedFor(long serverId) {
        lacksData |= !isConfirmed && storage.epochs().current() == 0 && !peers.hasNoWrites(serverId);
    }

    /** Durably withdraws the right to vote, because this server cannot trust its data. */
    public void distrustData() {
        abstains = true;
        storage.syncMark().raise(Unsynced.DAMAGED);
    }

    /** Returns whether the operator has decided that this server's history applies. */
    public boolean isConfirmed() {
        return isConfirmed;
    }

    /** Returns whether this server holds data that it cannot trust, and so may neither lead nor follow. */
    public boolean isDamaged() {
        return storage.syncMark().isDamaged();
    }

    /** Saves a {@code SyncMark} if this server lacks data when it starts to follow a leader. */
    public void markMissingData(long leader) {
        if (abstains) {
            storage.syncMark().raise(Unsynced.YES);
        } else if (storage.log().lastZxid() == 0 && peers.hasCommitted(leader)) {
            storage.syncMark().raise(Unsynced.PART);
        }
    }

    /** Notifies the operator, once, if an election does not finish because this server has only part of the data. */
    void reportMissingData(long candidate) {
        if (storage.syncMark().isPart() && !members.isVoter(candidate) && !dataLossReported) {
            dataLossReported = true;
            effects.awaitsRest();
        }
    }

    /**
     * Returns whether a server whose history ends at the given zxid is acceptable as the leader. That history must not
     * end below this server's {@code CommitFloor}, and must not be empty if this server has part of the data.
     */
    boolean acceptsCandidateAt(long lastZxid) {
        return lastZxid >= storage.floor().zxid()
                && (lastZxid > 0 || !storage.syncMark().isPart());
    }

    /**
     * Handles a vote from a server that has data, and returns whether this server starts to abstain because of that
     * vote. The operator is notified only if the sender is looking for a leader. Otherwise the ensemble is already
     * running, and this server will receive the data shortly.
     */
    boolean yieldsTo(long serverId, ReceivedVote vote) {
        boolean looking = vote.state() == PeerState.LOOKING;
        lacksData |= provesDataLoss(serverId, vote);
        boolean startsAbstaining = lacksData && !abstains;
        if (lacksData && looking && !dataLossReported && !isDamaged()) {
            dataLossReported = true;
            effects.abstains(serverId);
        }
        abstains |= lacksData;
        return startsAbstaining;
    }

    /** Makes a server that lacks data abstain, because it has found a serving ensemble that does not admit it yet. */
    public void waitsWithoutData(long upstream) {
        abstains |= lacksData;
        if (lacksData && !dataLossReported) {
            dataLossReported = true;
            effects.abstains(upstream);
        }
    }

    /**
     * Returns whether this server, although it has lost its data, may help to elect a server that has data. See
     * {@link Looking#helpIfAllResponded}.
     */
    boolean mayHelp() {
        return abstains && mayHelp;
    }

    /** Records the candidate that this server supports although it abstains; {@link Membership#NO_SERVER} clears it. */
    void help(long serverId) {
        helpedCandidate = serverId;
    }

    /** Returns whether this server's ACKEPOCH may count toward the given leader's quorum. */
    public boolean isWitnessFor(long leader) {
        return !abstains || helpedCandidate == leader;
    }

    /**
     * Returns whether this leader must step down because its log is empty while a server that is looking for a leader
     * has data and could lead. This happens when empty servers elected a leader before that server started; the new
     * election then chooses the server with data. That data cannot be from this leader's own epoch, because this leader
     * would then have the data too.
     *
     * <p>A serving leader stays if that server has a later epoch and reports no commit floor, like Apache ZooKeeper. Only this leader's
     * lower epoch protects such a server, and the empty servers may win the next election too.
     */
    public boolean mustStepDownFor(long serverId, ReceivedVote vote, boolean serving) {
        boolean hasData = vote.leader() == serverId && Zxid.counter(vote.zxid()) > 0;
        if (storage.log().lastZxid() != 0 || vote.state() != PeerState.LOOKING || !hasData) {
            return false;
        }
        if (serving
                && !peers.hasCommitted(serverId)
                && vote.peerEpoch() > storage.epochs().current()) {
            return false;
        }
        Vote own = new Vote(members.self(), 0, storage.epochs().current());
        return new Vote(serverId, vote.zxid(), vote.peerEpoch()).beats(own, members.active(), members.newest())
                || provesDataLoss(serverId, vote);
    }

    /** Returns whether this server has no data, and a vote has a newer membership in which it is no voter. */
    public boolean isExcludedBy(ReceivedVote vote) {
        VotedMembership theirs = vote.text().membership();
        return members.reconfigEnabled()
                && storage.log().lastZxid() == 0
                && theirs != null
                && theirs.active().version() > members.active().version()
                && !theirs.active().isVoter(members.self());
    }

    /** Records the vote for which this leader stops serving. A transaction of its own epoch proves that it has lost its data. */
    public void stopsServingFor(ReceivedVote vote) {
        lacksData |=
                decidesWhenEmpty && Zxid.epoch(vote.zxid()) == storage.epochs().current();
    }

    /**
     * Returns whether a vote proves that this server has lost its data. That is the case if this server's log is empty,
     * while the sender is looking for a leader and has committed transactions that are all older than this server's
     * current epoch. The initial history of that epoch should have contained those transactions. The servers that
     * formed the epoch must therefore have lost the transactions, and the epoch is invalid.
     */
    public boolean provesDataLoss(long serverId, ReceivedVote vote) {
        return decidesWhenEmpty
                && storage.log().lastZxid() == 0
                && vote.state() == PeerState.LOOKING
                && vote.leader() == serverId
                && vote.hasTransactions()
                && peers.hasCommitted(serverId)
                && Zxid.epoch(vote.zxid()) < storage.epochs().current();
    }

    /** Records that a vote has arrived. */
    void voteArrived() {
        isolatedUntilMillis = Long.MIN_VALUE;
    }

    /**
     * Returns whether this server is treated as down although it may have the newest history: that history conflicts, the storage is
     * stalled, or the server may be unable to receive.
     */
    boolean isSuspended() {
        return storage.fork().isConflict() || storage.stalls().isStalled() || clock.nowMillis() < isolatedUntilMillis;
    }

    /**
     * Records that this leader has stopped receiving from its quorum. Its own messages may still arrive. The other
     * servers would then elect it again and wait for it in vain, so it is no candidate for one tick, or until a vote
     * shows that it can receive.
     */
    public void isolated() {
        isolatedUntilMillis = clock.nowMillis() + clock.tickMillis();
    }
}
