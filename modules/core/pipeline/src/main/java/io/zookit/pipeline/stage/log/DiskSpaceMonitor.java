package io.zookit.pipeline.stage.log;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.Worker;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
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
 * <p>A worker measures the free space, because that call blocks on a stalled network volume. The state thread only reads the
 * last measurement. Unless a method states otherwise, only the state thread calls it.
 */
public final class DiskSpaceMonitor implements AutoCloseable, MetricRegistry.Source {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final long INTERVAL_MILLIS = 1_000;
    /**
     * The free space is measured again ahead of schedule once the log has grown by a fraction of the floor: the floor
     * divided by this number.
     */
    private static final int CHECKS_PER_FLOOR = 8;

    /** The free space at a time when at least {@code loggedBytes} had been logged. */
    private record Measurement(FreeSpace free, long loggedBytes) {}

    private final Storage storage;
    private final LogGrowthCounter logGrowth;
    private volatile FreeSpaceFloor floor;
    private final LongSupplier snapshotBytes;
    private final Object measureLock = new Object();
    private volatile Measurement measured = new Measurement(FreeSpace.shared(Long.MAX_VALUE), 0);
    /** The log growth, published for the measuring thread. */
    private volatile long loggedByLastCycle;

    private final Worker worker = new Worker();
    private @Nullable Measurement applied;
    private long floorBytes;

    /** The log growth at the time of the applied measurement. */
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
        this.loggedByLastCycle = logGrowth.bytes();
    }

    /**
     * Takes the first measurement and starts the worker. Call before the first cycle.
     *
     * @param scheduleCycle called while free space is low, so that a server without clients reacts too
     * @param failed receives an exception of the storage, which ends the worker
     */
    public void start(JobRunner workers, Runnable scheduleCycle, Consumer<Throwable> failed) {
        if (floor.bytesMax() != 0) {
            measure();
        }
        worker.start(workers, "disk-space", () -> {
            try {
                return work(scheduleCycle);
            } catch (RuntimeException | Error failure) {
                failed.accept(failure);
                return JobRunner.OVER;
            }
        });
    }

    private long work(Runnable scheduleCycle) {
        if (floor.bytesMax() == 0) {
            return JobRunner.UNTIL_WOKEN;
        }
        measure();
        if (Math.min(measured.free().snapshotBytes(), measured.free().logBytes()) < floor.bytesMax()) {
            scheduleCycle.run();
        }
        return INTERVAL_MILLIS;
    }

    /** Measures the free space for the next {@link #update}. Thread-safe. May block, so the state thread must not call it. */
    public void measure() {
        synchronized (measureLock) {
            long logged = loggedByLastCycle;
            measured = new Measurement(storage.freeSpace(), logged);
        }
    }

    /** Like {@link #measure}, but only if the floor is about to be enabled. Otherwise the worker keeps the measurement current. */
    public void prepare(FreeSpaceFloor next) {
        if (floor.bytesMax() == 0 && next.bytesMax() != 0) {
            measure();
        }
    }

    /** Replaces the floor, and compares the last measurement with it. */
    public void floor(FreeSpaceFloor changed) {
        floor = changed;
        if (changed.bytesMax() == 0) {
            floorBytes = 0;
            loggedBytesNextCheck = Long.MAX_VALUE;
            low = false;
        } else {
            apply(measured);
            worker.wake();
        }
    }

    /** Applies a new measurement, or requests one if the log has grown fast. Called at the start of each cycle. */
    public void update() {
        loggedByLastCycle = logGrowth.bytes();
        Measurement latest = measured;
        if (latest != applied && floor.bytesMax() != 0) {
            apply(latest);
        }
        if (logGrowth.bytes() >= loggedBytesNextCheck) {
            worker.wake();
        }
    }

    private void apply(Measurement latest) {
        applied = latest;
        free = latest.free();
        floorBytes = floor.bytes(free.isShared() ? snapshotBytes.getAsLong() : 0);
        loggedBytes = latest.loggedBytes();
        loggedBytesNextCheck = loggedBytes + floorBytes / CHECKS_PER_FLOOR;
        boolean wasLow = low;
        low = estimatedFreeBytes() < floorBytes;
        if (low && !wasLow) {
            LOG.error(
                    "Low disk space in {}: {} bytes free{}, the minimum is {} (limits.freeSpaceFloorBytes)."
                            + " Writes are rejected until disk space is freed",
                    storage.location(),
                    Math.max(0, estimatedFreeBytes()),
                    fullerVolume(),
                    floorBytes);
        } else if (wasLow && !low) {
            LOG.info(
                    "Disk space recovered in {}: {} bytes free; accepting writes again",
                    storage.location(),
                    estimatedFreeBytes());
        }
    }

    private String fullerVolume() {
        if (free.isShared()) {
            return "";
        }
        return logFreeBytes() < snapshotFreeBytes() ? " for the log" : " for snapshots";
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
        boolean isBelowFloor = free.isShared() ? low : snapshotFreeBytes() < floorBytes;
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
     * disabled or the storage reports no free space.
     */
    public long bytesBeforeFloor() {
        return aboveFloor(estimatedFreeBytes());
    }

    /** Like {@link #bytesBeforeFloor}, for the volume of the snapshots. */
    public long snapshotBytesBeforeFloor() {
        return aboveFloor(snapshotFreeBytes());
    }

    /** Like {@link #bytesBeforeFloor}, for the volume of the log. */
    public long logBytesBeforeFloor() {
        return aboveFloor(logFreeBytes());
    }

    /** Returns whether the snapshots and the log are on one volume. */
    public boolean isShared() {
        return free.isShared();
    }

    private long aboveFloor(long freeBytes) {
        boolean isUnlimited = Math.min(free.snapshotBytes(), free.logBytes()) == Long.MAX_VALUE;
        return floor.bytesMax() == 0 || isUnlimited ? Long.MAX_VALUE : Math.max(0, freeBytes - floorBytes);
    }

    /** Returns whether client writes must be rejected. */
    public boolean isLow() {
        return low || (logGrowth.bytes() >= loggedBytesNextCheck && estimatedFreeBytes() < floorBytes);
    }

    /**
     * Returns a conservative estimate of the free space on the fuller volume: the last measurement minus the reserved space and the
     * bytes logged since. A single cycle can log a lot of data after the measurement.
     */
    private long estimatedFreeBytes() {
        return Math.min(snapshotFreeBytes(), logFreeBytes());
    }

    private long snapshotFreeBytes() {
        return free.snapshotBytes() - reservedBytes - (free.isShared() ? logGrowth.bytes() - loggedBytes : 0);
    }

    private long logFreeBytes() {
        return free.logBytes() - (logGrowth.bytes() - loggedBytes) - (free.isShared() ? reservedBytes : 0);
    }

    @Override
    public void writeTo(Measurements measurements) {
        if (floor.bytesMax() != 0) {
            measurements.put("bytes_before_free_space_floor", bytesBeforeFloor());
            measurements.put("snapshot_bytes_before_free_space_floor", snapshotBytesBeforeFloor());
            measurements.put("log_bytes_before_free_space_floor", logBytesBeforeFloor());
        }
    }

    /** Stops the worker and waits for it. Call after the last cycle. */
    @Override
    public void close() {
        worker.stop();
    }
}
