package io.zookit.snapshotting;

import java.util.concurrent.TimeUnit;

/**
 * Bounds the log replay after a crash to the time that loading the snapshot takes, or five seconds if that is longer.
 * Both times are halved for a snapshot in blocks. {@link SnapshotPolicy#logState} exempts a log of few transactions.
 * Recovery from a crash replays everything logged since the start of the last completed snapshot, so the budget has two
 * parts: a snapshot is due when at most 70% of the budget is used, and the snapshot must be complete before the other
 * 30% is used.
 *
 * <p>Times are estimated from counts, so decisions do not depend on the load of the machine. The constants were measured
 * on two cores. On other hardware, loading and replay change by a similar factor.
 *
 * @param znodes the number of znodes in the snapshot
 * @param dataBytes the estimated size of the snapshot as records
 */
public record ReplayBudget(int znodes, long dataBytes) {
    private static final long MINIMUM_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long LOAD_NANOS_PER_ZNODE = 400;
    private static final long NANOS_PER_BYTE = 1;
    private static final long NANOS_PER_TRANSACTION = 500;
    private static final long NANOS_PER_CACHED_CHANGE = 500;
    private static final long NANOS_PER_CHANGE = 2_000;

    /** A tree of up to this many znodes mostly fits in the CPU caches, which makes changes cheaper. */
    private static final int CACHED_ZNODES_MAX = 200_000;

    /**
     * A snapshot is due at a random point between this minimum share of the budget and the maximum share, so that
     * members do not all write a snapshot at once.
     */
    private static final double DUE_SHARE_MIN = 0.55;

    private static final double DUE_SHARE_MAX = 0.7;

    /**
     * The share of the budget within which a snapshot's traversal of the tree must finish. The rest of the budget is
     * for writing the snapshot's last chunks.
     */
    private static final double TRAVERSAL_SHARE = 0.28;

    /** Blocks load faster than records by this factor, so their budget is smaller by the same factor. */
    private static final int BLOCKS_SPEEDUP = 2;

    /** Returns the longest acceptable replay after a snapshot in blocks or in records. */
    public long nanos(boolean blocks) {
        long nanos = Math.max(MINIMUM_NANOS, znodes * LOAD_NANOS_PER_ZNODE + dataBytes * NANOS_PER_BYTE);
        return blocks ? nanos / BLOCKS_SPEEDUP : nanos;
    }

    /**
     * Estimates the time to replay a part of the log.
     *
     * @param changes the number of znodes that the transactions create, change or delete
     * @param znodes the size of the tree
     */
    public static long replayNanos(long transactions, long changes, long bytes, int znodes) {
        return transactions * NANOS_PER_TRANSACTION
                + changes * (znodes <= CACHED_ZNODES_MAX ? NANOS_PER_CACHED_CHANGE : NANOS_PER_CHANGE)
                + bytes * NANOS_PER_BYTE;
    }

    /**
     * Returns whether a snapshot is due.
     *
     * @param usedShare the estimated time to replay the log written since the last snapshot started, as a share of the
     *     budget
     * @param jitter a random number from 0 to 1, drawn once for each snapshot
     */
    static boolean isDue(double usedShare, double jitter) {
        return usedShare >= DUE_SHARE_MIN + jitter * (DUE_SHARE_MAX - DUE_SHARE_MIN);
    }

    /**
     * Returns whether a traversal must speed up to finish within the budget.
     *
     * @param usedShare the estimated time to replay the log written since the traversal started, as a share of the
     *     budget
     * @param capturedShare the share of the snapshot that has been captured
     */
    public static boolean isBehind(double usedShare, double capturedShare) {
        return usedShare > capturedShare * TRAVERSAL_SHARE;
    }
}
