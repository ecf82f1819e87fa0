package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.tree.PendingTree;
import io.zookit.tree.QuotaUsage;
import io.zookit.tree.QuotaValues;
import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;

/**
 * Enforces per-client limits and quotas. Used on the state thread.
 *
 * @param watchesPerConnection the maximum number of watches per connection; 0 for no limit
 * @param ephemeralsPerSession the maximum number of ephemeral znodes per session; 0 for no limit
 * @param enforceQuota whether a write that exceeds a hard quota fails
 * @param watchLimits the memory limits for watches
 * @param multiRead the limits for one multiRead
 * @param listener is notified of each violation
 */
public record RequestLimits(
        int watchesPerConnection,
        int ephemeralsPerSession,
        boolean enforceQuota,
        WatchLimits watchLimits,
        MultiReadLimits multiRead,
        LimitListener listener) {

    /**
     * Checks whether a client may set a watch. Setting an existing watch is always allowed. Returns OK or the error
     * code.
     */
    ErrorCode mayWatch(WatchTable<Caller> watches, String path, WatcherType type, Caller caller) {
        boolean fits = watchesPerConnection == 0
                || watches.watchCount(caller) < watchesPerConnection
                || watches.contains(path, caller, type);
        return fits ? checkWatchBytes(watches, path, type, caller) : tooManyWatches(caller);
    }

    /** Returns whether a new connection could restore a number of watches of a size, beside other watches. */
    boolean admitsWatches(int count, long bytes, long otherBytes) {
        return (watchesPerConnection == 0 || count <= watchesPerConnection)
                && watchLimits.exceededBy(bytes, bytes + otherBytes) == null;
    }

    private ErrorCode checkWatchBytes(WatchTable<Caller> watches, String path, WatcherType type, Caller caller) {
        Limit exceeded = watchLimits.exceededBy(watches, path, type, caller);
        if (exceeded == null) {
            return ErrorCode.OK;
        }
        listener.exceeded(
                exceeded,
                () -> "watch memory limit reached: session 0x" + Long.toHexString(caller.sessionId()) + " uses "
                        + watches.bytes(caller) + " bytes, all sessions use " + watches.bytes()
                        + "; refused a watch on a path of " + path.length() + " characters");
        // Unlike a quota, this limit applies by default, so every client must be able to decode its error.
        return caller.isZookitClient() ? ErrorCode.QUOTA_EXCEEDED : CapacityError.DEFAULT;
    }

    /**
     * Checks a multiRead against its limits. Returns OK or, as Apache ZooKeeper does, BAD_ARGUMENTS.
     *
     * @param reads the number of reads in the request
     * @param responseBytes the size of the data and child names that they would return
     */
    public ErrorCode mayMultiRead(int reads, long responseBytes, Caller caller) {
        boolean tooMany = multiRead.maxOps() > 0 && reads > multiRead.maxOps();
        boolean tooLarge = multiRead.maxResponseBytes() > 0 && responseBytes > multiRead.maxResponseBytes();
        if (!tooMany && !tooLarge) {
            return ErrorCode.OK;
        }
        listener.exceeded(
                tooMany ? Limit.MULTI_READ_OPS : Limit.MULTI_READ_BYTES,
                () -> "multiRead too large: session 0x" + Long.toHexString(caller.sessionId()) + ", " + reads
                        + " reads, " + responseBytes + " response bytes; refused");
        return ErrorCode.BAD_ARGUMENTS;
    }

    private ErrorCode tooManyWatches(Caller caller) {
        listener.exceeded(
                Limit.WATCHES,
                () -> "session 0x" + Long.toHexString(caller.sessionId()) + " has " + watchesPerConnection
                        + " watches; refused another");
        return ErrorCode.QUOTA_EXCEEDED;
    }

    /** Checks whether a session may own one more ephemeral znode. Returns OK or the error code. */
    ErrorCode mayOwnOneMore(PendingTree pending, long sessionId) {
        if (ephemeralsPerSession == 0 || pending.ephemeralCount(sessionId) < ephemeralsPerSession) {
            return ErrorCode.OK;
        }
        listener.exceeded(
                Limit.EPHEMERALS,
                () -> "session 0x" + Long.toHexString(sessionId) + " has " + ephemeralsPerSession
                        + " ephemeral znodes; refused another");
        return ErrorCode.QUOTA_EXCEEDED;
    }

    /**
     * Checks a change against the quota that covers a znode, and returns OK or the error code. Exceeding a soft limit
     * only logs a warning, as does exceeding a hard limit that is not enforced. If both a soft and a hard limit are
     * set, only the hard limit is checked.
     *
     * @param countAdded the number of znodes added, 0 or 1
     * @param bytesAdded the change in data size, which may be negative
     */
    ErrorCode quota(PendingTree pending, String path, int countAdded, long bytesAdded) {
        QuotaUsage use = pending.quota(path);
        if (use == null) {
            return ErrorCode.OK;
        }
        QuotaValues limits = use.limits();
        ErrorCode byCount = countAdded == 0
                ? ErrorCode.OK
                : checkQuota(use.path(), "count", use.count() + countAdded, limits.count(), limits.countHardLimit());
        if (byCount != ErrorCode.OK || bytesAdded == 0) {
            return byCount;
        }
        return checkQuota(use.path(), "bytes", use.bytes() + bytesAdded, limits.bytes(), limits.byteHardLimit());
    }

    private ErrorCode checkQuota(String path, String unit, long resulting, long soft, long hard) {
        boolean isHard = hard != QuotaValues.NONE;
        long allowed = isHard ? hard : soft;
        if (allowed <= QuotaValues.NONE || resulting <= allowed) {
            return ErrorCode.OK;
        }
        boolean refused = isHard && enforceQuota;
        listener.exceeded(
                refused ? Limit.HARD_QUOTA : Limit.QUOTA,
                () -> "quota of " + path + " exceeded: " + unit + " " + resulting + ", " + (isHard ? "hard" : "soft")
                        + " limit " + allowed + (refused ? "; refused" : "; allowed"));
        if (refused) {
            listener.quotaRefused(path);
        }
        return refused ? ErrorCode.QUOTA_EXCEEDED : ErrorCode.OK;
    }
}
