package io.zookit.storage.memory;

import java.util.concurrent.atomic.AtomicBoolean;

/** The synced data of one server, which outlives a {@link MemoryStorage}. Thread-safe. */
record MemoryContents(AtomicBoolean inUse, MemoryLog log, MemorySnapshots snapshots, MemoryValues values) {
    MemoryContents() {
        this(new AtomicBoolean(), new MemoryLog(), new MemorySnapshots(), new MemoryValues());
    }

    /** Acquires exclusive use of the data. Returns false if another storage is using it. */
    boolean tryLock() {
        return inUse.compareAndSet(false, true);
    }

    /** Releases the data and discards everything that was not synced. */
    void unlock() {
        log.dropUnsynced();
        snapshots.dropUnfinished();
        inUse.set(false);
    }
}
