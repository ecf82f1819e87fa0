package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** A storage on the heap whose parts a test can remove or make unreadable. Records and snapshots have no content. */
final class MemoryStorage implements Storage, TransactionLog, SnapshotStore, ValueStore {
    final NavigableSet<Long> records = new TreeSet<>();
    final Map<Long, byte[]> contents = new HashMap<>();
    final NavigableSet<Long> snapshots = new TreeSet<>();
    final Map<String, byte[]> values = new TreeMap<>();

    /** The failures, by {@code open}, {@code sync}, {@code truncate}, {@code leave}, {@code record ZXID}, {@code snapshot ZXID} or the name of a value. */
    final Map<String, StorageException> failures = new HashMap<>();

    long precedingZxid;
    int rolls;
    boolean open;
    boolean syncsLog = true;
    StorageInventory inventory;

    void addRecords(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(records::add);
    }

    void corrupt(String part) {
        failures.put(part, new CorruptStorageException(part + " is corrupt"));
    }

    void putText(String name, String text) {
        put(name, text.getBytes(UTF_8));
    }

    String text(String name) {
        return new String(get(name), UTF_8);
    }

    void access(String part) {
        if (failures.containsKey(part)) {
            throw failures.get(part);
        }
    }

    @Override
    public void open() {
        access("open");
        open = true;
    }

    @Override
    public void close() {
        open = false;
    }

    @Override
    public List<String> repairs() {
        return List.of();
    }

    @Override
    public String location() {
        return "memory";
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
    public long firstZxid() {
        return records.isEmpty() ? 0 : records.first();
    }

    /** Like a byte storage, needs a write unless the log is empty. */
    @Override
    public void leaveFile(long snapshotZxid) {
        if (!records.isEmpty()) {
            access("leave");
        }
        retire(snapshotZxid, snapshotZxid);
    }

    @Override
    public long precedingZxid() {
        return precedingZxid;
    }

    @Override
    public long lastZxid() {
        return records.isEmpty() ? 0 : records.last();
    }

    @Override
    public void append(long zxid, byte[] record) {
        records.add(zxid);
    }

    @Override
    public void sync() {
        access("sync");
    }

    @Override
    public LogReader read(long afterZxid) {
        return new LogReader() {
            private long zxid = afterZxid;

            @Override
            public boolean next() {
                Long next = records.higher(zxid);
                if (next != null) {
                    access("record " + next);
                    zxid = next;
                }
                return next != null;
            }

            @Override
            public long zxid() {
                return zxid;
            }

            @Override
            public ByteBuffer record() {
                return ByteBuffer.wrap(contents.getOrDefault(zxid, new byte[0]));
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void truncateAfter(long zxid) {
        access("truncate");
        records.tailSet(zxid, false).clear();
    }

    @Override
    public void roll() {
        rolls++;
    }

    @Override
    public void purgeBefore(long zxid) {
        records.headSet(zxid).clear();
    }

    @Override
    public List<Long> zxids() {
        return List.copyOf(snapshots.descendingSet());
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        access("snapshot " + zxid);
        sink.end(null);
    }

    @Override
    public SnapshotWriter write(long zxid) {
        throw new UnsupportedOperationException("this module writes no snapshots");
    }

    @Override
    public long retain(int count) {
        throw new UnsupportedOperationException("this module deletes no snapshots");
    }

    @Override
    public byte[] get(String name) {
        access(name);
        return values.containsKey(name) ? values.get(name).clone() : null;
    }

    @Override
    public void put(String name, byte[] value) {
        access("put");
        failures.remove(name);
        values.put(name, value.clone());
    }

    @Override
    public boolean syncsLog() {
        return syncsLog;
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return Optional.ofNullable(inventory);
    }
}
