package io.zookit.zab.storage;

import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;

/** This server's durable state, how much of it the disk has confirmed, and how much of the log is committed. */
public final class LocalStorage {
    private final ZabEffects effects;
    private final StorageEffects disk;
    private final LocalLog log;
    private final Epochs epochs;
    private final SyncMark syncMark;
    private final CommitFloor floor;
    private final ForkMark fork;
    private final StorageStallDetector stalls;
    private final long keptZxid;
    private long committedZxid;
    private boolean wantsSnapshot;

    public LocalStorage(
            ZabSettings settings, NodeClock clock, ZabEffects effects, StorageEffects disk, StoredState stored) {
        this.effects = effects;
        this.disk = disk;
        this.log = new LocalLog(settings.limits(), stored, disk);
        this.epochs = new Epochs(stored, disk);
        this.syncMark = new SyncMark(stored, disk);
        this.fork = new ForkMark(clock, log, disk, stored);
        this.floor = new CommitFloor(clock, effects, log, fork, disk, stored);
        this.stalls = new StorageStallDetector(clock, log, epochs);
        this.keptZxid = stored.keptZxid();
    }

    /** Saves what the startup has derived, and truncates the log to {@link StoredState#keptZxid}. */
    public void start() {
        stalls.tick();
        floor.saveIfDue();
        disk.saveEpochIds(log.epochIds());
        if (keptZxid < log.lastZxid()) {
            log.truncate(keptZxid);
            fork.adopt(fork.branches().upTo(keptZxid));
        }
    }

    public LocalLog log() {
        return log;
    }

    public Epochs epochs() {
        return epochs;
    }

    public SyncMark syncMark() {
        return syncMark;
    }

    public ForkMark fork() {
        return fork;
    }

    public CommitFloor floor() {
        return floor;
    }

    public StorageStallDetector stalls() {
        return stalls;
    }

    public long committedZxid() {
        return committedZxid;
    }

    /**
     * Raises the commit watermark. The transactions are durable on a quorum, which need not include this server, so a
     * slow local disk does not delay this server's clients.
     */
    public void commit(long zxid) {
        if (zxid > committedZxid) {
            committedZxid = zxid;
            log.applied();
            effects.commit(zxid);
        }
        floor.rise(committedZxid);
        log.recent().trim(Math.min(committedZxid, log.durableZxid()));
    }

    /**
     * Bounds the memory for a history that a leader has sent as committed, while that leader is not known to have a quorum.
     * A long history is applied as a restart would apply it. The commit floor stays, because a later leader may truncate it.
     */
    public void replayIfLong(long zxid) {
        if (zxid > committedZxid && log.hasTooMuchUnapplied()) {
            log.applied();
            effects.replay(zxid);
        }
        log.recent().trim(Math.min(zxid, log.durableZxid()));
    }

    /**
     * Returns whether this server must request a snapshot, because the leader wants to truncate transactions that the
     * local snapshot contains.
     */
    public boolean wantsSnapshot() {
        return wantsSnapshot;
    }

    public void wantsSnapshot(boolean wants) {
        wantsSnapshot = wants;
    }

    /** Discards the whole history. The epochs are kept. */
    public void discard() {
        floor.reset();
        disk.saveCommitted(0, HistoryOrigin.UNKNOWN);
        disk.saveEpochIds(EpochIds.NONE);
        fork.clear();
        clear(disk::discardHistory);
    }

    /** Returns whether {@link #setAside} is possible now. */
    public boolean maySetAside() {
        return !log.isBusy() && epochs.areDurable() && syncMark.isDurable() && disk.maySetDataAside();
    }

    /** See {@link StorageEffects#repairRefused}. */
    public void repairRefused(String reason) {
        disk.repairRefused(reason);
    }

    /** Replaces damaged data with the state of a server that has lost its data. The accepted epoch is kept. */
    public void setAside() {
        // The old files keep their commit floor, in case they cannot be moved.
        floor.reset();
        clear(disk::setDataAside);
        epochs.dataSetAside();
        syncMark.dataSetAside();
        fork.recovered(Fork.NONE);
    }

    private void clear(Runnable removal) {
        committedZxid = 0;
        wantsSnapshot = false;
        log.discard(removal);
    }
}
