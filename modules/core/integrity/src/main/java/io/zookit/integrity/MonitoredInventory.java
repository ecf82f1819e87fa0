package io.zookit.integrity;

import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records whether damage keeps a storage from freeing the space of purged data. Thread-safe.
 *
 * @param damaged set by such a failure, and cleared by the next success
 */
record MonitoredInventory(StorageInventory inventory, AtomicBoolean damaged) implements StorageInventory {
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
            damaged.set(false);
        } catch (StorageException failure) {
            if (failure.isDamage()) {
                damaged.set(true);
            }
            throw failure;
        }
    }
}
