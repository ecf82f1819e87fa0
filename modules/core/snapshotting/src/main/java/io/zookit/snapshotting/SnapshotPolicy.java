package io.zookit.snapshotting;

import io.zookit.spi.storage.TransactionLog;
import java.util.concurrent.TimeUnit;

/**
 * Determines when the transaction log or a restart calls for a snapshot.
 *
 * @param transactions the number of transactions between snapshots. The actual threshold is chosen at random between
 *     half of this value and the full value, so that ensemble members do not all write a snapshot at once.
 * @param logBytesLimit the number of logged bytes at which a snapshot is due regardless of the other conditions
 */
public record SnapshotPolicy(Pacing pacing, int transactions, long logBytesLimit, RestartRule restartRule) {
    /** The log size at which the log is considered to have outgrown data of any size. */
    public static final long LOG_BYTES_MAX = 4L << 30;

    /** The longest time for which a snapshot is postponed, because backup jobs may copy only the newest one. */
    public static final long POSTPONE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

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

    /** What happens when the number of transactions has reached its threshold. */
    public enum Pacing {
        /** The snapshot is due, as an operator who sets {@code snapCount} expects. */
        BY_TRANSACTIONS,

        /** The snapshot is postponed until it is worthwhile: the log has outgrown the data, or exceeds the {@link ReplayBudget}. */
        BY_GROWTH
    }

    /** What snapshots do for jobs that keep or copy only the newest files. A truncation of the log counts as a replay. */
    public enum RestartRule {
        /** Nothing. */
        NONE,

        /** They keep the log files that a restart needs within {@link TransactionLog#RESTART_FILES_MAX}. */
        BOUND_LOG_FILES,

        /** They keep that bound, and one follows each replay at once, as in Apache ZooKeeper. */
        SNAPSHOT_AT_ONCE,

        /** They keep that bound, and one follows each replay when the server serves. It is repeated if it is interrupted. */
        SNAPSHOT_WHEN_SERVING
    }

    /** The state of the log since the last snapshot. */
    public enum LogState {
        /** It needs no snapshot. */
        SHORT,

        /** It has enough transactions for a snapshot, which may wait for {@link #POSTPONE_MILLIS_MAX}. */
        POSTPONED,

        /** Its replay would exceed the {@link ReplayBudget}. */
        SLOW_TO_REPLAY,

        /** A snapshot is due. */
        DUE
    }

    /** Returns a policy with {@link Pacing#BY_TRANSACTIONS}, no limit on the log size, and {@link RestartRule#NONE}. */
    public static SnapshotPolicy byTransactions(int transactions) {
        return new SnapshotPolicy(Pacing.BY_TRANSACTIONS, transactions, Long.MAX_VALUE, RestartRule.NONE);
    }

    /** Like {@link #byTransactions}, with {@link Pacing#BY_GROWTH}. */
    public static SnapshotPolicy byGrowth(int transactions) {
        return new SnapshotPolicy(Pacing.BY_GROWTH, transactions, Long.MAX_VALUE, RestartRule.NONE);
    }

    /** Returns a copy of this policy with a limit on the log size between snapshots; 0 or less means no limit. */
    public SnapshotPolicy withLogLimit(long bytes) {
        return new SnapshotPolicy(pacing, transactions, bytes > 0 ? bytes : Long.MAX_VALUE, restartRule);
    }

    public SnapshotPolicy with(RestartRule rule) {
        return new SnapshotPolicy(pacing, transactions, logBytesLimit, rule);
    }

    /**
     * Returns the policy for a standalone server on the data of an ensemble member. That log may end with uncommitted proposals, which
     * the member could not drop again if a snapshot contained them.
     */
    public SnapshotPolicy forMemberDataRunningStandalone() {
        return restartRule == RestartRule.SNAPSHOT_WHEN_SERVING ? with(RestartRule.BOUND_LOG_FILES) : this;
    }

    public boolean boundsLogFiles() {
        return restartRule != RestartRule.NONE;
    }

    /**
     * Classifies the log since the last snapshot.
     *
     * @param transactionsWanted the randomly chosen transaction threshold
     * @param dataBytes the estimated size of a snapshot
     * @param usedShare the share of the {@link ReplayBudget} that the replay of this log needs
     */
    public LogState logState(
            int transactionsWanted, long transactionsLogged, long bytesLogged, long dataBytes, double usedShare) {
        double wantedShare = (double) transactionsWanted / transactions;
        // The limit is scaled like the transaction threshold, so that members reach it at different times.
        if (bytesLogged >= logBytesLimit * wantedShare) {
            return LogState.DUE;
        }
        boolean hasEnough = transactionsLogged >= transactionsWanted;
        return switch (pacing) {
            case BY_TRANSACTIONS -> hasEnough ? LogState.DUE : LogState.SHORT;
            case BY_GROWTH -> {
                if (hasEnough && bytesLogged >= LOG_BYTES_MIN && hasOutgrown(bytesLogged, dataBytes)) {
                    yield LogState.DUE;
                } else if (isSlowToReplay(2 * wantedShare - 1, transactionsLogged, bytesLogged, dataBytes, usedShare)) {
                    yield LogState.SLOW_TO_REPLAY;
                }
                yield hasEnough ? LogState.POSTPONED : LogState.SHORT;
            }
        };
    }

    /**
     * ZooKeeper takes no snapshot before half of {@code snapCount}, so until then the budget causes one only if the log is clearly
     * larger than the data.
     */
    private boolean isSlowToReplay(
            double jitter, long transactionsLogged, long bytesLogged, long dataBytes, double usedShare) {
        double delay = 1 + Math.max(0, jitter) * DELAY_SHARE_MAX;
        boolean isWorthWriting =
                transactionsLogged >= delay * transactions / 2 || bytesLogged >= delay * REPLAY_GROWTH * dataBytes;
        return isWorthWriting && ReplayBudget.isDue(usedShare, jitter);
    }

    /** Returns whether a log of the given size has outgrown the data. */
    public static boolean hasOutgrown(long bytesLogged, long dataBytes) {
        return bytesLogged >= Math.min(GROWTH * dataBytes, LOG_BYTES_MAX);
    }
}
