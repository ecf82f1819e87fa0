package io.zookit.pipeline.snapshot;

import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.snapshotting.Purger;
import io.zookit.snapshotting.ReplayBudget;
import io.zookit.spi.storage.Storage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a snapshot fits on the disk, and makes the purger free space for it. Used only by the state thread. */
final class SnapshotSpace implements SnapshotSchedule.Disk {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSpace.class);

    /**
     * If purging is disabled, snapshots are taken early (for the {@link ReplayBudget} or for backup jobs) only while the disk has room
     * for this many more snapshots.
     */
    private static final int SPARE_SNAPSHOTS = 5;

    /** The interval at which the purger learns how much free space the server needs. */
    private static final long SPACE_CHECK_MILLIS = 250;

    /** Less log than this, or than the size of the data, does not justify a snapshot while the disk has room. */
    private static final long PINNED_BYTES_MIN = 64L << 20;

    private static final long OBSOLETE_BYTES_MIN = 1L << 20;

    private final ReplicaState state;
    private final DiskSpaceMonitor diskSpace;
    private final Storage storage;
    private final Purger purger;
    private final boolean purges;
    private long nextCheckMillis = Long.MIN_VALUE;
    private boolean warnedOfRoom;

    /** Whether the requested snapshot is followed by a purge even if automatic purging is disabled. */
    private boolean reclaiming;

    /** @param purges whether automatic purging is enabled */
    SnapshotSpace(ReplicaState state, DiskSpaceMonitor diskSpace, Storage storage, Purger purger, boolean purges) {
        this.state = state;
        this.diskSpace = diskSpace;
        this.storage = storage;
        this.purger = purger;
        this.purges = purges;
    }

    boolean hasRoom() {
        return (reclaiming || purges)
                ? diskSpace.hasRoomToReclaim(state.snapshotBytes())
                : diskSpace.hasRoomFor(state.snapshotBytes());
    }

    /** See {@link Snapshots#requestIfRoom}. */
    boolean admitRequest(boolean toReclaim) {
        diskSpace.update();
        reclaiming |= toReclaim;
        boolean fits = hasRoom();
        // A refused request must not leave the flag set.
        reclaiming &= fits;
        return fits;
    }

    void requestFulfilled() {
        reclaiming = false;
    }

    /**
     * Reserves disk space for the znodes not yet captured, and passes the need to the purger. The minimum free space that the server
     * maintains covers the few znodes that are captured but not yet written.
     */
    void update(boolean isWriting, long uncapturedBytes, long nowMillis) {
        diskSpace.reserve(isWriting ? uncapturedBytes : 0);
        if (nowMillis < nextCheckMillis || !purges) {
            return;
        }
        nextCheckMillis = nowMillis + SPACE_CHECK_MILLIS;
        purger.needSpace(diskSpace.floorBytes(), isWriting ? uncapturedBytes : state.snapshotBytes());
        boolean snapshotNeedsRoom =
                !isWriting && diskSpace.snapshotBytesBeforeFloor() - diskSpace.floorBytes() < state.snapshotBytes();
        boolean logNeedsRoom = !diskSpace.isShared() && diskSpace.logBytesBeforeFloor() < diskSpace.floorBytes();
        if (snapshotNeedsRoom || logNeedsRoom) {
            purger.wake();
        }
    }

    @Override
    public boolean needsSnapshotToPurge(long loggedBytes, boolean countsDeletedData) {
        if (!purges) {
            return false;
        }
        long dataBytes = state.snapshotBytes();
        long deleted = countsDeletedData ? Math.max(0, purger.newestSnapshotBytes() - dataBytes) : 0;
        if (diskSpace.isShared()) {
            return isDueToFreeSpace(loggedBytes + deleted, dataBytes, diskSpace.bytesBeforeFloor());
        }
        return isDueToFreeSpace(deleted, dataBytes, diskSpace.snapshotBytesBeforeFloor())
                || isLogVolumeFilling(loggedBytes);
    }

    /**
     * Returns whether a snapshot is due so that a purge can free disk space. The intervals between snapshots shrink with
     * the free space, so that the log of the retained snapshots fits on a disk of any size.
     *
     * @param obsoleteBytes the stored bytes that a new snapshot makes obsolete, in addition to those it replaces
     * @param dataBytes the estimated size of a snapshot, or 0 if snapshots are on another volume
     * @param headroomBytes the bytes that can be written before writes are rejected
     */
    private static boolean isDueToFreeSpace(long obsoleteBytes, long dataBytes, long headroomBytes) {
        return obsoleteBytes >= Math.max(OBSOLETE_BYTES_MIN, Math.max(dataBytes / 4, (headroomBytes - dataBytes) / 2));
    }

    @Override
    public boolean isPurged() {
        return purges;
    }

    @Override
    public boolean isWorthFreeing(long logBytes) {
        return purges && logBytes >= Math.max(PINNED_BYTES_MIN, state.snapshotBytes());
    }

    /** Returns whether the purge after the next snapshot must be able to delete the current log file. */
    boolean mustFreeLog(long loggedBytes) {
        return reclaiming || (purges && isRunningOut(loggedBytes));
    }

    boolean isRunningOut(long loggedBytes) {
        return diskSpace.isLow() || isLogVolumeFilling(loggedBytes);
    }

    /** Returns whether the log has its own volume, on which only another snapshot lets a purge keep enough space free. */
    private boolean isLogVolumeFilling(long loggedBytes) {
        return !diskSpace.isShared() && purges && isDueToFreeSpace(loggedBytes, 0, diskSpace.logBytesBeforeFloor());
    }

    /** Without purging, early snapshots could fill up the disk. */
    @Override
    public boolean hasRoomForEarlySnapshot() {
        boolean hasRoom = purges || diskSpace.snapshotBytesBeforeFloor() / SPARE_SNAPSHOTS >= state.snapshotBytes();
        if (!hasRoom && !warnedOfRoom) {
            LOG.warn(
                    "Taking fewer snapshots because {} has free space for fewer than {} more snapshots and purging is"
                            + " disabled. Recovery after a crash will take longer. Set autopurge.purgeInterval or free"
                            + " disk space",
                    storage.location(),
                    SPARE_SNAPSHOTS);
            warnedOfRoom = true;
        }
        return hasRoom;
    }
}
