package io.zookit.snapshotting;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * Decides which files a purge deletes. Everything before one snapshot, the <em>base</em>, is deleted. In descending
 * order of precedence, the base is chosen so that writes and the next snapshot have room, the configured number of
 * snapshots remains, the history stays within its budget, and the history reaches back far enough. Each
 * {@link Volume} is charged only for its own files.
 *
 * <p>If the log has its own volume, each volume has a budget for its files: the snapshots count against {@code
 * dataDir}, and the reserve for log files against {@code dataLogDir}. The upper limit applies to the sum.
 */
final class PurgePlan {
    /** The base that stands for keeping the whole log. */
    static final long KEEP_LOG = -1;

    /** Free space that the history leaves for preallocated log files, in addition to twice the needed space. */
    private static final long RESERVE_BYTES = 128L << 20;

    /** The history keeps about this many snapshots for its duration, and twice as many for its budget. */
    private static final int HISTORY_SNAPSHOTS = 4;

    private final StoredFiles files;
    private final NavigableSet<Long> valid;

    /** The snapshots after the base that are deleted too; see {@link #thinOut}. */
    private final NavigableSet<Long> thinned = new TreeSet<>();

    /** The total size of the log files before each one. */
    private final NavigableMap<Long, Long> logBytesBefore = new TreeMap<>();

    /** The size of the snapshots that each possible base frees, including the thinned ones. */
    private final Map<Long, Long> snapshotBytesFreed = new HashMap<>();

    /** The base that keeps exactly the configured number of valid snapshots, or {@link #KEEP_LOG} if there are fewer. */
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
            List<Volume> volumes,
            long nowMillis) {
        this.files = files;
        valid = new TreeSet<>(files.snapshots().keySet());
        valid.removeAll(corrupt);
        sumLogBytes();
        sumSnapshotBytes();
        // With too few snapshots the whole log is kept, so that recovery can do without one that becomes corrupt.
        recoveryBase = valid.descendingSet().stream()
                .skip(policy.snapshots() - 1L)
                .findFirst()
                .orElse(KEEP_LOG);
        long[] budgets = volumes.stream()
                .mapToLong(volume -> policy.budgetBytes(spareBytes(volume)))
                .toArray();
        long logBudget = budgets[budgets.length - 1];
        // Start with the lowest precedence, the duration of the history. Each later step may advance the base.
        base = policy.historyMillis() == 0 ? recoveryBase : newestCompletedBy(nowMillis - policy.historyMillis());
        if (unbrokenFrom != 0) {
            thinOut(unbrokenFrom, policy.historyMillis() / HISTORY_SNAPSHOTS, logBudget / (2 * HISTORY_SNAPSHOTS));
        }
        for (int i = 0; i < budgets.length; i++) {
            Volume volume = volumes.get(i);
            shortenHistory(candidate -> freedOn(volume, candidate), budgets[i]);
        }
        shortenHistory(this::freedBy, policy.budgetBytes(Long.MAX_VALUE));
        volumes.forEach(this::makeRoom);
    }

    private long spareBytes(Volume volume) {
        return volume.freeBytes()
                + freedOn(volume, recoveryBase)
                - 2 * volume.neededBytes()
                - volume.portion(0, RESERVE_BYTES);
    }

    /** Advances the base, at most to {@link #recoveryBase}, until the files between the two fit into a budget. */
    private void shortenHistory(LongUnaryOperator freedBy, long budgetBytes) {
        while (base < recoveryBase && freedBy.applyAsLong(recoveryBase) - freedBy.applyAsLong(base) > budgetBytes) {
            base = Objects.requireNonNull(valid.higher(base));
        }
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
                    && logBytesUpTo(zxid) - logBytesUpTo(kept) < Math.max(snapshot.bytes(), distanceBytes);
            if (isClose && zxid >= unbrokenFrom) {
                thinned.add(zxid);
            } else {
                kept = zxid;
            }
        }
        valid.removeAll(thinned);
        sumSnapshotBytes();
    }

    /**
     * Gives up snapshots that recovery could fall back on, as few as possible, if the disk is about to fill. Nothing is
     * given up if other files have filled the disk, so that writes would be rejected even with a single snapshot.
     */
    private void makeRoom(Volume volume) {
        if (volume.floorBytes() == 0 || volume.freeBytes() + files.bytesOn(volume) < volume.neededBytes()) {
            return;
        }
        for (long next : valid.tailSet(base, false)) {
            if (volume.freeBytes() + freedOn(volume, base) >= volume.targetBytes()) {
                return;
            }
            base = next;
        }
    }

    private StoredFiles.Snapshot snapshot(long zxid) {
        return Objects.requireNonNull(files.snapshots().get(zxid));
    }

    private long freedBy(long candidate) {
        return snapshotBytesFreedBy(candidate) + logBytesUpTo(candidate);
    }

    private long freedOn(Volume volume, long candidate) {
        return volume.portion(snapshotBytesFreedBy(candidate), logBytesUpTo(candidate));
    }

    private long snapshotBytesFreedBy(long candidate) {
        return Objects.requireNonNull(snapshotBytesFreed.get(candidate));
    }

    private void sumSnapshotBytes() {
        long bytes = thinned.stream().mapToLong(zxid -> snapshot(zxid).bytes()).sum();
        snapshotBytesFreed.put(KEEP_LOG, bytes);
        for (long zxid : files.snapshots().keySet()) {
            snapshotBytesFreed.put(zxid, bytes);
            bytes += thinned.contains(zxid) ? 0 : snapshot(zxid).bytes();
        }
    }

    /** Returns the size of the log files that hold no transaction after a zxid. The newest file never counts. */
    private long logBytesUpTo(long zxid) {
        Map.Entry<Long, Long> needed = logBytesBefore.floorEntry(zxid + 1);
        return needed == null ? 0 : needed.getValue();
    }

    private void sumLogBytes() {
        long bytes = 0;
        for (Map.Entry<Long, Long> file : files.logBytes().entrySet()) {
            logBytesBefore.put(file.getKey(), bytes);
            bytes += file.getValue();
        }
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
