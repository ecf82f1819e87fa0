package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import io.zookit.wire.Fork;
import io.zookit.zab.driver.NodeClock;

/**
 * A durable marker which records that this server's history has {@linkplain Fork forked}. Both branches have the same origin, so
 * without the marker the next election or synchronization would overwrite one of them.
 */
public final class ForkMark {
    /** The number of successive elections that must find an earlier epoch. A single one may have counted delayed votes. */
    private static final int EARLIER_EPOCHS_MAX = 3;

    private final NodeClock clock;
    private final LocalLog log;
    private final StorageEffects disk;
    private Fork fork = Fork.NONE;
    private boolean leaderIsIndependent;
    private int earlierEpochs;
    private long leaderEpoch;
    /** The epoch in which the marked history ends. */
    private long markedEpoch;

    private long firstRefusalMillis = Long.MAX_VALUE;

    ForkMark(NodeClock clock, LocalLog log, StorageEffects disk, StoredState stored) {
        this.clock = clock;
        this.log = log;
        this.disk = disk;
        recovered(stored.fork());
    }

    void recovered(Fork stored) {
        fork = stored;
        markedEpoch = Zxid.epoch(log.lastZxid());
    }

    /** Returns whether a marked history ends in an epoch. A leader may then neither remove nor add transactions of that epoch. */
    boolean endsIn(long epoch) {
        return fork != Fork.NONE && epoch == markedEpoch;
    }

    public boolean isConflict() {
        return fork == Fork.CONFLICT;
    }

    /**
     * Records the result of an election.
     *
     * @param isIndependent whether a quorum of the other voters has just reported the leader, and it may have client writes
     * @param epoch the epoch that they have reported
     */
    public void leaderFound(boolean isIndependent, long epoch) {
        leaderIsIndependent = isIndependent;
        leaderEpoch = epoch;
        // The commit floor may lag, but any transaction proves that a quorum had entered its epoch.
        earlierEpochs = isIndependent && epoch < Zxid.epoch(log.lastZxid()) ? earlierEpochs + 1 : 0;
        if (earlierEpochs >= EARLIER_EPOCHS_MAX) {
            leaderRefused();
        }
    }

    /** Records that the history of the last elected leader does not continue this server's. */
    void leaderRefused() {
        firstRefusalMillis = Math.min(firstRefusalMillis, clock.nowMillis());
        // An Apache ZooKeeper leader offers only what it has applied, which can briefly lag behind its own commits.
        boolean mayCatchUp = fork == Fork.NONE
                && leaderEpoch == Zxid.epoch(log.lastZxid())
                && clock.nowMillis() - firstRefusalMillis < clock.syncMillis();
        if (leaderIsIndependent && !mayCatchUp && log.firstWriteZxid() != FirstWrite.NO_ZXID) {
            save(Fork.CONFLICT);
        }
    }

    /** Lets this server vote again, because the other history is gone. Its log stays protected until it serves. */
    public void resolveConflict() {
        save(Fork.STANDALONE);
    }

    /** Removes the marker, because a quorum has this history. */
    public void clear() {
        earlierEpochs = 0;
        firstRefusalMillis = Long.MAX_VALUE;
        save(Fork.NONE);
    }

    private void save(Fork next) {
        if (next != fork) {
            recovered(next);
            disk.saveFork(next, log.lastZxid());
        }
    }
}
