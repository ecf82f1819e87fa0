package io.zookit.wire;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import org.jspecify.annotations.Nullable;

/**
 * A transaction as it is stored in the log.
 *
 * @param header the session, cxid, zxid and time
 * @param txn the change
 * @param digest the digest of the whole tree after the change, or {@code null} if none was recorded
 */
public record LoggedTxn(TxnHeader header, Txn txn, @Nullable Digest digest) {
    /**
     * A tree digest and the version of its algorithm.
     *
     * @param version 2 in current servers; digests of different versions cannot be compared
     * @param value the sum over all znodes, modulo 2^64
     */
    public record Digest(int version, long value) {
        /** The version of the algorithm that this server uses. */
        public static final int CURRENT_VERSION = 2;

        /** The value for a tree with only the built-in znodes. */
        public static final long OF_EMPTY_TREE = 1_371_985_504L;
    }
}
