package io.zookit.backup;

import io.zookit.model.SequenceNumbers;
import org.jspecify.annotations.Nullable;

/**
 * Options of a restore.
 *
 * @param place the path to which the root of the backup is restored; {@code null} for its original path
 * @param only the root of the one subtree to restore; {@code null} for everything
 * @param withAcls whether znodes get the ACLs of the backup; otherwise new znodes are open to everyone
 * @param overwriting whether existing znodes get the data and ACLs of the backup; otherwise they prevent the restore
 * @param numbersMax the maximum number of temporary children that are created to advance sequence counters, on servers that cannot set a counter directly
 * @param epochMargin the amount by which the target's epoch is raised above the backup's epoch; 0 leaves the target's
 *     epoch unchanged. With {@code null} the margin is {@link #EPOCH_MARGIN}, and an ensemble that holds data and is
 *     already ahead of the backup is left unchanged.
 * @param versionMargin the amount added to the data version of each znode that was ever modified
 * @param counterMargin the amount added to each sequence counter above 0, if the servers are Zookit's
 */
public record RestoreOptions(
        @Nullable String place,
        @Nullable String only,
        boolean withAcls,
        boolean overwriting,
        long numbersMax,
        @Nullable Integer epochMargin,
        int versionMargin,
        int counterMargin) {
    /** The default epoch margin. */
    public static final int EPOCH_MARGIN = 1_000;
    /** The default version margin. */
    public static final int VERSION_MARGIN = SequenceNumbers.RESTORE_MARGIN;

    /** The default margin of a sequence counter. */
    public static final int COUNTER_MARGIN = SequenceNumbers.RESTORE_MARGIN;

    /**
     * @throws IllegalArgumentException if a margin is negative
     */
    public RestoreOptions {
        if ((epochMargin != null && epochMargin < 0) || versionMargin < 0 || counterMargin < 0) {
            throw new IllegalArgumentException(
                    "--epoch-margin, --version-margin and --counter-margin must not be negative");
        }
    }
}
