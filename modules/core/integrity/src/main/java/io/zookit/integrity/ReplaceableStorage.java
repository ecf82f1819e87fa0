package io.zookit.integrity;

import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;

/**
 * The storage that a server uses. It forwards to the plugin's storage, or to an {@link EmptyStorage} while the data is
 * damaged. Only {@link #log} stays valid after a replacement; fetch the other parts for each use. Thread-safe.
 */
final class ReplaceableStorage implements ForwardingStorage {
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
}
