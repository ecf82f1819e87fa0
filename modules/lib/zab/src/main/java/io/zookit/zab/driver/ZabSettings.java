package io.zookit.zab.driver;

import io.zookit.model.Zxid;

/**
 * The settings of the Zab state machine. Each {@code with} method returns a changed copy.
 *
 * @param serverId this server's id
 * @param reconfigEnabled whether this server adopts memberships from peers and accepts reconfig requests from clients
 *     ({@code reconfigEnabled})
 * @param observerMasters whether observers connect to followers instead of the leader
 */
public record ZabSettings(
        long serverId,
        Timing timing,
        Limits limits,
        boolean reconfigEnabled,
        boolean observerMasters,
        ObserverLimits observerLimits) {

    /** The heartbeat timeout of a node that offers neither heartbeats, member reports nor leader transfer, like Apache ZooKeeper. */
    public static final int NO_SUPERVISION = -1;

    /** An epoch ends this many transactions before its counter would overflow. */
    private static final long ROLLOVER_MARGIN = 1 << 20;

    /**
     * The time limits, in milliseconds.
     *
     * @param tick {@code tickTime}
     * @param init the limit for each of these steps: a quorum connects, accepts the epoch, and synchronizes ({@code initLimit})
     * @param sync how long a peer may be silent ({@code syncLimit})
     * @param resendMin the initial interval for resending votes; it doubles up to {@code resendMax}
     * @param heartbeat how long the leader may be silent before its followers replace it; 0 disables
     *     heartbeats, and {@link #NO_SUPERVISION} disables the whole protocol extension for heartbeats, member reports and
     *     leader transfer
     */
    public record Timing(int tick, long init, long sync, int resendMin, int resendMax, int heartbeat) {}

    /**
     * The size limits.
     *
     * @param historyTransactionsMax the maximum number of committed transactions kept in memory for learners
     *     ({@code commitLogCount})
     * @param historyBytesMax the maximum total size of those transactions
     * @param logSyncTransactionsMax the maximum number of transactions sent to a learner from the on-disk log, above which
     *     a snapshot is sent instead; 0 always selects the snapshot
     * @param linkBytesMax the maximum size of the committed transactions that a learner has not confirmed receiving,
     *     apart from the largest one
     * @param counterMax the counter of the last zxid of an epoch; a leader that reaches it steps down
     */
    public record Limits(
            int historyTransactionsMax,
            long historyBytesMax,
            long logSyncTransactionsMax,
            long linkBytesMax,
            long counterMax) {}

    /** Returns settings with the given values from the configuration file, and defaults for the rest. */
    public static ZabSettings of(long serverId, int tickMillis, long initTicks, long syncTicks) {
        Timing timing =
                new Timing(tickMillis, initTicks * tickMillis, syncTicks * tickMillis, 200, 60_000, NO_SUPERVISION);
        Limits limits = new Limits(500, 16 << 20, 100_000, 64 << 20, Zxid.COUNTER_MAX - ROLLOVER_MARGIN);
        return new ZabSettings(serverId, timing, limits, false, false, ObserverLimits.DEFAULT);
    }

    public ZabSettings withReconfig(boolean reconfigEnabled) {
        return new ZabSettings(serverId, timing, limits, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withObserverMasters(boolean observerMasters) {
        return new ZabSettings(serverId, timing, limits, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withObserverLimits(ObserverLimits observerLimits) {
        return new ZabSettings(serverId, timing, limits, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withHistory(int transactionsMax, long bytesMax, long logTransactionsMax) {
        Limits next = new Limits(transactionsMax, bytesMax, logTransactionsMax, limits.linkBytesMax, limits.counterMax);
        return new ZabSettings(serverId, timing, next, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withBounds(long linkBytesMax, long counterMax) {
        Limits next = new Limits(
                limits.historyTransactionsMax,
                limits.historyBytesMax,
                limits.logSyncTransactionsMax,
                linkBytesMax,
                counterMax);
        return new ZabSettings(serverId, timing, next, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withNotifications(int millisMin, int millisMax) {
        Timing next = new Timing(timing.tick, timing.init, timing.sync, millisMin, millisMax, timing.heartbeat);
        return new ZabSettings(serverId, next, limits, reconfigEnabled, observerMasters, observerLimits);
    }

    public ZabSettings withHeartbeatTimeout(int millis) {
        Timing next = new Timing(timing.tick, timing.init, timing.sync, timing.resendMin, timing.resendMax, millis);
        return new ZabSettings(serverId, next, limits, reconfigEnabled, observerMasters, observerLimits);
    }

    public boolean supervises() {
        return timing.heartbeat != NO_SUPERVISION;
    }
}
