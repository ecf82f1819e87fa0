package io.zookit.pipeline.stage.log;

import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the free disk space of the storage. When the free space falls below a minimum, the <em>floor</em>, client
 * writes are rejected before the disk fills up. No data is lost, reads continue, and there is still space for deletions
 * and for closing sessions. The space that a snapshot in progress still needs is treated as used.
 *
 * <p>If the log has its own volume, each volume has the floor, and is charged only for its own files. The log then
 * cannot use up the space for the next snapshot, so the floor does not grow with the data.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DiskSpaceMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final long INTERVAL_MILLIS = 1_000;
    /**
     * The free space is measured again ahead of schedule once the log has grown by a fraction of the floor: the floor
     * divided by this number.
     */
    private static final int CHECKS_PER_FLOOR = 8;

    private final Storage storage;
    private final LogGrowthCounter logGrowth;
    private FreeSpaceFloor floor;
    private final LongSupplier snapshotBytes;
    private long floorBytes;
    private long nextCheckMillis = Long.MIN_VALUE;
    private long loggedBytes;
    private long loggedBytesNextCheck = Long.MAX_VALUE;
    private FreeSpace free = FreeSpace.shared(Long.MAX_VALUE);
    private long reservedBytes;
    private boolean low;
    private boolean snapshotPostponed;

    /**
     * Creates the monitor.
     *
     * @param logGrowth counts the bytes written to the transaction log
     * @param floor the space that must remain free
     * @param snapshotBytes estimates the size of a snapshot
     */
    public DiskSpaceMonitor(
            Storage storage, LogGrowthCounter logGrowth, FreeSpaceFloor floor, LongSupplier snapshotBytes) {
        this.storage = storage;
        this.logGrowth = logGrowth;
        this.floor = floor;
        this.snapshotBytes = snapshotBytes;
        this.floorBytes = floor.bytesMax();
    }

    /** Replaces the floor. The free space is measured again at the start of the next cycle. */
    public void floor(FreeSpaceFloor changed) {
        floor = changed;
        nextCheckMillis = Long.MIN_VALUE;
        if (changed.bytesMax() == 0) {
            floorBytes = 0;
            loggedBytesNextCheck = Long.MAX_VALUE;
            low = false;
        }
    }

    /** Measures the free space at the start of a cycle, if a check is due. */
    public void beginCycle(long nowMillis) {
        if (floor.bytesMax() == 0 || (nowMillis < nextCheckMillis && logGrowth.bytes() < loggedBytesNextCheck)) {
            return;
        }
        nextCheckMillis = nowMillis + INTERVAL_MILLIS;
        measure();
    }

    /** Measures the free space now, unless the check is disabled. */
    public void measure() {
        if (floor.bytesMax() == 0) {
            return;
        }
        free = storage.freeSpace();
        floorBytes = floor.bytes(free.isShared() ? snapshotBytes.getAsLong() : 0);
        loggedBytes = logGrowth.bytes();
        loggedBytesNextCheck = loggedBytes + floorBytes / CHECKS_PER_FLOOR;
        boolean before = low;
        low = roomByNow() < floorBytes;
        if (low && !before) {
            LOG.error(
                    "Low disk space in {}: {} bytes free{}, the minimum is {} (limits.freeSpaceFloorBytes)."
                            + " Writes are rejected until disk space is freed",
                    storage.location(),
                    roomByNow(),
                    fullerVolume(),
                    floorBytes);
        } else if (before && !low) {
            LOG.info(
                    "Disk space recovered in {}: {} bytes free; accepting writes again",
                    storage.location(),
                    roomByNow());
        }
    }

    private String fullerVolume() {
        if (free.isShared()) {
            return "";
        }
        return logRoom() < snapshotRoom() ? " for the log" : " for snapshots";
    }

    /**
     * Returns whether there is enough space to write a snapshot. Normally a snapshot must not push the free space below
     * the floor. If free space is already below the floor, the snapshot must leave only half of the floor free, because
     * old logs and snapshots can be purged only after a new snapshot. A postponed snapshot loses no data, since the log
     * is complete, and the snapshot is taken as soon as there is space.
     *
     * @param snapshotBytes the estimated size of the snapshot
     */
    public boolean hasRoomFor(long snapshotBytes) {
        boolean isBelowFloor = free.isShared() ? low : snapshotRoom() < floorBytes;
        return fits(snapshotBytes, isBelowFloor ? floorBytes / 2 : floorBytes);
    }

    /**
     * Returns whether there is enough space for a snapshot that is followed by a purge. Such a snapshot may use most of
     * the floor, which exists for this purpose.
     */
    public boolean hasRoomToReclaim(long snapshotBytes) {
        return fits(snapshotBytes, floorBytes / 4);
    }

    /** Returns the free space in bytes below which writes are rejected, or 0 if the check is disabled. */
    public long floorBytes() {
        return floorBytes;
    }

    private boolean fits(long snapshotBytes, long marginBytes) {
        boolean fits = floorBytes == 0 || free.snapshotBytes() - marginBytes >= snapshotBytes;
        if (!fits && !snapshotPostponed) {
            LOG.warn(
                    "Postponing a snapshot in {}: it needs about {} bytes, {} bytes are free and the"
                            + " minimum is {} (limits.freeSpaceFloorBytes)",
                    storage.location(),
                    snapshotBytes,
                    free.snapshotBytes(),
                    floorBytes);
        }
        snapshotPostponed = !fits;
        return fits;
    }

    /**
     * Reserves space for the snapshot in progress.
     *
     * @param bytes the estimated space that it still needs, or 0 when it has ended
     */
    public void reserve(long bytes) {
        reservedBytes = bytes;
    }

    /**
     * Returns the bytes that can be written before writes are rejected, or {@link Long#MAX_VALUE} if the check is
     * disabled.
     */
    public long bytesBeforeFloor() {
        return aboveFloor(roomByNow());
    }

    /** Like {@link #bytesBeforeFloor}, for the volume of the snapshots. */
    public long snapshotBytesBeforeFloor() {
        return aboveFloor(snapshotRoom());
    }

    /** Like {@link #bytesBeforeFloor}, for the volume of the log. */
    public long logBytesBeforeFloor() {
        return aboveFloor(logRoom());
    }

    /** Returns whether the snapshots and the log are on one volume. */
    public boolean isShared() {
        return free.isShared();
    }

    private long aboveFloor(long roomBytes) {
        return floor.bytesMax() == 0 ? Long.MAX_VALUE : Math.max(0, roomBytes - floorBytes);
    }

    /** Returns whether client writes must be rejected. */
    public boolean isLow() {
        return low || (logGrowth.bytes() >= loggedBytesNextCheck && roomByNow() < floorBytes);
    }

    /**
     * Returns a conservative estimate of the free space on the fuller volume: the last measurement minus the reserved space and the
     * bytes logged since. A single cycle can log a lot of data after the measurement.
     */
    private long roomByNow() {
        return Math.min(snapshotRoom(), logRoom());
    }

    private long snapshotRoom() {
        return free.snapshotBytes() - reservedBytes - (free.isShared() ? logGrowth.bytes() - loggedBytes : 0);
    }

    private long logRoom() {
        return free.logBytes() - (logGrowth.bytes() - loggedBytes) - (free.isShared() ? reservedBytes : 0);
    }
}
