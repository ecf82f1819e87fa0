package io.zookit.zab.storage;

import io.zookit.zab.driver.NodeClock;

/**
 * Detects stalled storage: a write is pending, and the storage has reported no progress for {@code syncLimit}. A server
 * with stalled storage cannot acknowledge transactions, although it still responds to pings.
 *
 * <p>The limit is doubled while an epoch is being saved, because that takes two fsyncs: of a file and of its directory.
 */
public final class StorageStallDetector {
    private final LocalLog log;
    private final Epochs epochs;
    private final NodeClock clock;
    private long progressMillis;
    private boolean declared;

    StorageStallDetector(NodeClock clock, LocalLog log, Epochs epochs) {
        this.log = log;
        this.epochs = epochs;
        this.clock = clock;
    }

    /** Advances the time. Idle time does not count toward a stall. */
    public void tick() {
        if (isIdle()) {
            progressMillis = clock.nowMillis();
        }
    }

    /** Records that the storage has made progress. */
    public void progressed() {
        progressMillis = clock.nowMillis();
        declared = false;
    }

    /** Treats the storage as stalled until it makes progress, although the time limit has not been reached. */
    public void declareStalled() {
        declared = true;
    }

    /** Returns for how long a write has been pending without progress. */
    public long waitMillis() {
        return isIdle() ? 0 : clock.nowMillis() - progressMillis;
    }

    public boolean isStalled() {
        return !isIdle() && (declared || clock.nowMillis() - progressMillis >= limitMillis());
    }

    /** Returns whether half of the time until a stall has passed. */
    public boolean isSlow() {
        return !isIdle() && clock.nowMillis() - progressMillis >= limitMillis() / 2;
    }

    private long limitMillis() {
        return epochs.areDurable() ? clock.syncMillis() : 2 * clock.syncMillis();
    }

    /**
     * Returns when the storage will be considered stalled if it makes no progress, or {@link Long#MAX_VALUE} if idle.
     */
    public long deadlineMillis() {
        return isIdle() ? Long.MAX_VALUE : progressMillis + limitMillis();
    }

    private boolean isIdle() {
        return log.isDurable() && epochs.areDurable();
    }
}
