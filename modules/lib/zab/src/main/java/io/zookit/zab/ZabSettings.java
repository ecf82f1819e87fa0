package io.zookit.zab;

import io.zookit.model.Zxid;
import java.util.function.Consumer;

/**
 * The timeouts and limits of the Zab state machine.
 *
 * @param serverId this server's id
 * @param tickTimeMillis the length of a tick ({@code tickTime})
 * @param initLimitTicks the time limit for each of these steps: a quorum connects, accepts the epoch, and synchronizes
 *     ({@code initLimit})
 * @param syncLimitTicks how long a peer may be silent ({@code syncLimit})
 * @param reconfigEnabled whether this server adopts memberships from peers and accepts reconfig requests from clients
 *     ({@code reconfigEnabled})
 * @param electionSilenceMillis how long to wait for a better vote after a quorum agrees; skipped if all connected
 *     voters agree
 * @param notificationMillisMin the initial interval for resending votes; it doubles up to {@code notificationMillisMax}
 * @param retryMillisMin the initial delay after a failed attempt to lead or follow; it doubles up to
 *     {@code retryMillisMax}
 * @param historyTransactionsMax the maximum number of committed transactions kept in memory for learners
 *     ({@code commitLogCount})
 * @param historyBytesMax the maximum total size of those transactions
 * @param logSyncTransactionsMax the maximum number of transactions sent to a learner from the on-disk log, above which
 *     a snapshot is sent instead; 0 always selects the snapshot
 * @param linkBytesMax the maximum number of bytes that a learner has been sent but has not confirmed receiving; a
 *     learner that exceeds it is disconnected
 * @param counterMax the counter of the last zxid of an epoch; a leader that reaches it steps down
 * @param heartbeatTimeoutMillis how long the leader may be silent before its followers replace it; 0 disables
 *     heartbeats, and {@link #NO_SUPERVISION} disables the whole protocol extension for heartbeats, member reports and
 *     leader transfer
 * @param observerMasters whether observers connect to followers instead of the leader
 * @param observerLimits the limits on the load that observers cause when they connect
 */
public record ZabSettings(
        long serverId,
        int tickTimeMillis,
        int initLimitTicks,
        int syncLimitTicks,
        boolean reconfigEnabled,
        int electionSilenceMillis,
        int notificationMillisMin,
        int notificationMillisMax,
        int retryMillisMin,
        int retryMillisMax,
        int historyTransactionsMax,
        long historyBytesMax,
        long logSyncTransactionsMax,
        long linkBytesMax,
        long counterMax,
        int heartbeatTimeoutMillis,
        boolean observerMasters,
        ObserverLimits observerLimits) {
    /** The heartbeat timeout of a node that offers neither heartbeats, member reports nor leader transfer, like Apache ZooKeeper. */
    public static final int NO_SUPERVISION = -1;

    /** An epoch ends this many transactions before its counter would overflow. */
    private static final long ROLLOVER_MARGIN = 1 << 20;

    /** Returns settings with the given values from the configuration file, and defaults for the rest. */
    public static ZabSettings of(long serverId, int tickTimeMillis, int initLimitTicks, int syncLimitTicks) {
        return new ZabSettings(
                serverId,
                tickTimeMillis,
                initLimitTicks,
                syncLimitTicks,
                false,
                50,
                200,
                60_000,
                50,
                2_000,
                500,
                16 << 20,
                100_000,
                64 << 20,
                Zxid.COUNTER_MAX - ROLLOVER_MARGIN,
                NO_SUPERVISION,
                false,
                ObserverLimits.DEFAULT);
    }

    /** Returns a copy for another server. */
    public ZabSettings withServerId(long serverId) {
        return with(copy -> copy.serverId = serverId);
    }

    /** Returns a copy with other limits for the history that is kept and sent to learners. */
    public ZabSettings withHistory(int transactionsMax, long bytesMax, long logTransactionsMax) {
        return with(copy -> {
            copy.historyTransactionsMax = transactionsMax;
            copy.historyBytesMax = bytesMax;
            copy.logSyncTransactionsMax = logTransactionsMax;
        });
    }

    /** Returns a copy with other intervals for resending votes. */
    public ZabSettings withNotifications(int millisMin, int millisMax) {
        return with(copy -> {
            copy.notificationMillisMin = millisMin;
            copy.notificationMillisMax = millisMax;
        });
    }

    /** Returns a copy with other limits for unconfirmed bytes and for the zxid counter. */
    public ZabSettings withBounds(long linkBytesMax, long counterMax) {
        return with(copy -> {
            copy.linkBytesMax = linkBytesMax;
            copy.counterMax = counterMax;
        });
    }

    /** Returns a copy with reconfiguration enabled or disabled. */
    public ZabSettings withReconfig(boolean reconfigEnabled) {
        return with(copy -> copy.reconfigEnabled = reconfigEnabled);
    }

    /** Returns a copy with observer masters enabled or disabled. */
    public ZabSettings withObserverMasters(boolean observerMasters) {
        return with(copy -> copy.observerMasters = observerMasters);
    }

    /** Returns a copy with other limits for observers. */
    public ZabSettings withObserverLimits(ObserverLimits observerLimits) {
        return with(copy -> copy.observerLimits = observerLimits);
    }

    /** Returns a copy with another heartbeat timeout. */
    public ZabSettings withHeartbeatTimeout(int heartbeatTimeoutMillis) {
        return with(copy -> copy.heartbeatTimeoutMillis = heartbeatTimeoutMillis);
    }

    private ZabSettings with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return copy.settings();
    }

    boolean supervises() {
        return heartbeatTimeoutMillis != NO_SUPERVISION;
    }

    long initMillis() {
        return (long) initLimitTicks * tickTimeMillis;
    }

    long syncMillis() {
        return (long) syncLimitTicks * tickTimeMillis;
    }

    /** A mutable copy of the settings that the {@code with} methods change. */
    private static final class Copy {
        private final ZabSettings original;
        long serverId;
        boolean reconfigEnabled;
        int notificationMillisMin;
        int notificationMillisMax;
        int historyTransactionsMax;
        long historyBytesMax;
        long logSyncTransactionsMax;
        long linkBytesMax;
        long counterMax;
        int heartbeatTimeoutMillis;
        boolean observerMasters;
        ObserverLimits observerLimits;

        Copy(ZabSettings original) {
            this.original = original;
            serverId = original.serverId;
            reconfigEnabled = original.reconfigEnabled;
            notificationMillisMin = original.notificationMillisMin;
            notificationMillisMax = original.notificationMillisMax;
            historyTransactionsMax = original.historyTransactionsMax;
            historyBytesMax = original.historyBytesMax;
            logSyncTransactionsMax = original.logSyncTransactionsMax;
            linkBytesMax = original.linkBytesMax;
            counterMax = original.counterMax;
            heartbeatTimeoutMillis = original.heartbeatTimeoutMillis;
            observerMasters = original.observerMasters;
            observerLimits = original.observerLimits;
        }

        ZabSettings settings() {
            return new ZabSettings(
                    serverId,
                    original.tickTimeMillis,
                    original.initLimitTicks,
                    original.syncLimitTicks,
                    reconfigEnabled,
                    original.electionSilenceMillis,
                    notificationMillisMin,
                    notificationMillisMax,
                    original.retryMillisMin,
                    original.retryMillisMax,
                    historyTransactionsMax,
                    historyBytesMax,
                    logSyncTransactionsMax,
                    linkBytesMax,
                    counterMax,
                    heartbeatTimeoutMillis,
                    observerMasters,
                    observerLimits);
        }
    }
}
