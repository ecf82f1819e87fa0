package io.zookit.zab.storage;

import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.Unsynced;

/**
 * The storage operations that a node requests from its driver, under the rules of {@code ZabEffects}. Together with
 * {@code ZabEffects.installSnapshot} and {@code ZabEffects.membershipChanged} they form one queue, and their completion
 * events must arrive in that order. In a server, {@code io.zookit.replication.StorageBridge} executes them.
 */
public interface StorageEffects {
    /**
     * Appends a transaction to the log. {@code ZabNode.appended} follows once this transaction or a later one is
     * durable. The replica (the local server) applies the transaction when {@code ZabEffects.commit} reaches its zxid.
     */
    void append(long zxid, byte[] record);

    /** Saves both epochs durably and atomically. {@code ZabNode.epochsSaved} follows. */
    void saveEpochs(long acceptedEpoch, long currentEpoch);

    /**
     * Durably saves the sync mark, which records an incomplete synchronization with a leader. The mark becomes
     * {@link StoredState#unsynced} at the next startup. {@code ZabNode.unsyncedSaved} follows.
     */
    void saveUnsynced(Unsynced unsynced);

    /** Durably saves the fork marker of the history that ends with a zxid. No event follows. */
    default void saveFork(Fork fork, long lastZxid) {}

    /** Durably saves {@link StoredState#branches}. No event follows. */
    default void saveBranches(Branches branches) {}

    /**
     * Saves {@link StoredState#epochIds}. The save should not delay the log, and a later one may replace it. The exception is an empty
     * list, which must be durable before any later change of the data. No event follows.
     */
    default void saveEpochIds(EpochIds ids) {}

    /**
     * Reads one transaction from the log. {@code ZabNode.transactionRead} follows. Requested only when a peer reports a standalone run
     * that this server does not know.
     */
    default void read(long zxid) {
        throw new IllegalStateException("this driver cannot read its log");
    }

    /**
     * Durably saves the commit floor (the highest zxid known to be committed) and the {@link HistoryOrigin}, which
     * become {@link StoredState#committedZxid} and {@link StoredState#origin} at the next startup. The save should not
     * delay the log, and a later one may replace it. The exception is a floor of 0, which must be durable before any
     * later storage effect. {@code ZabNode.committedSaved} may follow.
     */
    default void saveCommitted(long zxid, long origin) {}

    /**
     * Durably removes every transaction after {@code zxid}, first from the snapshots and then from the log.
     * {@code ZabNode.truncated} follows with the last remaining zxid. Only transactions above the commit floor
     * are removed.
     */
    void truncate(long zxid);

    /**
     * Durably removes the log and all snapshots. Requested only if they contain no client write.
     * {@code ZabNode.truncated} follows with 0. The default suits a driver without snapshots.
     */
    default void discardHistory() {
        truncate(0);
    }

    /** Reports that damaged data is kept, because nothing proves that the leader continues its history. */
    default void repairRefused(String reason) {}

    /** Returns whether the driver allows {@link #setDataAside} now. If not, the node retries later. */
    default boolean maySetDataAside() {
        return false;
    }

    /**
     * Atomically replaces the stored state with an empty history, current epoch 0 and the mark {@link Unsynced#YES}. The
     * accepted epoch and the membership are kept. {@code ZabNode.truncated} follows with 0, after
     * {@code ZabNode.repairFailed} if the files could not be replaced.
     */
    default void setDataAside() {
        throw new IllegalStateException("this driver cannot set its data aside");
    }

    /**
     * Removes the truncated transactions from the replica, if necessary by rebuilding its state. {@code ZabNode.stateReloaded}
     * follows.
     */
    void reload();
}
