package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import io.zookit.wire.Branches;
import io.zookit.wire.Fork;
import io.zookit.zab.driver.NodeClock;

/**
 * A durable marker which records that this server's history has {@linkplain Fork forked}. Both branches have the same origin, so
 * without the marker the next election or synchronization would overwrite one of them.
 *
 * <p>The marker is copied with the files. The {@link Branches} show whether a leader continues such a copy. They outlast the marker and
 * spread to learners, because a copy may join much later.
 */
public final class ForkMark {
    /** The number of successive elections that must find an earlier epoch. A single one may have counted delayed votes. */
    private static final int EARLIER_EPOCHS_MAX = 3;

    private final NodeClock clock;
    private final LocalLog log;
    private final StorageEffects disk;
    private Fork fork = Fork.NONE;
    private Branches branches;

    /** Whether the current leader is known to have this server's whole history. */
    private boolean leaderContinues;

    /** Whether the current leader is known to have another transaction at this server's last zxid. */
    private boolean leaderDiffers;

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
        this.branches = stored.branches();
        recovered(stored.fork());
    }

    void recovered(Fork stored) {
        fork = stored;
        markedEpoch = Zxid.epoch(log.lastZxid());
    }

    /** Returns whether the current leader may neither remove nor add transactions of an epoch. */
    boolean protects(long epoch) {
        return isMarked() && (epoch == markedEpoch || leaderDiffers) && !leaderContinues;
    }

    public boolean isMarked() {
        return fork != Fork.NONE;
    }

    public Branches branches() {
        return branches;
    }

    /** Returns whether a history with these branches is known to include this server's. */
    public boolean isContinuedBy(Branches other) {
        return branches.agreeAt(log.lastZxid(), other);
    }

    /** Limits the branches to the log before a vote reports them. A standalone run or an interrupted synchronization leaves them ahead. */
    public void electionStarted() {
        adopt(branches.upTo(log.lastZxid()));
    }

    /**
     * Saves a leader's branches before its transactions if they fit this log, so that an interrupted synchronization can resume.
     *
     * @param lacksRun whether the leader has found another transaction where a run of this server with writes starts
     */
    public void synchronizesWith(Branches ofLeader, boolean lacksRun) {
        leaderContinues = isContinuedBy(ofLeader);
        leaderDiffers = lacksRun || branches.differAt(log.lastZxid(), ofLeader);
        if (leaderContinues || log.lastZxid() == 0) {
            adopt(ofLeader);
        }
    }

    /** Saves the branches of a history that has become this server's. */
    public void adopt(Branches next) {
        if (!next.all().equals(branches.all())) {
            branches = next;
            disk.saveBranches(next);
        }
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
            recordConflict();
        }
    }

    /** Records that other voters have continued without this history. This server then neither votes nor follows. */
    public void recordConflict() {
        save(Fork.CONFLICT);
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
