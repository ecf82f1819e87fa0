package io.zookit.pipeline.snapshot;

import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which files a purge deletes. Everything before one snapshot, the <em>base</em>, is deleted. In descending
 * order of precedence, the base is chosen so that writes and the next snapshot have room, the configured number of
 * snapshots remains, the history stays within its budget, and the history reaches back far enough.
 */
final class PurgePlan {
    /** The base that stands for keeping the whole log. */
    static final long KEEP_LOG = -1;

    /** Free space that the history leaves for preallocated log files, in addition to twice the needed space. */
    private static final long RESERVE_BYTES = 128L << 20;

    /** The history keeps about this many snapshots for its duration, and twice as many for its budget. */
    private static final int HISTORY_SNAPSHOTS = 4;

    /**
     * The state of the disk.
     *
     * @param freeBytes the free space
     * @param floorBytes the free space below which writes are rejected, or 0 if they never are
     * @param snapshotBytes the space that the next snapshot needs
     */
    record Disk(long freeBytes, long floorBytes, long snapshotBytes) {
        Disk {
            // Unlimited space must not overflow the sums.
            freeBytes = Math.min(freeBytes, Long.MAX_VALUE / 8);
            floorBytes = Math.min(floorBytes, Long.MAX_VALUE / 8);
        }

        long neededBytes() {
            return floorBytes + snapshotBytes;
        }
    }

    private final StoredFiles files;
    private final NavigableSet<Long> valid;
    private final NavigableSet<Long> thinned = new TreeSet<>();
    private final long recoveryBase;
    private long base;

    /**
     * Computes the plan.
     *
     * @param corrupt the snapshots that are known to be corrupt
     * @param unbrokenFrom see {@link io.zookit.spi.storage.TransactionLog#unbrokenFrom}
     */
    PurgePlan(
            StoredFiles files,
            Set<Long> corrupt,
            long unbrokenFrom,
            RetentionPolicy policy,
            Disk disk,
            long nowMillis) {
        this.files = files;
        valid = new TreeSet<>(files.snapshots().keySet());
        valid.removeAll(corrupt);
        // With too few snapshots the whole log is kept, so that recovery can do without one that becomes corrupt.
        recoveryBase = valid.descendingSet().stream()
                .skip(policy.snapshots() - 1L)
                .findFirst()
                .orElse(KEEP_LOG);
        long budget =
                policy.budgetBytes(disk.freeBytes() + freedBy(recoveryBase) - 2 * disk.neededBytes() - RESERVE_BYTES);
        base = policy.historyMillis() == 0 ? recoveryBase : newestCompletedBy(nowMillis - policy.historyMillis());
        if (unbrokenFrom != 0) {
            thinOut(unbrokenFrom, policy.historyMillis() / HISTORY_SNAPSHOTS, budget / (2 * HISTORY_SNAPSHOTS));
        }
        while (base < recoveryBase && freedBy(recoveryBase) - freedBy(base) > budget) {
            base = Objects.requireNonNull(valid.higher(base));
        }
        makeRoom(disk);
    }

    private long newestCompletedBy(long millis) {
        return valid.headSet(recoveryBase, true).descendingSet().stream()
                .filter(zxid -> snapshot(zxid).completedMillis() <= millis)
                .findFirst()
                .orElse(KEEP_LOG);
    }

    /**
     * Drops snapshots of the history that are close to their predecessor, because the log reproduces their state. A
     * snapshot before the unbroken part of the log is kept: it may be the first state after a gap.
     */
    private void thinOut(long unbrokenFrom, long distanceMillis, long distanceBytes) {
        Long kept = valid.ceiling(base);
        if (kept == null || kept >= recoveryBase) {
            return;
        }
        for (long zxid : valid.subSet(kept, false, recoveryBase, false)) {
            StoredFiles.Snapshot snapshot = snapshot(zxid);
            boolean isClose = snapshot.completedMillis() - snapshot(kept).completedMillis() < distanceMillis
                    && files.logBytesUpTo(zxid) - files.logBytesUpTo(kept) < Math.max(snapshot.bytes(), distanceBytes);
            if (isClose && zxid >= unbrokenFrom) {
                thinned.add(zxid);
            } else {
                kept = zxid;
            }
        }
        valid.removeAll(thinned);
    }

    /**
     * Gives up snapshots that recovery could fall back on, as few as possible, if the disk is about to fill. Nothing is
     * given up if other files have filled the disk, so that writes would be rejected even with a single snapshot.
     */
    private void makeRoom(Disk disk) {
        if (disk.floorBytes() == 0 || disk.freeBytes() + files.totalBytes() < disk.neededBytes()) {
            return;
        }
        for (long next : valid.tailSet(base, false)) {
            if (disk.freeBytes() + freedBy(base) >= disk.neededBytes()) {
                return;
            }
            base = next;
        }
    }

    private StoredFiles.Snapshot snapshot(long zxid) {
        return Objects.requireNonNull(files.snapshots().get(zxid));
    }

    private long freedBy(long candidate) {
        long bytes = files.logBytesUpTo(candidate);
        for (Map.Entry<Long, StoredFiles.Snapshot> snapshot : files.snapshots().entrySet()) {
            if (snapshot.getKey() < candidate || thinned.contains(snapshot.getKey())) {
                bytes += snapshot.getValue().bytes();
            }
        }
        return bytes;
    }

    /** Returns the zxid of the oldest snapshot to keep, up to which the log is deleted, or {@link #KEEP_LOG}. */
    long base() {
        return base;
    }

    /** Returns the snapshots to delete, oldest first. */
    NavigableSet<Long> deletedSnapshots() {
        NavigableSet<Long> deleted =
                new TreeSet<>(files.snapshots().headMap(base).keySet());
        deleted.addAll(thinned);
        return deleted;
    }

    /** Returns the disk space that the plan frees. */
    long freedBytes() {
        return freedBy(base);
    }

    /** Returns whether low disk space leaves recovery with less than the policy specifies. */
    boolean isForced() {
        return base > recoveryBase;
    }
}
