package io.zookit.zab.tracker;

import io.zookit.model.Zxid;
import io.zookit.zab.storage.History;

/**
 * The method by which a learner is brought up to the leader's history in Zab's synchronization phase.
 * <pre>
 * DIFF from memory     the learner's last transaction is in our history, and the rest is in memory
 * DIFF from the log    the same, but the rest is on disk
 * TRUNC                the learner has extra transactions and lacks none
 * TRUNC then DIFF      the learner has transactions that we do not have, and lacks some of ours
 * SNAP                 otherwise, e.g. its history ends before our log starts or cannot be compared
 * </pre>
 *
 * @param source the source of the data to send
 * @param truncate whether the learner must first remove its transactions after {@code fromZxid}
 * @param fromZxid the last common transaction; for a snapshot, the lowest acceptable snapshot zxid
 */
record SyncPlan(Source source, boolean truncate, long fromZxid) {
    /** The source of the missing transactions. */
    enum Source {
        MEMORY,
        LOG,
        SNAPSHOT
    }

    /** No limit on the number of transactions sent from the log. The leader passes it until a quorum has its history. */
    static final long WHOLE_LOG = Long.MAX_VALUE;

    /**
     * Computes the plan. This is a pure function.
     *
     * <p>A snapshot is never older than the last transaction that the learner shares with the leader. The snapshot
     * replaces the learner's log, so with an older snapshot the learner would temporarily lack transactions that it has
     * acknowledged. The number of transactions after the snapshot must also stay within the limit for sending from the
     * log, because a learner buffers in memory the transactions that it does not yet know to be committed.
     *
     * <p>Truncating to the last common zxid is correct because every server that has a transaction of an epoch also has
     * that epoch's whole initial history.
     *
     * @param peerLastZxid the learner's last zxid
     * @param peerCurrentEpoch the learner's current epoch; 0 if it is new or has lost data; -1 if it does not count toward the
     *     quorum, for example because it reports zxid 0 only to force a snapshot
     * @param history the leader's committed history
     * @param memoryAfterZxid the zxid after which every transaction is in memory
     * @param logTransactionsMax the maximum number of transactions to send from the on-disk log; {@link #WHOLE_LOG}
     *     until a quorum has the leader's history
     */
    static SyncPlan of(
            long peerLastZxid, int peerCurrentEpoch, History history, long memoryAfterZxid, long logTransactionsMax) {
        long last = history.lastZxid();
        if (peerLastZxid == last) {
            return new SyncPlan(Source.MEMORY, false, last);
        }
        boolean awaitsQuorum = logTransactionsMax == WHOLE_LOG;
        if (peerLastZxid <= 0 && peerCurrentEpoch != 0 && awaitsQuorum && history.afterZxid() == 0) {
            // The learner is empty and may be needed for the quorum. Until there is a quorum, no sufficiently recent
            // snapshot can be taken, so the log, which is complete, is sent. A learner with epoch 0 is excluded,
            // because it may hold partial data that only a snapshot replaces.
            return new SyncPlan(memoryAfterZxid == 0 ? Source.MEMORY : Source.LOG, false, 0);
        }
        if (peerLastZxid <= 0) {
            // The learner requests all data. With epoch -1, it may still have acknowledged transactions, and
            // the snapshot must include those transactions. For a learner that is really empty, any snapshot and the
            // transactions after it are sufficient.
            return snapshot(peerCurrentEpoch == -1 ? last : 0, history, logTransactionsMax);
        }
        // A zxid with counter 0 marks the start of an epoch and is no transaction, so no history contains it. Within
        // the leader's history, it stands for the end of the earlier epochs, and there is nothing to truncate. Beyond
        // that history, it does not show which transactions the learner has, so a snapshot is needed.
        boolean isEpochStart = Zxid.counter(peerLastZxid) == 0;
        if (peerLastZxid < history.afterZxid() || (isEpochStart && peerLastZxid > last)) {
            return snapshot(Math.min(peerLastZxid, last), history, logTransactionsMax);
        }
        long common = history.floor(peerLastZxid);
        boolean truncate = common != peerLastZxid && !isEpochStart;
        if (common >= memoryAfterZxid) {
            return new SyncPlan(Source.MEMORY, truncate, common);
        }
        return history.countAfter(common) <= logTransactionsMax
                ? new SyncPlan(Source.LOG, truncate, common)
                : snapshot(common, history, logTransactionsMax);
    }

    /**
     * Relaxes this snapshot plan for a learner that has no data and no accepted epoch, so that a recent stored snapshot
     * saves the wait for a new one. That snapshot must include the epochs before the leader's, because the learner would have to
     * buffer their transactions.
     */
    SyncPlan forNewLearner(long leaderEpoch, History history, long logTransactionsMax) {
        long inherited = Math.max(1, history.floor(Zxid.of(leaderEpoch, 0)));
        return snapshot(Math.min(inherited, fromZxid), history, logTransactionsMax);
    }

    /** Returns the plan that sends a snapshot which includes a zxid. */
    static SyncPlan snapshot(long atLeastZxid, History history, long logTransactionsMax) {
        long recent = logTransactionsMax == WHOLE_LOG ? 0 : history.before(logTransactionsMax);
        return new SyncPlan(Source.SNAPSHOT, false, Math.max(atLeastZxid, recent));
    }
}
