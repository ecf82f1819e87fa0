package io.zookit.kernel.isolation;

import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a storage so that calls run with the plugin's class loader as the context class loader. The storage can then
 * find its own libraries on every server thread.
 */
public final class IsolatedStorage implements Storage {
    private final Storage given;
    private final ContextLoader context;
    /** The cached log wrapper, because callers fetch the log for every write. Any thread may replace it. */
    private volatile @Nullable IsolatedLog log;

    /** The sink of each thread that is reading a snapshot. */
    private final Map<Thread, CountingSink> reads = new ConcurrentHashMap<>();

    IsolatedStorage(Storage given, ContextLoader context) {
        this.given = given;
        this.context = context;
    }

    /** Returns how many znodes or blocks a thread has read from its current snapshot, or 0 if it reads none. */
    public long readProgress(Thread thread) {
        CountingSink sink = reads.get(thread);
        return sink == null ? 0 : sink.count();
    }

    @Override
    public void open() {
        context.run(given::open);
    }

    @Override
    public List<String> repairs() {
        return context.call(given::repairs);
    }

    @Override
    public String location() {
        return context.call(given::location);
    }

    @Override
    public List<Path> paths() {
        return context.call(given::paths);
    }

    @Override
    public TransactionLog log() {
        TransactionLog current = part(given.log(), "log");
        IsolatedLog known = log;
        if (known == null || known.given() != current) {
            known = new IsolatedLog(current, context);
            log = known;
        }
        return known;
    }

    @Override
    public SnapshotStore snapshots() {
        return new Snapshots(part(given.snapshots(), "snapshots"), context, reads);
    }

    @Override
    public ValueStore values() {
        return new Values(part(given.values(), "values"), context);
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
        return context.call(given::usableBytes);
    }

    @Override
    public FreeSpace freeSpace() {
        return context.call(given::freeSpace);
    }

    @Override
    public void closesSoon() {
        context.run(given::closesSoon);
    }

    @Override
    public Optional<StorageArchive> archive() {
        return context.call(given::archive);
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return context.call(given::readOnlyView).map(view -> new IsolatedStorage(view, context));
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return context.call(given::inventory).map(inventory -> new Inventory(inventory, context));
    }

    @Override
    public boolean purgeBeside(int count) {
        return context.call(() -> given.purgeBeside(count));
    }

    @Override
    public void close() {
        context.run(given::close);
    }

    private record Snapshots(SnapshotStore given, ContextLoader context, Map<Thread, CountingSink> reads)
            implements SnapshotStore {
        @Override
        public List<Long> zxids() {
            return context.call(given::zxids);
        }

        @Override
        public SnapshotWriter write(long zxid) {
            return new IsolatedSnapshot(context.call(() -> given.write(zxid)), context);
        }

        @Override
        public void read(long zxid, SnapshotSink sink) {
            CountingSink counting = new CountingSink(sink);
            reads.put(Thread.currentThread(), counting);
            ClassLoader before = context.enter();
            try {
                given.read(zxid, counting);
            } finally {
                reads.remove(Thread.currentThread());
                ContextLoader.leave(before);
            }
        }

        @Override
        public long completedMillis(long zxid) {
            return context.call(() -> given.completedMillis(zxid));
        }

        @Override
        public long retain(int count) {
            return context.call(() -> given.retain(count));
        }

        @Override
        public boolean deleteAfter(long zxid) {
            return context.call(() -> given.deleteAfter(zxid));
        }
    }

    private record Inventory(StorageInventory given, ContextLoader context) implements StorageInventory {
        @Override
        public List<Long> logFiles() {
            return context.call(given::logFiles);
        }

        @Override
        public List<Long> logBytes(List<Long> firstZxids) {
            return context.call(() -> given.logBytes(firstZxids));
        }

        @Override
        public long snapshotBytes(long zxid) {
            return context.call(() -> given.snapshotBytes(zxid));
        }

        @Override
        public void deleteSnapshot(long zxid) {
            context.run(() -> given.deleteSnapshot(zxid));
        }
    }

    private record Values(ValueStore given, ContextLoader context) implements ValueStore {
        @Override
        public byte @Nullable [] get(String name) {
            ClassLoader before = context.enter();
            try {
                return given.get(name);
            } finally {
                ContextLoader.leave(before);
            }
        }

        @Override
        public void put(String name, byte[] value) {
            context.run(() -> given.put(name, value));
        }
    }

    /** The context class loader wrapper for a log reader, which reads its records from files on demand. */
    record Reader(LogReader given, ContextLoader context) implements LogReader {
        @Override
        public boolean next() {
            ClassLoader before = context.enter();
            try {
                return given.next();
            } finally {
                ContextLoader.leave(before);
            }
        }

        @Override
        public long zxid() {
            return given.zxid();
        }

        @Override
        public ByteBuffer record() {
            return given.record();
        }

        @Override
        public void close() {
            context.run(given::close);
        }
    }
}
