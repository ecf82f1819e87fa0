package io.zookit.snapshotting;

/**
 * Determines when a snapshot is due. Writing a snapshot is worthwhile only when the transaction log has grown larger
 * than the data. If {@code outgrowsData} is set, a snapshot is therefore postponed until the log is twice the size of
 * the data, or until its replay would exceed the {@link ReplayBudget}.
 *
 * @param transactions the number of transactions between snapshots. The actual threshold is chosen at random between
 *     half of this value and the full value, so that ensemble members do not all write a snapshot at once.
 * @param logBytes the minimum number of bytes logged since the last snapshot
 * @param outgrowsData whether the log must also reach twice the size of the data, or {@link #LOG_BYTES_MAX}
 * @param logBytesLimit the number of logged bytes at which a snapshot is due regardless of the other conditions
 * @param afterReplay whether a snapshot is also due after the log was replayed or truncated
 * @param boundsLogFiles whether snapshots keep the log files that a restart needs within {@link io.zookit.spi.storage.TransactionLog#RESTART_FILES_MAX}
 */
public record SnapshotPolicy(
        int transactions,
        long logBytes,
        boolean outgrowsData,
        long logBytesLimit,
        boolean afterReplay,
        boolean boundsLogFiles) {
    /** The log size at which the log is considered to have outgrown data of any size. */
    public static final long LOG_BYTES_MAX = 4L << 30;

    /** The ratio of log size to data size at which the log has outgrown the data. */
    private static final int GROWTH = 2;

    /**
     * The same ratio for the {@link ReplayBudget}, while few transactions are logged. It exceeds 1 because the log of an import is
     * about as large as its data, so that the first writes after the import would cause a snapshot.
     */
    private static final double REPLAY_GROWTH = 1.5;

    /** A snapshot that has waited for the log waits up to this much longer, so that members do not all write one at once. */
    private static final double DELAY_SHARE_MAX = 0.25;

    private static final long LOG_BYTES_MIN = 256L << 20;
    private static final long OBSOLETE_BYTES_MIN = 1L << 20;

    /**
     * Returns the policy of Apache ZooKeeper. A restart begins a new log file, and scripts that keep or copy only the newest
     * files rely on a snapshot for each one.
     */
    public static SnapshotPolicy ofZooKeeper(int transactions, boolean afterReplay) {
        return new SnapshotPolicy(transactions, 0, false, Long.MAX_VALUE, afterReplay, afterReplay);
    }

    /** Returns a policy that only counts transactions, as an operator who sets {@code snapCount} expects. */
    public static SnapshotPolicy byTransactions(int transactions) {
        return ofZooKeeper(transactions, false);
    }

    /** Returns a policy that also requires the log to reach a minimum size and to outgrow the data. */
    public static SnapshotPolicy byGrowth(int transactions) {
        return new SnapshotPolicy(transactions, LOG_BYTES_MIN, true, Long.MAX_VALUE, false, false);
    }

    /** Returns a copy of this policy with a limit on the log size between snapshots; 0 or less means no limit. */
    public SnapshotPolicy withLogLimit(long bytes) {
        return new SnapshotPolicy(
                transactions, logBytes, outgrowsData, bytes > 0 ? bytes : Long.MAX_VALUE, afterReplay, boundsLogFiles);
    }

    /** Returns a copy of this policy with another value of {@link #boundsLogFiles}. */
    public SnapshotPolicy withBoundedLogFiles(boolean bounded) {
        return new SnapshotPolicy(transactions, logBytes, outgrowsData, logBytesLimit, afterReplay, bounded);
    }

    /**
     * Returns whether a snapshot is due.
     *
     * @param transactionsWanted the randomly chosen transaction threshold
     * @param transactionsLogged the number of transactions logged since the last snapshot
     * @param bytesLogged the number of bytes logged since the last snapshot
     * @param dataBytes the estimated size of a snapshot
     */
    public boolean isDue(int transactionsWanted, long transactionsLogged, long bytesLogged, long dataBytes) {
        // The limit is scaled like the transaction threshold, so that members reach it at different times.
        if (bytesLogged >= logBytesLimit * ((double) transactionsWanted / transactions)) {
            return true;
        }
        return transactionsLogged >= transactionsWanted
                && bytesLogged >= logBytes
                && (!outgrowsData || hasOutgrown(bytesLogged, dataBytes));
    }

    /**
     * Returns whether a snapshot is due because of the {@link ReplayBudget}. An explicit {@code snapCount} takes
     * precedence over the budget. ZooKeeper takes no snapshot before half of that count, so until then the budget causes
     * one only if the log is clearly larger than the data. The first four parameters are those of {@link #isDue}.
     *
     * @param usedShare the share of the budget needed to replay the log written since the last snapshot
     */
    public boolean isReplayTooLong(
            int transactionsWanted, long transactionsLogged, long bytesLogged, long dataBytes, double usedShare) {
        double jitter = 2.0 * transactionsWanted / transactions - 1;
        double delay = 1 + Math.max(0, jitter) * DELAY_SHARE_MAX;
        boolean isWorthWriting =
                transactionsLogged >= delay * transactions / 2 || bytesLogged >= delay * REPLAY_GROWTH * dataBytes;
        return outgrowsData && isWorthWriting && ReplayBudget.isDue(usedShare, jitter);
    }

    /**
     * Returns whether a snapshot is due so that a purge can free disk space. The intervals between snapshots shrink with
     * the free space, so that the log of the retained snapshots fits on a disk of any size.
     *
     * @param obsoleteBytes the stored bytes that a new snapshot makes obsolete, in addition to those it replaces
     * @param dataBytes the estimated size of a snapshot, or 0 if snapshots are on another volume
     * @param headroomBytes the bytes that can be written before writes are rejected
     */
    public static boolean isDueToFreeSpace(long obsoleteBytes, long dataBytes, long headroomBytes) {
        return obsoleteBytes >= Math.max(OBSOLETE_BYTES_MIN, Math.max(dataBytes / 4, (headroomBytes - dataBytes) / 2));
    }

    /** Returns whether a log of the given size has outgrown the data. */
    public static boolean hasOutgrown(long bytesLogged, long dataBytes) {
        return bytesLogged >= Math.min(GROWTH * dataBytes, LOG_BYTES_MAX);
    }
}
