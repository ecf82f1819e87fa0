package io.zookit.wire;

/**
 * Encodes the origin (the cluster id in election votes) of an ensemble that {@code zkTool.sh force-quorum} created from
 * one member of another ensemble, or {@code restore --data} from a backup. The origin holds the first epoch of the new
 * ensemble, so every member can recognize data of the old ensemble by its zxid, even on a server that reports no origin.
 *
 * <p>The layout is a 16-bit tag, 17 random bits and the 31-bit epoch. Other origins are hashes. Such a hash is mistaken
 * for this layout only if it has the tag and its low bits are an epoch that the ensemble has already reached.
 */
public final class ForcedOrigin {
    private static final long TAG = 0xf0ceL << 48;
    private static final long TAG_MASK = 0xffffL << 48;
    private static final long EPOCH_MASK = Integer.MAX_VALUE;

    private ForcedOrigin() {}

    /** Returns a new origin for an ensemble that starts in the given epoch. */
    public static long of(int firstEpoch, long random) {
        return TAG | (random & ~TAG_MASK & ~EPOCH_MASK) | (firstEpoch & EPOCH_MASK);
    }

    /**
     * Returns the first epoch of a forced ensemble, or 0 for any other origin.
     *
     * @param currentEpoch an epoch that the ensemble with this origin has reached
     */
    public static long firstEpoch(long origin, long currentEpoch) {
        long epoch = origin & EPOCH_MASK;
        return (origin & TAG_MASK) == TAG && epoch <= currentEpoch ? epoch : 0;
    }
}
