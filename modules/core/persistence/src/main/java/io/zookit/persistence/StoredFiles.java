package io.zookit.persistence;

import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageInventory;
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
    /** The size of a snapshot, and its completion time in milliseconds since 1970 or -1 if that is unknown. */
    record Snapshot(long bytes, long completedMillis) {}

    static StoredFiles list(SnapshotStore store, StorageInventory inventory) {
        StoredFiles files = new StoredFiles(new TreeMap<>(), new TreeMap<>());
        for (long zxid : store.zxids()) {
            files.snapshots.put(zxid, new Snapshot(inventory.snapshotBytes(zxid), store.completedMillis(zxid)));
        }
        List<Long> logs = inventory.logFiles();
        List<Long> sizes = inventory.logBytes(logs);
        for (int i = 0; i < logs.size(); i++) {
            files.logBytes.put(logs.get(i), sizes.get(i));
        }
        return files;
    }

    /** Returns the size of the log files that hold no transaction after a zxid. The newest file never counts. */
    long logBytesUpTo(long zxid) {
        Long needed = logBytes.floorKey(zxid + 1);
        return needed == null
                ? 0
                : logBytes.headMap(needed).values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
    }

    long bytesOn(Volume volume) {
        return volume.portion(
                snapshots.values().stream().mapToLong(Snapshot::bytes).sum(),
                logBytes.values().stream().mapToLong(Long::longValue).sum());
    }
}
