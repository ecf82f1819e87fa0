package io.zookit.zab.storage;

import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.Unsynced;
import io.zookit.zab.membership.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state that a server loads at startup.
 *
 * @param acceptedEpoch the latest epoch that the server has accepted from a leader, or 0
 * @param currentEpoch the latest epoch in which the server has synchronized with a leader, or 0. The stored value may
 *     lag behind the log after a crash, or be missing if the server has never run in an ensemble. The server then
 *     raises the value to the epoch of the last logged transaction. That is safe, because a log with a transaction of
 *     an epoch also has that epoch's whole initial history
 * @param history the range of zxids in the log
 * @param emptyVote whether the server votes if it has no data
 * @param unsynced whether synchronization was incomplete, as last saved by {@link StorageEffects#saveUnsynced}
 * @param committedZxid the zxid up to which the history is known to be committed: the value last saved by
 *     {@link StorageEffects#saveCommitted}, or the zxid of the newest snapshot if that is higher; {@link #UNMARKED} if
 *     neither exists
 * @param origin the origin of the history, or {@link HistoryOrigin#UNKNOWN}
 * @param firstWriteZxid an upper bound for the zxid of the first client write; see {@link FirstWrite}
 * @param fork the marker last saved by {@link StorageEffects#saveFork}
 * @param branches the runs of standalone servers in the history
 * @param epochIds the ids that are known to describe this history. Those of a server with damaged data describe that data
 * @param keptZxid the end of the history, or an earlier zxid if only standalone runs without client writes follow it, which no
 *     quorum has adopted. The server truncates those before it votes
 * @param memberships the memberships last saved by {@code ZabEffects.saveMemberships}
 * @param proposed a logged reconfiguration that is not known to be committed. Until it is committed or discarded, its quorum is
 *     required too
 */
public record StoredState(
        long acceptedEpoch,
        long currentEpoch,
        History history,
        EmptyVote emptyVote,
        Unsynced unsynced,
        long committedZxid,
        long origin,
        long firstWriteZxid,
        Fork fork,
        Branches branches,
        EpochIds epochIds,
        long keptZxid,
        KnownMemberships memberships,
        @Nullable Membership proposed) {
    /** The {@code committedZxid} of data from a server that did not save its commit position. */
    public static final long UNMARKED = -1;

    /** The {@code committedZxid} of damaged data that has lost its record. Any history with a transaction reaches it. */
    public static final long SOME_COMMIT = 1;

    /** Creates a state without any known commit. Its history, unless empty, is assumed to contain client writes. */
    public StoredState(long acceptedEpoch, long currentEpoch, History history, EmptyVote emptyVote, Unsynced unsynced) {
        this(
                acceptedEpoch,
                currentEpoch,
                history,
                emptyVote,
                unsynced,
                0,
                HistoryOrigin.UNKNOWN,
                history.lastZxid() == 0 ? FirstWrite.NO_ZXID : FirstWrite.UNKNOWN_ZXID,
                Fork.NONE,
                Branches.NONE,
                EpochIds.NONE,
                history.lastZxid(),
                KnownMemberships.NONE,
                null);
    }

    /** Creates the state of a server that votes even if it has no data. */
    public StoredState(long acceptedEpoch, long currentEpoch, History history) {
        this(acceptedEpoch, currentEpoch, history, EmptyVote.ALWAYS, Unsynced.NO);
    }

    /**
     * Returns the highest zxid known to be committed. The transactions of all epochs in the log except the newest are
     * committed, because a leader proposes a transaction only after a quorum has the history of all earlier epochs.
     * {@link #UNMARKED} data comes from a server that may have received commits; the first transaction of such data is
     * treated as committed, so that the data is never mistaken for an empty history.
     */
    long floor() {
        long decided = history.decidedZxid();
        return committedZxid == UNMARKED
                ? Math.max(decided, history.firstZxid())
                : Math.max(decided, Math.min(committedZxid, history.lastZxid()));
    }

    /** Returns whether the server has no transaction, and has taken part in no epoch. */
    public boolean isEmpty() {
        return currentEpoch == 0 && history.lastZxid() == 0;
    }

    /** Returns the state of a server that has never been started. */
    public static StoredState empty() {
        return new StoredState(0, 0, History.EMPTY);
    }
}
