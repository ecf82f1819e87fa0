package io.zookit.operation;

import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The memory limits for watches.
 *
 * <p>A part of the total is reserved for connections with few watches, so that heavy users cannot lock them out.
 * Exhausting the reserve takes 128 connections, about twice the default connection limit per address.
 *
 * @param connectionBytes the limit for one connection; 0 for no limit, or -1 for one that depends on the total
 * @param totalBytes the limit for all connections together; 0 for no limit, or -1 for {@code poolBytes}
 * @param poolBytes supplies the memory that the data and the connections currently leave for watches
 */
public record WatchLimits(long connectionBytes, long totalBytes, LongSupplier poolBytes) {
    /** No limits. */
    public static final WatchLimits UNLIMITED = new WatchLimits(0, 0);

    /** The memory for watches in the pool, divided by this number, is reserved for connections with few watches. */
    public static final int POOL_RESERVE_DIVISOR = 16;

    private static final int RESERVE_DIVISOR = 4;

    private static final int RESERVE_CONNECTIONS = 128;

    /** In the pool, a connection may hold this multiple of what it leaves for other heavy users. */
    private static final int UNUSED_FACTOR = 8;

    /** Creates limits with a fixed total. */
    public WatchLimits(long connectionBytes, long totalBytes) {
        this(connectionBytes, totalBytes, () -> totalBytes);
    }

    /** Returns the limit that a watch would exceed, or {@code null} if it fits. An existing watch always fits. */
    @Nullable
    Limit exceededBy(WatchTable<Caller> watches, String path, WatcherType type, Caller caller) {
        if (connectionBytes <= 0 && totalBytes == 0) {
            return null;
        }
        WatchTable.Cost cost = watches.cost(path, caller, type);
        if (cost.watcherBytes() == 0) {
            return null;
        }
        return exceededBy(watches.bytes(caller) + cost.watcherBytes(), watches.bytes() + cost.tableBytes());
    }

    /** Returns the limit that these bytes of one connection and of all connections exceed, or {@code null}. */
    @Nullable
    Limit exceededBy(long own, long all) {
        long ownMax = connectionBytes < 0 ? totalBytes / 2 : connectionBytes;
        if (ownMax > 0 && own > ownMax) {
            return Limit.CONNECTION_WATCH_BYTES;
        }
        if (totalBytes < 0) {
            return exceededInPool(own, all);
        }
        long reserve = totalBytes / RESERVE_DIVISOR;
        long available = own <= reserve / RESERVE_CONNECTIONS ? totalBytes : totalBytes - reserve;
        return totalBytes != 0 && all > available ? Limit.WATCH_BYTES : null;
    }

    private @Nullable Limit exceededInPool(long own, long all) {
        long total = poolBytes.getAsLong();
        long reserve = total / POOL_RESERVE_DIVISOR;
        if (own <= reserve / RESERVE_CONNECTIONS) {
            return all > total ? Limit.WATCH_BYTES : null;
        }
        long unused = total - reserve - all;
        if (unused < 0) {
            return Limit.WATCH_BYTES;
        }
        return connectionBytes < 0 && own / UNUSED_FACTOR > unused ? Limit.CONNECTION_WATCH_BYTES : null;
    }
}
