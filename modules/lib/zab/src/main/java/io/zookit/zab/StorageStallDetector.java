package io.zookit.zab;

/**
 * Detects stalled storage: a write is pending, and the storage has reported no progress for {@code syncLimit}. A server
 * with stalled storage cannot acknowledge transactions, although it still responds to pings.
 *
 * <p>The limit is doubled while an epoch is being saved, because that takes two fsyncs: of a file and of its directory.
 */
final class StorageStallDetector {
    private final LocalLog log;
    private final Epochs epochs;
    private final long syncMillis;
    private long movedMillis;
    private boolean declared;

    StorageStallDetector(ZabSettings settings, LocalLog log, Epochs epochs) {
        this.log = log;
        this.epochs = epochs;
        this.syncMillis = settings.syncMillis();
    }

    /** Advances the time. Idle time does not count toward a stall. */
    void tick(long nowMillis) {
        if (isIdle()) {
            movedMillis = nowMillis;
        }
    }

    /** Records that the storage has made progress. */
    void moved(long nowMillis) {
        movedMillis = nowMillis;
        declared = false;
    }

    /** Treats the storage as stalled until it makes progress, although the time limit has not been reached. */
    void declareStalled() {
        declared = true;
    }

    /** Returns for how long a write has been pending without progress. */
    long waitMillis(long nowMillis) {
        return isIdle() ? 0 : nowMillis - movedMillis;
    }

    boolean hangs(long nowMillis) {
        return !isIdle() && (declared || nowMillis - movedMillis >= limitMillis());
    }

    /** Returns whether half of the time until a stall has passed. */
    boolean isSlow(long nowMillis) {
        return !isIdle() && nowMillis - movedMillis >= limitMillis() / 2;
    }

    private long limitMillis() {
        return epochs.areDurable() ? syncMillis : 2 * syncMillis;
    }

    /**
     * Returns when the storage will be considered stalled if it makes no progress, or {@link Long#MAX_VALUE} if idle.
     */
    long deadlineMillis() {
        return isIdle() ? Long.MAX_VALUE : movedMillis + limitMillis();
    }

    private boolean isIdle() {
        return log.isDurable() && epochs.areDurable();
    }
}
