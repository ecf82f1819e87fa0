package io.zookit.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;

/**
 * Decides whether a server may discard its transaction log. This is allowed only if the log contains no client writes
 * and conflicts with another server's log.
 *
 * <p>Normally a committed transaction is never discarded ({@link CommitFloor}). The exception is needed when empty
 * servers start before the server that has the real data. The empty servers can elect a leader and commit session
 * transactions, and the server with the real data could then never join the ensemble.
 *
 * <p>No client write is lost, because the discarding server has neither logged nor acknowledged one. The server keeps
 * its epochs and is then treated like any server that has lost its data. Its sessions expire.
 */
final class EmptyHistoryRule {
    private final Core core;
    private final boolean enabled;

    /**
     * @param enabled false if the operator decides whether a member without data may vote
     */
    EmptyHistoryRule(Core core, boolean enabled) {
        this.core = core;
        this.enabled = enabled;
    }

    /**
     * Returns whether this server has a history that it may discard. It may not discard a history with a
     * reconfiguration that it has acknowledged and that is not yet known to be committed.
     */
    boolean mayDiscard() {
        Membership proposed = core.proposedMembership();
        return enabled
                && core.log.lastZxid() != 0
                && core.log.firstWriteZxid() == FirstWrite.NO_ZXID
                && !core.log.isBusy()
                && (proposed == null || Zxid.counter(proposed.version()) == 0);
    }

    /** Returns whether a vote shows a history that takes precedence over this server's. */
    boolean yieldsTo(long serverId, ElectionNotification vote) {
        FirstWrite theirs = core.election.firstWriteOf(serverId);
        if (!mayDiscard() || theirs == null) {
            return false;
        }

        if (core.election.hasForeignHistory(serverId)) {
            // If neither history contains writes, the history of the running ensemble is kept.
            return theirs.exists() || (vote.state() == PeerState.LEADING && core.role() instanceof Looking);
        }
        return hasDataOfUnprovenOrigin(serverId);
    }

    /**
     * Returns whether this server must discard its history before a leader synchronizes it.
     *
     * @param keptZxid the zxid up to which the leader keeps this server's history, or the zxid of the snapshot that
     *     replaces the history
     */
    boolean yieldsToLeader(long leader, long keptZxid) {
        return mayDiscard() && (keptZxid < core.floor.zxid() || hasDataOfUnprovenOrigin(leader));
    }

    /**
     * Returns whether another server has a committed write in a history that may be unrelated to this server's. Only
     * equal {@link HistoryOrigin} values prove that two histories are related, because unrelated histories use the same
     * zxids. Discarding this server's history is safe even if the other history does continue it, because the quorum
     * that holds the write also holds every earlier transaction.
     */
    private boolean hasDataOfUnprovenOrigin(long serverId) {
        FirstWrite theirs = core.election.firstWriteOf(serverId);
        long origin = core.log.origin();
        return theirs != null
                && theirs.committed()
                && (origin == HistoryOrigin.UNKNOWN || origin != core.election.originOf(serverId));
    }
}
