package io.zookit.zab.election;

import io.zookit.model.Zxid;
import io.zookit.wire.PeerState;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;

/**
 * Decides whether a server may discard its transaction log. This is allowed only if the log contains no client writes
 * and conflicts with another server's log.
 *
 * <p>Normally a committed transaction is never discarded ({@code CommitFloor}). The exception is needed when empty
 * servers start before the server that has the real data. The empty servers can elect a leader and commit session
 * transactions, and the server with the real data could then never join the ensemble. Neither could servers that
 * were each tried standalone.
 *
 * <p>No client write is lost, because the discarding server has neither logged nor acknowledged one. The server keeps
 * its epochs and is then treated like any server that has lost its data. Its sessions expire.
 */
public final class EmptyHistoryRule {
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final PeerHistories peers;
    private final ForkDetector forks;
    private final boolean enabled;

    /**
     * @param enabled false if the operator decides whether a member without data may vote. The history of a standalone server
     *     may still be discarded
     */
    EmptyHistoryRule(
            LocalStorage storage, MembershipTracker members, PeerHistories peers, ForkDetector forks, boolean enabled) {
        this.storage = storage;
        this.members = members;
        this.peers = peers;
        this.forks = forks;
        this.enabled = enabled;
    }

    /**
     * Returns whether this server has a history that it may discard. It may not discard a history with a
     * reconfiguration that it has acknowledged and that is not yet known to be committed.
     */
    boolean mayDiscard() {
        Membership proposed = members.proposed();
        return (enabled || isStandalone())
                && storage.log().lastZxid() != 0
                && storage.log().firstWriteZxid() == FirstWrite.NO_ZXID
                && !storage.log().isBusy()
                && (proposed == null || !proposed.isLogged());
    }

    /** Returns whether a vote shows a history that takes precedence over this server's. */
    public boolean yieldsTo(long serverId, ReceivedVote vote, boolean looking) {
        FirstWrite theirs = peers.firstWriteOf(serverId);
        if (!mayDiscard() || theirs == null) {
            return false;
        }

        if (peers.hasForeignHistory(serverId)) {
            return theirs.exists() || (looking && outranks(vote));
        }
        return hasDataOfUnprovenOrigin(serverId)
                || (theirs.exists() && forks.objection(serverId).isPresent());
    }

    /**
     * Orders two histories without writes, so that only one side discards its own. That of a running ensemble is kept first, then that
     * of any ensemble, and then the one with the higher origin.
     */
    private boolean outranks(ReceivedVote vote) {
        if (vote.state() != PeerState.LOOKING || vote.abstains()) {
            return vote.state() == PeerState.LEADING;
        }
        boolean theirsIsStandalone = vote.peerEpoch() == 0;
        return theirsIsStandalone == isStandalone()
                ? Long.compareUnsigned(vote.text().origin(), storage.floor().origin()) > 0
                : isStandalone();
    }

    /** Returns whether this server has taken part in no epoch. */
    private boolean isStandalone() {
        return storage.epochs().current() == 0 && Zxid.epoch(storage.log().lastZxid()) == 0;
    }

    /**
     * Returns whether this server must discard its history before a leader synchronizes it.
     *
     * @param keptZxid the zxid up to which the leader keeps this server's history, or the zxid of the snapshot that
     *     replaces the history
     */
    public boolean yieldsToLeader(long leader, long keptZxid) {
        return mayDiscard()
                && (keptZxid < storage.floor().zxid()
                        || hasDataOfUnprovenOrigin(leader)
                        || forks.objection(leader).isPresent());
    }

    /**
     * Returns whether another server has a committed write in a history that may be unrelated to this server's. Only
     * equal {@link HistoryOrigin} values prove that two histories are related, because unrelated histories use the same
     * zxids. Discarding this server's history is safe even if the other history does continue it, because the quorum
     * that holds the write also holds every earlier transaction.
     */
    private boolean hasDataOfUnprovenOrigin(long serverId) {
        FirstWrite theirs = peers.firstWriteOf(serverId);
        long origin = storage.log().origin();
        return theirs != null
                && theirs.committed()
                && (origin == HistoryOrigin.UNKNOWN || origin != peers.originOf(serverId));
    }
}
