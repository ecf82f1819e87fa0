package io.zookit.pipeline.snapshot;

import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.snapshotting.ReplayBudget;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.LogState;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import io.zookit.spi.consensus.Role;
import io.zookit.tree.DataTree;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Decides when the next snapshot is due, and why. It reads no clock, and does no I/O. Not thread-safe.
 *
 * <p>Cleanup jobs keep three log files, so a restart should need no more. A snapshot starts a new log file, and waits up to 500 ms until it
 * covers the old one, unless it is for a learner. If interrupted snapshots have left three needed files, the next snapshot starts none. If
 * a late or failed snapshot keeps the purge from deleting more log than the size of the data, and at least 64 MB, another one follows. Less
 * log suffices for that on a nearly full disk.
 *
 * <p>Backup jobs copy the newest snapshot, so one follows a replay, and none is postponed beyond {@link SnapshotPolicy#POSTPONE_MILLIS_MAX}.
 */
final class SnapshotSchedule {
    /** The minimum time between two snapshots that are taken only because the tree has shrunk. */
    private static final long SHRINK_PAUSE_MILLIS = 2_000;

    /** The minimum time between two attempts to get rid of old log files. */
    private static final long RETRY_PAUSE_MILLIS = 10_000;

    private static final long FILE_CHECK_MILLIS = 250;

    /** The snapshot after a replay leaves the CPU to the rest of the startup and to the reconnecting clients for this long. */
    private static final long SERVING_PAUSE_MILLIS = 1_000;

    /** A snapshot of this much data costs too little to wait. */
    private static final long SMALL_DATA_BYTES = 64 << 10;

    private static final long NOT_REQUESTED = Long.MAX_VALUE;
    private static final long NEVER = Long.MAX_VALUE;

    enum Reason {
        NONE,
        LOG_GROWTH,
        POSTPONED,
        LOG_REOPENED,
        LOG_FILES,
        REPLAY_BUDGET,
        REQUEST,
        FREE_SPACE
    }

    /** The decisions that depend on the free disk space. */
    interface Disk {
        /** Returns whether there is room for a snapshot that only shortens the replay, or serves backup and cleanup jobs. */
        boolean hasRoomForEarlySnapshot();

        /** Returns whether the server deletes old snapshots by itself. */
        boolean isPurged();

        /** Returns whether a purge needs a new snapshot to free the space of the log or, optionally, of deleted data. */
        boolean needsSnapshotToPurge(long loggedBytes, boolean countsDeletedData);

        /** Returns whether a purge should be able to delete so many bytes of log at any time, because the disk can fill suddenly. */
        boolean isWorthFreeing(long logBytes);
    }

    private final ReplicaState state;
    private final LogGrowthCounter logGrowth;
    private final SnapshotPolicy policy;
    private final Disk disk;
    private final Supplier<Role> role;
    private final BooleanSupplier usesBlocks;
    private final BooleanSupplier needsTooManyFiles;
    private final RandomGenerator random;
    private int transactionsWanted;
    private long requestedZxid = NOT_REQUESTED;

    // The time and the counters at the start of the newest snapshot.
    private long startedMillis = Long.MIN_VALUE;
    private long transactionsBefore;
    private long bytesBefore;
    private long changesBefore;

    /** The {@link ReplayBudget} for the newest snapshot, or for the recovered tree. */
    private ReplayBudget budget;

    /** Whether the log was replayed or truncated, and no snapshot has started since. */
    private boolean wasLogReopened;

    /** When the snapshot for that replay is due under {@link RestartRule#SNAPSHOT_WHEN_SERVING}. */
    private long afterReplayMillis = NEVER;

    /** When a postponed or interrupted snapshot can wait no longer. */
    private long postponedUntilMillis = NEVER;

    /** The zxid of the state when it was loaded from the storage. */
    private long recoveredZxid;

    /** The bytes that were logged before the start of the newest snapshot, and that no purge can delete. */
    private long pinnedBytes;

    /** The bytes in the log file that was current at that start. */
    private long lastFileBytes;

    /** Whether that snapshot has asked for a new log file. */
    private boolean hasRolled;

    /** Whether that snapshot has not been written. */
    private boolean isIncomplete;

    private long nextFileCheckMillis = Long.MIN_VALUE;

    /** Whether a check of the files has been skipped because it was too soon. */
    private boolean isFileCheckPending;

    /**
     * @param role supplies the server's role; a standalone server leads
     * @param usesBlocks whether the newest snapshot consists of blocks, which load faster
     * @param needsTooManyFiles whether a restart needs more log files than a cleanup job keeps
     */
    SnapshotSchedule(
            ReplicaState state,
            LogGrowthCounter logGrowth,
            SnapshotPolicy policy,
            Disk disk,
            Supplier<Role> role,
            BooleanSupplier usesBlocks,
            BooleanSupplier needsTooManyFiles,
            RandomGenerator random) {
        this.state = state;
        this.logGrowth = logGrowth;
        this.policy = policy;
        this.disk = disk;
        this.role = role;
        this.usesBlocks = usesBlocks;
        this.needsTooManyFiles = needsTooManyFiles;
        this.random = random;
        this.transactionsWanted = drawNext();
        this.budget = recoveredBudget();
        this.wasLogReopened = logGrowth.transactions() > 0;
        this.recoveredZxid = state.tree().lastZxid();
    }

    /** Returns why a snapshot is due now. */
    Reason reason(long nowMillis) {
        LogState log = logState();
        updateDeadlines(log, nowMillis);
        Reason reason = reasonFromLog(log, nowMillis);
        if (reason != Reason.NONE) {
            return reason;
        } else if (isRequestDue()) {
            return Reason.REQUEST;
        }
        boolean countsDeletedData = nowMillis - SHRINK_PAUSE_MILLIS >= startedMillis;
        boolean freesSpace = loggedTransactions() > 0 && disk.needsSnapshotToPurge(loggedBytes(), countsDeletedData);
        return freesSpace ? Reason.FREE_SPACE : reasonFromOldFiles(nowMillis);
    }

    private void updateDeadlines(LogState log, long nowMillis) {
        if (log == LogState.POSTPONED && postponedUntilMillis == NEVER && !hasRecoveredState()) {
            postponedUntilMillis = nowMillis + SnapshotPolicy.POSTPONE_MILLIS_MAX;
        }
        if (wasLogReopened && policy.restartRule() == RestartRule.SNAPSHOT_WHEN_SERVING) {
            Role current = role.get();
            afterReplayMillis = current == Role.LOOKING
                    ? NEVER
                    : Math.min(afterReplayMillis, nowMillis + pauseAfterReplayMillis(current));
        }
    }

    /**
     * A follower or observer of ZooKeeper takes no snapshot after a restart. If nothing purges, a crash loop of such a member must therefore
     * not add snapshots that are much larger than the log that they cover.
     */
    private long pauseAfterReplayMillis(Role current) {
        long dataBytes = state.snapshotBytes();
        if (dataBytes <= SMALL_DATA_BYTES) {
            return 0;
        }
        boolean wastesSpace = current != Role.LEADING && !disk.isPurged() && dataBytes > 2 * loggedBytes();
        return wastesSpace ? SnapshotPolicy.POSTPONE_MILLIS_MAX : SERVING_PAUSE_MILLIS;
    }

    /** Returns whether no transaction has been applied since recovery. That state is uncommitted if a member's data runs standalone. */
    boolean hasRecoveredState() {
        return state.tree().lastZxid() == recoveredZxid;
    }

    /** Returns why the log files from before the newest snapshot need another one. */
    private Reason reasonFromOldFiles(long nowMillis) {
        boolean mustWait = isIncomplete ? nowMillis - RETRY_PAUSE_MILLIS < startedMillis : loggedTransactions() == 0;
        isFileCheckPending = !mustWait && nowMillis < nextFileCheckMillis;
        if (mustWait || isFileCheckPending) {
            return Reason.NONE;
        }
        nextFileCheckMillis = nowMillis + FILE_CHECK_MILLIS;
        if (pinnedBytes > 0
                && (disk.isWorthFreeing(pinnedBytes)
                        || disk.needsSnapshotToPurge(pinnedBytes + loggedBytes(), false))) {
            return Reason.FREE_SPACE;
        }
        return policy.boundsLogFiles() && needsTooManyFiles.getAsBoolean() && disk.hasRoomForEarlySnapshot()
                ? Reason.LOG_FILES
                : Reason.NONE;
    }

    /** Returns when {@link #reason} must be called again: a snapshot waits, or the last write before a pause may have added a log file. */
    long nextDeadlineMillis(long nowMillis) {
        boolean isAwaited = policy.boundsLogFiles() && isFileCheckPending && nowMillis < nextFileCheckMillis;
        long dueMillis = Math.min(afterReplayMillis, postponedUntilMillis);
        return Math.min(isAwaited ? nextFileCheckMillis : NEVER, nowMillis < dueMillis ? dueMillis : NEVER);
    }

    /** Like {@link #reason}, but considers only the log since the start of the newest snapshot. */
    Reason reasonFromLog(long nowMillis) {
        return reasonFromLog(logState(), nowMillis);
    }

    private Reason reasonFromLog(LogState log, long nowMillis) {
        if (log == LogState.DUE) {
            return Reason.LOG_GROWTH;
        }
        Reason early = earlyReason(log, nowMillis);
        return early != Reason.NONE && disk.hasRoomForEarlySnapshot() ? early : Reason.NONE;
    }

    private Reason earlyReason(LogState log, long nowMillis) {
        if (wasLogReopened
                && (policy.restartRule() == RestartRule.SNAPSHOT_AT_ONCE || nowMillis >= afterReplayMillis)) {
            return Reason.LOG_REOPENED;
        } else if (log == LogState.SLOW_TO_REPLAY) {
            return Reason.REPLAY_BUDGET;
        }
        return nowMillis >= postponedUntilMillis ? Reason.POSTPONED : Reason.NONE;
    }

    private LogState logState() {
        return policy.logState(
                transactionsWanted, loggedTransactions(), loggedBytes(), state.snapshotBytes(), usedBudgetShare());
    }

    /** Requests a snapshot that includes a zxid. Requests that arrive during a traversal share the next snapshot. */
    void request(long zxid, boolean duringTraversal) {
        requestedZxid = (duringTraversal && hasRequest()) ? Math.max(requestedZxid, zxid) : zxid;
    }

    /** Renews the request for a snapshot that was aborted. */
    void retry(long zxid) {
        requestedZxid = Math.min(requestedZxid, zxid);
    }

    /** Ends the request if a snapshot at this zxid is recent enough, and returns whether it is. */
    boolean fulfillRequest(long zxid) {
        if (zxid < requestedZxid) {
            return false;
        }
        requestedZxid = NOT_REQUESTED;
        return true;
    }

    boolean hasRequest() {
        return requestedZxid != NOT_REQUESTED;
    }

    boolean isRequestDue() {
        return state.tree().lastZxid() >= requestedZxid;
    }

    /** Records that a snapshot of the current state has started, and whether it has asked for a new log file. */
    void started(long nowMillis, boolean rolls) {
        pinnedBytes += loggedBytes();
        lastFileBytes = loggedBytes() + (hasRolled ? 0 : lastFileBytes);
        hasRolled = rolls;
        isIncomplete = true;
        startedMillis = nowMillis;
        transactionsWanted = drawNext();
        transactionsBefore = logGrowth.transactions();
        bytesBefore = logGrowth.bytes();
        changesBefore = state.tree().changeCount();
        budget = new ReplayBudget(state.tree().nodeCount(), state.snapshotBytes());
        requestedZxid = NOT_REQUESTED;
        wasLogReopened = false;
        afterReplayMillis = NEVER;
        postponedUntilMillis = policy.restartRule() == RestartRule.SNAPSHOT_WHEN_SERVING
                ? nowMillis + SnapshotPolicy.POSTPONE_MILLIS_MAX
                : NEVER;
    }

    /**
     * Records that the newest snapshot has been written. Further calls have no effect.
     *
     * @param coversLastFile whether it includes all transactions before the roll
     */
    void written(boolean coversLastFile) {
        if (isIncomplete) {
            isIncomplete = false;
            postponedUntilMillis = NEVER;
            pinnedBytes = hasRolled && coversLastFile ? 0 : lastFileBytes;
        }
    }

    /** See {@link Snapshots#restart}. */
    void restart(long replayed, long replayedBytes) {
        transactionsBefore = logGrowth.transactions() - replayed;
        bytesBefore = logGrowth.bytes() - replayedBytes;
        changesBefore = 0;
        pinnedBytes = 0;
        lastFileBytes = 0;
        isIncomplete = false;
        wasLogReopened = replayed > 0;
        afterReplayMillis = NEVER;
        postponedUntilMillis = NEVER;
        recoveredZxid = state.tree().lastZxid();
        budget = recoveredBudget();
    }

    /** See {@link Snapshots#logTruncated}. */
    void logTruncated() {
        wasLogReopened |= loggedTransactions() > 0;
    }

    /** Returns the size of the log since the start of the newest snapshot. */
    long loggedBytes() {
        return logGrowth.bytes() - bytesBefore;
    }

    private long loggedTransactions() {
        return logGrowth.transactions() - transactionsBefore;
    }

    /** Returns whether a traversal that has captured this share of the tree is too slow for the {@link ReplayBudget}. */
    boolean isBehind(double capturedShare) {
        return ReplayBudget.isBehind(usedBudgetShare(), capturedShare);
    }

    /** Returns the estimated time to replay the log since the start of the newest snapshot, as a share of the budget. */
    private double usedBudgetShare() {
        DataTree tree = state.tree();
        long changes = tree.changeCount() - changesBefore;
        long replayNanos = ReplayBudget.replayNanos(loggedTransactions(), changes, loggedBytes(), tree.nodeCount());
        return (double) replayNanos / budget.nanos(usesBlocks.getAsBoolean());
    }

    /**
     * Returns the replay budget for the snapshot that recovery loaded. That snapshot's size is estimated from the
     * current tree, on the assumption that every replayed change added data.
     */
    private ReplayBudget recoveredBudget() {
        return new ReplayBudget(
                (int) Math.max(0, state.tree().nodeCount() - state.tree().changeCount()),
                Math.max(0, state.snapshotBytes() - loggedBytes()));
    }

    /**
     * Picks the number of transactions until the next snapshot, at random between half and all of the configured count,
     * so that members do not all write a snapshot at once.
     */
    private int drawNext() {
        int half = Math.max(1, policy.transactions() / 2);
        return half + random.nextInt(half);
    }
}
