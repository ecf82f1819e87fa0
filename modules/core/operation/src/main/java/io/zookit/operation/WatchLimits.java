package io.zookit.operation;

import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import org.jspecify.annotations.Nullable;

/**
 * The memory limits for watches.
 *
 * <p>A quarter of the total limit is reserved for connections with few watches, so that heavy users cannot lock them
 * out. A connection qualifies while it uses at most 1/512 of the total limit. Exhausting the reserve therefore takes
 * 128 connections, about twice the default connection limit per address.
 *
 * @param connectionBytes the limit for one connection; 0 for no limit
 * @param totalBytes the limit for all connections together; 0 for no limit
 */
public record WatchLimits(long connectionBytes, long totalBytes) {
    /** No limits. */
    public static final WatchLimits UNLIMITED = new WatchLimits(0, 0);

    private static final int RESERVE_DIVISOR = 4;
    private static final int SMALL_CONNECTION_DIVISOR = 512;

    /** Returns the limit that a watch would exceed, or {@code null} if it fits. An existing watch always fits. */
    @Nullable
    Limit exceededBy(WatchTable<Caller> watches, String path, WatcherType type, Caller caller) {
        if (connectionBytes == 0 && totalBytes == 0) {
            return null;
        }
        WatchTable.Cost cost = watches.cost(path, caller, type);
        if (cost.watcherBytes() == 0) {
            return null;
        }
        long own = watches.bytes(caller) + cost.watcherBytes();
        if (connectionBytes != 0 && own > connectionBytes) {
            return Limit.CONNECTION_WATCH_BYTES;
        }
        boolean small = own <= totalBytes / SMALL_CONNECTION_DIVISOR;
        long available = small ? totalBytes : totalBytes - totalBytes / RESERVE_DIVISOR;
        return totalBytes != 0 && watches.bytes() + cost.tableBytes() > available ? Limit.WATCH_BYTES : null;
    }
}
