package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import io.zookit.wire.Fork;

/**
 * A durable marker which records that this server's history has {@linkplain Fork forked}. Both branches have the same origin, so
 * without the marker the next election or synchronization would overwrite one of them.
 */
public final class ForkMark {
    /** The number of successive elections that must find an earlier epoch. A single one may have counted delayed votes. */
    private static final int EARLIER_EPOCHS_MAX = 3;

    private final LocalLog log;
    private final StorageEffects disk;
    private Fork fork = Fork.NONE;
    private boolean leaderIsIndependent;
    private int earlierEpochs;

    ForkMark(LocalLog log, StorageEffects disk) {
        this.log = log;
        this.disk = disk;
    }

    public void recovered(Fork stored) {
        fork = stored;
    }

    /** Returns whether a leader may neither truncate nor replace the log. */
    boolean protectsLog() {
        return fork != Fork.NONE;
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
        // The commit floor may lag, but any transaction proves that a quorum had entered its epoch.
        earlierEpochs = isIndependent && epoch < Zxid.epoch(log.lastZxid()) ? earlierEpochs + 1 : 0;
        if (earlierEpochs >= EARLIER_EPOCHS_MAX) {
            leaderRefused();
        }
    }

    /** Records that the history of the last elected leader does not continue this server's. */
    void leaderRefused() {
        if (leaderIsIndependent && log.firstWriteZxid() != FirstWrite.NO_ZXID) {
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
        save(Fork.NONE);
    }

    private void save(Fork next) {
        if (next != fork) {
            fork = next;
            disk.saveFork(next, log.lastZxid());
        }
    }
}
