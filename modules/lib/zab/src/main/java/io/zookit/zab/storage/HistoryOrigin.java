package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import io.zookit.wire.ForcedOrigin;

/**
 * Computes the <em>origin</em> of a transaction history: a hash of its first transaction header, which serves as a
 * cluster id. Servers compare origins to detect that their data comes from different ensembles. Zxids are not enough
 * for that, because every ensemble starts with the same zxids. The first header is unique, because it contains a
 * session id and a timestamp.
 *
 * <p>A server with committed data appends the origin to the member list in its votes, as a comment that servers without
 * this extension ignore. A server that does not know its origin still sends the comment, with {@link #UNKNOWN}, because
 * the comment also signals that the sender has committed data.
 */
public final class HistoryOrigin {
    /**
     * The value for an unknown origin. It applies if the history is empty, or if its first transaction is no longer in
     * the log and no other member has reported the origin.
     */
    public static final long UNKNOWN = 0;

    /** The length of a transaction header. */
    private static final int HEADER_BYTES = 32;

    /** The constants of the 64-bit FNV-1a hash. */
    private static final long HASH_BASIS = 0xcbf29ce484222325L;

    private static final long HASH_PRIME = 0x100000001b3L;

    private HistoryOrigin() {}

    /** Returns the origin of a history that starts with the given transaction; never {@link #UNKNOWN}. */
    public static long of(byte[] firstRecord) {
        long hash = HASH_BASIS;
        for (int i = 0; i < Math.min(HEADER_BYTES, firstRecord.length); i++) {
            hash = (hash ^ (firstRecord[i] & 0xff)) * HASH_PRIME;
        }
        return hash == UNKNOWN ? HASH_BASIS : hash;
    }

    /**
     * Returns whether a history belongs to the ensemble from which a {@linkplain ForcedOrigin forced} one was created.
     *
     * @param lastZxid the end of the history in question
     * @param origin the origin of an ensemble that may have been forced
     * @param epoch an epoch that the ensemble with that origin has reached
     */
    public static boolean predates(long lastZxid, long origin, long epoch) {
        return lastZxid > 0 && Zxid.epoch(lastZxid) < ForcedOrigin.firstEpoch(origin, epoch);
    }
}
