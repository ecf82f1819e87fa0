package io.zookit.integrity;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Takes the place of damaged data, so that nothing can serve it or pass it on. Its values are kept in memory. Thread-safe. */
final class EmptyStorage implements Storage, TransactionLog, SnapshotStore, ValueStore {
    private final String location;
    private final Map<String, byte[]> values;

    EmptyStorage(String location, Map<String, byte[]> values) {
        this.location = location;
        this.values = new ConcurrentHashMap<>(values);
    }

    private StorageException readOnly() {
        return new StorageException(
                "the data in " + location + " is corrupt and has not been moved to data.until-TIME yet", null);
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
        return this;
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
    public long firstZxid() {
        return 0;
    }

    @Override
    public long lastZxid() {
        return 0;
    }

    @Override
    public LogReader read(long afterZxid) {
        return new NoRecords();
    }

    @Override
    public void sync() {}

    @Override
    public void roll() {}

    @Override
    public void purgeBefore(long zxid) {}

    @Override
    public SnapshotWriter write(long zxid) {
        throw readOnly();
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        throw readOnly();
    }

    @Override
    public void append(long zxid, byte[] record) {
        throw readOnly();
    }

    @Override
    public void truncateAfter(long zxid) {
        throw readOnly();
    }

    private static final class NoRecords implements LogReader {
        @Override
        public boolean next() {
            return false;
        }

        @Override
        public long zxid() {
            throw new IllegalStateException("no current record");
        }

        @Override
        public ByteBuffer record() {
            throw new IllegalStateException("no current record");
        }

        @Override
        public void close() {}
    }
}
