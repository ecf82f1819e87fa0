package io.zookit.integrity;

import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageInventory;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The storage that a server uses. It forwards to the plugin's storage, or to an {@link EmptyStorage} while the data is
 * damaged. Only {@link #log} stays valid after a replacement; fetch the other parts for each use. Thread-safe.
 */
final class ReplaceableStorage implements ForwardingStorage {
    private final AtomicBoolean purgesFindDamage = new AtomicBoolean();
    private final TrackedLog log;
    private volatile ActiveData data;

    ReplaceableStorage(ActiveData data) {
        this.data = data;
        this.log = new TrackedLog(this::data);
    }

    ActiveData data() {
        return data;
    }

    void replace(ActiveData next) {
        data.position().close();
        data = next;
        purgesFindDamage.set(false);
        log.restarted();
    }

    @Override
    public Storage wrapped() {
        return data.storage();
    }

    @Override
    public TrackedLog log() {
        return log;
    }

    @Override
    public CachedValues values() {
        return data.values();
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return wrapped().inventory().map(files -> new MonitoredInventory(files, purgesFindDamage));
    }

    /** Returns whether a purge has found the files of an engine damaged. They also hold the current data. */
    boolean purgesFindDamage() {
        return purgesFindDamage.get();
    }
}
