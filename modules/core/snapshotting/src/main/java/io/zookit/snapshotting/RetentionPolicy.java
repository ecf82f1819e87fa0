package io.zookit.snapshotting;

/**
 * Determines what a purge keeps: the newest snapshots and their log for recovery, and older files as <em>history</em>.
 *
 * @param snapshots the number of newest valid snapshots to keep, or 0 to disable purging
 * @param historyMillis how far back the history should reach, or 0 to keep no older files
 * @param historyBytes the disk space that the older files may use, or {@link #AUTOMATIC}
 * @param onRequest whether the policy applies only when an operator asks for a purge
 */
public record RetentionPolicy(int snapshots, long historyMillis, long historyBytes, boolean onRequest) {
    /** A budget of a quarter of the spare disk space, and at most 4 GiB. */
    public static final long AUTOMATIC = -1;

    /** Disables purging. */
    public static final RetentionPolicy KEEP_ALL = ofCount(0);

    private static final int AUTOMATIC_SHARE = 4;
    private static final long AUTOMATIC_BYTES_MAX = 4L << 30;

    /** Creates a policy that the server applies by itself. */
    public RetentionPolicy(int snapshots, long historyMillis, long historyBytes) {
        this(snapshots, historyMillis, historyBytes, false);
    }

    /** Returns a policy that keeps only the newest snapshots and their log. */
    public static RetentionPolicy ofCount(int snapshots) {
        return new RetentionPolicy(snapshots, 0, 0);
    }

    /** Returns whether the server purges by itself. */
    public boolean purges() {
        return snapshots > 0 && !onRequest;
    }

    /**
     * Returns the disk space that the history may use.
     *
     * @param spareBytes the space that the server does not need for anything else; may be negative
     */
    long budgetBytes(long spareBytes) {
        long spare = Math.max(0, spareBytes);
        return historyBytes == AUTOMATIC
                ? Math.min(AUTOMATIC_BYTES_MAX, spare / AUTOMATIC_SHARE)
                : Math.min(historyBytes, spare);
    }
}
