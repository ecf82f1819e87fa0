package io.zookit.storage.memory;

import java.util.concurrent.atomic.AtomicBoolean;

/** The synced data of one server, which outlives a {@link MemoryStorage}. Thread-safe. */
final class MemoryContents {
    private final AtomicBoolean inUse = new AtomicBoolean();
    private final MemoryLog log = new MemoryLog();
    private final MemorySnapshots snapshots = new MemorySnapshots();
    private final MemoryValues values = new MemoryValues();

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

    MemoryLog log() {
        return log;
    }

    MemorySnapshots snapshots() {
        return snapshots;
    }

    MemoryValues values() {
        return values;
    }
}
