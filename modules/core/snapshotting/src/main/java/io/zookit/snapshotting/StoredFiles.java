package io.zookit.snapshotting;

import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageInventory;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The snapshots and log files of a storage at one moment.
 *
 * @param snapshots the snapshots by zxid
 * @param logBytes the sizes of the log files by their first zxid
 */
record StoredFiles(NavigableMap<Long, Snapshot> snapshots, NavigableMap<Long, Long> logBytes) {
    private static final int STEP_FILES_MIN = 1_000;
    private static final int STEPS_MAX = 4;

    /** The size of a snapshot, and its completion time in milliseconds since 1970 or -1 if that is unknown. */
    record Snapshot(long bytes, long completedMillis) {}

    /** @param checkAborted runs for each snapshot, and may throw an exception to abort the listing */
    static StoredFiles list(SnapshotStore store, StorageInventory inventory, Runnable checkAborted) {
        StoredFiles files = new StoredFiles(new TreeMap<>(), new TreeMap<>());
        for (long zxid : store.zxids()) {
            checkAborted.run();
            files.snapshots.put(zxid, new Snapshot(inventory.snapshotBytes(zxid), store.completedMillis(zxid)));
        }
        // Another process may have deleted some, and those must not count as retained.
        files.snapshots.keySet().retainAll(new HashSet<>(store.zxids()));
        List<Long> logs = inventory.logFiles();
        // Each call lists the directory, so the number of calls is limited.
        int step = Math.max(STEP_FILES_MIN, logs.size() / STEPS_MAX + 1);
        for (int start = 0; start < logs.size(); start += step) {
            checkAborted.run();
            List<Long> sizes = inventory.logBytes(logs.subList(start, Math.min(logs.size(), start + step)));
            for (int i = 0; i < sizes.size(); i++) {
                files.logBytes.put(logs.get(start + i), sizes.get(i));
            }
        }
        return files;
    }

    long bytesOn(Volume volume) {
        return volume.portion(
                snapshots.values().stream().mapToLong(Snapshot::bytes).sum(),
                logBytes.values().stream().mapToLong(Long::longValue).sum());
    }
}
