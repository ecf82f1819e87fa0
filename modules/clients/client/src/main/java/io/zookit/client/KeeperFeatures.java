package io.zookit.client;

/**
 * The ClickHouse Keeper feature flags that the server of the current connection has announced. They are read on demand and discarded with the
 * connection, because the next server may lack the operations and would close the connection when it receives one.
 *
 * <p>Written by the I/O thread; readable from any thread.
 */
final class KeeperFeatures {
    /**
     * The mask for the recursive remove operation. All masks apply to the first two bytes of the server's feature
     * flags, read in big-endian order.
     */
    static final int REMOVE_RECURSIVE = 0x0800;

    /**
     * The mask for listing children with their stats and data. It includes the flag for filtered lists, because this
     * operation extends the filtered list operation.
     */
    static final int LIST_WITH_STAT_AND_DATA = 0x8020;

    static final int NONE = 0;

    private static final int UNKNOWN = -1;

    private volatile int flags = UNKNOWN;

    /** Returns whether the flags have been read on this connection. */
    boolean areKnown() {
        return flags != UNKNOWN;
    }

    /** Returns whether all flags of a mask have been announced on this connection. */
    boolean include(int mask) {
        int current = flags;
        return mask == NONE || (current != UNKNOWN && (current & mask) == mask);
    }

    void set(int announced) {
        flags = announced;
    }

    void reset() {
        flags = UNKNOWN;
    }
}
