package io.zookit.storagehost.guard;

import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Passes every call to a storage plugin through a {@link CallGuard}, which keeps the promise of {@link Storage#close}. */
public final class GuardedStorage implements Storage {
    private final Storage given;
    private final ClassLoader loader;
    private final CallGuard guard;
    /** The cached log wrapper, because callers fetch the log for every write. Any thread may replace it. */
    private volatile @Nullable GuardedLog log;

    /** The sink of each thread that is reading a snapshot. */
    private final Map<Thread, CountingSink> reads = new ConcurrentHashMap<>();

    /** Wraps a storage, whose calls run with the given context class loader. */
    public GuardedStorage(Storage given, ClassLoader loader) {
        this.given = given;
        this.loader = loader;
        this.guard = new CallGuard(loader);
    }

    /** Returns a storage with a guard. That of an embedded server has none yet, because it needs no class loader. */
    public static Storage of(Storage storage) {
        return storage instanceof GuardedStorage
                ? storage
                : new GuardedStorage(storage, storage.getClass().getClassLoader());
    }

    /** Returns how many znodes or blocks a thread has read from its current snapshot, or 0 if it reads none. */
    public long readProgress(Thread thread) {
        CountingSink sink = reads.get(thread);
        return sink == null ? 0 : sink.count();
    }

    @Override
    public void open() {
        guard.run(given::open);
    }

    @Override
    public List<String> repairs() {
        return guard.callAnyTime(given::repairs);
    }

    @Override
    public String location() {
        return guard.callAnyTime(given::location);
    }

    @Override
    public List<Path> paths() {
        return guard.callAnyTime(given::paths);
    }

    @Override
    public TransactionLog log() {
        TransactionLog current;
        ClassLoader before = guard.enter();
        try {
            current = part(given.log(), "log");
        } finally {
            guard.leave(before);
        }
        GuardedLog known = log;
        if (known == null || known.given() != current) {
            known = new GuardedLog(current, guard);
            log = known;
        }
        return known;
    }

    @Override
    public boolean syncsLog() {
        return guard.callAnyTime(given::syncsLog);
    }

    @Override
    public SnapshotStore snapshots() {
        return new Snapshots(part(guard.call(given::snapshots), "snapshots"), guard, reads);
    }

    @Override
    public ValueStore values() {
        return new Values(part(guard.call(given::values), "values"), guard);
    }

    /**
     * Returns a component that the plugin supplied, or throws if it is null. Without this check, the failure would
     * occur later, in server code.
     */
    private <T> T part(@Nullable T part, String method) {
        if (part == null) {
            throw new StorageException(
                    given.getClass().getName() + " has no " + method + ": the method returned null", null);
        }
        return part;
    }

    @Override
    public long usableBytes() {
        return guard.callIfOpen(given::usableBytes).orElse(Long.MAX_VALUE);
    }

    @Override
    public FreeSpace freeSpace() {
        // A worker may call this while a repair closes the storage.
        return guard.callIfOpen(given::freeSpace).orElse(FreeSpace.shared(Long.MAX_VALUE));
    }

    @Override
    public void closesSoon() {
        guard.run(given::closesSoon);
    }

    @Override
    public Optional<StorageArchive> archive() {
        return guard.callAnyTime(given::archive);
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return guard.callAnyTime(given::readOnlyView).map(view -> new GuardedStorage(view, loader));
    }

    @Override
    public Optional<Storage> lockedView() {
        return guard.call(given::lockedView).map(view -> new GuardedStorage(view, loader));
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return guard.call(given::inventory).map(inventory -> new Inventory(inventory, guard));
    }

    @Override
    public boolean purgeBeside(int count) {
        return guard.callAnyTime(() -> given.purgeBeside(count));
    }

    @Override
    public void close() {
        // The receiver of a snapshot may be waiting for a client that has stopped reading.
        guard.close(() -> reads.values().forEach(CountingSink::interrupt), given::close);
    }

    private record Snapshots(SnapshotStore given, CallGuard guard, Map<Thread, CountingSink> reads)
            implements SnapshotStore {
        @Override
        public List<Long> zxids() {
            return guard.call(given::zxids);
        }

        @Override
        public SnapshotWriter write(long zxid) {
            return guard.call(() -> {
                SnapshotWriter writer = given.write(zxid);
                return guard.opened(new GuardedSnapshotWriter(writer, guard), writer::close);
            });
        }

        @Override
        public void read(long zxid, SnapshotSink sink) {
            CountingSink counting = new CountingSink(sink, guard);
            ClassLoader before = guard.enter();
            reads.put(Thread.currentThread(), counting);
            try {
                given.read(zxid, counting);
            } finally {
                reads.remove(Thread.currentThread());
                counting.end();
                guard.leave(before);
            }
        }

        @Override
        public long completedMillis(long zxid) {
            return guard.call(() -> given.completedMillis(zxid));
        }

        @Override
        public long retain(int count) {
            return guard.call(() -> given.retain(count));
        }

        @Override
        public boolean deleteAfter(long zxid) {
            return guard.call(() -> given.deleteAfter(zxid));
        }
    }

    private record Inventory(StorageInventory given, CallGuard guard) implements StorageInventory {
        @Override
        public List<Long> logFiles() {
            return guard.call(given::logFiles);
        }

        @Override
        public List<Long> logBytes(List<Long> firstZxids) {
            return guard.call(() -> given.logBytes(firstZxids));
        }

        @Override
        public long snapshotBytes(long zxid) {
            return guard.call(() -> given.snapshotBytes(zxid));
        }

        @Override
        public void deleteSnapshot(long zxid) {
            guard.run(() -> given.deleteSnapshot(zxid));
        }

        @Override
        public void reclaimSpace() {
            guard.run(given::reclaimSpace);
        }
    }

    private record Values(ValueStore given, CallGuard guard) implements ValueStore {
        @Override
        public byte @Nullable [] get(String name) {
            return guard.<byte @Nullable []>call(() -> given.get(name));
        }

        @Override
        public void put(String name, byte[] value) {
            guard.run(() -> given.put(name, value));
        }
    }
}
