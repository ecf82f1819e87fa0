package io.zookit.integrity;

import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the failures of a storage to free the space of purged data. Thread-safe.
 *
 * @param failures the number of consecutive failures
 */
record MonitoredInventory(StorageInventory inventory, AtomicInteger failures) implements StorageInventory {
    @Override
    public List<Long> logFiles() {
        return inventory.logFiles();
    }

    @Override
    public List<Long> logBytes(List<Long> firstZxids) {
        return inventory.logBytes(firstZxids);
    }

    @Override
    public long snapshotBytes(long zxid) {
        return inventory.snapshotBytes(zxid);
    }

    @Override
    public void deleteSnapshot(long zxid) {
        inventory.deleteSnapshot(zxid);
    }

    @Override
    public void reclaimSpace() {
        try {
            inventory.reclaimSpace();
            failures.set(0);
        } catch (StorageException failure) {
            failures.incrementAndGet();
            throw failure;
        }
    }
}
