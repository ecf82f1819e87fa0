package io.zookit.zab.storage;

import io.zookit.model.Zxid;

/**
 * Identifies the first {@linkplain io.zookit.wire.ClientWrites client write} in a server's transaction history. A history
 * without writes may be discarded if it conflicts with a history that has writes ({@code EmptyHistoryRule}).
 *
 * @param zxid an upper bound for the zxid of the first write; {@link #NO_ZXID} if there is no write
 * @param committed whether the write is known to be committed
 */
public record FirstWrite(long zxid, boolean committed) {
    /** The value of {@code zxid} for a history without a write. */
    public static final long NO_ZXID = Long.MAX_VALUE;

    /**
     * The value of {@code zxid} for a history whose first write is unknown. Such a history is assumed to contain
     * writes.
     */
    public static final long UNKNOWN_ZXID = 0;

    /**
     * Returns the first write of this server's own history. A write in epoch 0 always counts as committed, because that
     * epoch belongs to a standalone server, whose whole log is committed.
     *
     * @param floorZxid the newest transaction that is known to be committed
     */
    public static FirstWrite of(long zxid, long floorZxid) {
        return new FirstWrite(zxid, zxid != UNKNOWN_ZXID && (zxid <= floorZxid || Zxid.epoch(zxid) == 0));
    }

    public boolean exists() {
        return zxid != NO_ZXID;
    }
}
