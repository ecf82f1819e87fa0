package io.zookit.integrity;

import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Takes the place of damaged data, so that nothing can serve it or pass it on. Its values are kept in memory. Thread-safe. */
final class EmptyStorage implements Storage, SnapshotStore, ValueStore {
    private final String location;
    private final Map<String, byte[]> values;
    private final UnopenedLog log;

    EmptyStorage(String location, Map<String, byte[]> values) {
        this.location = location;
        this.values = new ConcurrentHashMap<>(values);
        this.log = new UnopenedLog(location, Optional.empty());
    }

    @Override
    public void open() {}

    @Override
    public List<String> repairs() {
        return List.of();
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public TransactionLog log() {
        return log;
    }

    @Override
    public SnapshotStore snapshots() {
        return this;
    }

    @Override
    public ValueStore values() {
        return this;
    }

    @Override
    public void close() {}

    @Override
    public byte @Nullable [] get(String name) {
        return values.get(name);
    }

    @Override
    public void put(String name, byte[] value) {
        values.put(name, value);
    }

    @Override
    public List<Long> zxids() {
        return List.of();
    }

    @Override
    public long retain(int count) {
        return 0;
    }

    @Override
    public SnapshotWriter write(long zxid) {
        throw log.readOnly();
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        throw log.readOnly();
    }
}
