package io.zookit.simulator.storage;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the storage of a running server, and reports changes to {@link StoredDataView} and to a listener.
 *
 * <p>It can emulate a directory that Apache ZooKeeper has used. Apache keeps its old log when it installs a leader's
 * snapshot, so the log can have a gap that the snapshot covers.
 */
public final class ObservedStorage implements Storage, TransactionLog, SnapshotStore, ValueStore {
    private static final String CURRENT_EPOCH = "currentEpoch";

    private final Storage storage;
    private final StoredDataView data;
    private final StorageListener listener;
    private boolean keepsOlderLog;

    /** @param storage an open storage */
    public ObservedStorage(Storage storage, StoredDataView data, StorageListener listener) {
        this.storage = storage;
        this.data = data;
        this.listener = listener;
    }

    /** Keeps the old log from now on when a leader's snapshot is installed. */
    public void keepOlderLog() {
        keepsOlderLog = true;
    }

    @Override
    public void open() {
        // The storage is already open.
    }

    @Override
    public List<String> repairs() {
        return storage.repairs();
    }

    @Override
    public List<Path> paths() {
        return storage.paths();
    }

    @Override
    public String location() {
        return storage.location();
    }

    @Override
    public TransactionLog log() {
        return this;
    }

    @Override
    public boolean syncsLog() {
        return storage.syncsLog();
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
    public long usableBytes() {
        return storage.usableBytes();
    }

    @Override
    public FreeSpace freeSpace() {
        return storage.freeSpace();
    }

    @Override
    public void closesSoon() {
        storage.closesSoon();
    }

    @Override
    public Optional<StorageArchive> archive() {
        return storage.archive();
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return storage.readOnlyView();
    }

    /** Returns no view, because the storage is already open. */
    @Override
    public Optional<Storage> lockedView() {
        return Optional.empty();
    }

    /** Returns no inventory, because a simulated disk records no file times and has no capacity. */
    @Override
    public Optional<StorageInventory> inventory() {
        return Optional.empty();
    }

    @Override
    public boolean purgeBeside(int count) {
        return storage.purgeBeside(count);
    }

    @Override
    public void close() {
        storage.close();
    }

    // ---- the log

    @Override
    public long firstZxid() {
        return storage.log().firstZxid();
    }

    @Override
    public int filesNeededAfter(long snapshotZxid) {
        return storage.log().filesNeededAfter(snapshotZxid);
    }

    @Override
    public long precedingZxid() {
        return storage.log().precedingZxid();
    }

    @Override
    public long lastZxid() {
        return storage.log().lastZxid();
    }

    @Override
    public long unbrokenFrom() {
        return storage.log().unbrokenFrom();
    }

    @Override
    public void append(long zxid, byte[] record) {
        data.txns();
        storage.log().append(zxid, record);
        data.appended(zxid, record);
    }

    @Override
    public void sync() {
        storage.log().sync();
    }

    @Override
    public LogReader read(long afterZxid) {
        return storage.log().read(afterZxid);
    }

    @Override
    public void truncateAfter(long zxid) {
        cut(zxid, () -> storage.log().truncateAfter(zxid));
    }

    @Override
    public void retire(long committedZxid, long snapshotZxid) {
        cut(0, () -> storage.log().retire(committedZxid, snapshotZxid));
    }

    private void cut(long zxid, Runnable removal) {
        boolean isOlder = zxid == 0 && storage.log().lastZxid() < data.snapshotZxid();
        long end = zxid == 0 ? data.snapshotZxid() : zxid;
        listener.cutBegins(end);
        if (!keepsOlderLog || !isOlder) {
            removal.run();
        }
        data.cutAfter(zxid);
        listener.cutAfter(end);
    }

    @Override
    public void roll() {
        storage.log().roll();
    }

    @Override
    public void purgeBefore(long zxid) {
        storage.log().purgeBefore(zxid);
        data.purgedBefore(storage.log().firstZxid());
    }

    // ---- snapshots

    @Override
    public List<Long> zxids() {
        return storage.snapshots().zxids();
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        storage.snapshots().read(zxid, sink);
    }

    @Override
    public long retain(int count) {
        return storage.snapshots().retain(count);
    }

    @Override
    public boolean deleteAfter(long zxid) {
        boolean deleted = storage.snapshots().deleteAfter(zxid);
        data.snapshotTaken(zxids().isEmpty() ? 0 : zxids().get(0));
        listener.cutBegins(data.lastZxid());
        listener.cutAfter(data.lastZxid());
        return deleted;
    }

    @Override
    public SnapshotWriter write(long zxid) {
        SnapshotWriter writer = storage.snapshots().write(zxid);
        return new SnapshotWriter() {
            @Override
            public void session(long id, int timeoutMillis) {
                writer.session(id, timeoutMillis);
            }

            @Override
            public void node(String path, @Nullable ByteBuffer content, List<Acl> acl, PersistedStat stat) {
                writer.node(path, content, acl, stat);
            }

            @Override
            public boolean acceptsBlocks() {
                return writer.acceptsBlocks();
            }

            @Override
            public void block(ByteBuffer block) {
                writer.block(block);
                listener.blockStored();
            }

            @Override
            public void end(@Nullable Long digest) {
                writer.end(digest);
                data.snapshotTaken(zxid);
            }

            @Override
            public void close() {
                writer.close();
            }
        };
    }

    // ---- values

    @Override
    public byte @Nullable [] get(String name) {
        return storage.values().get(name);
    }

    @Override
    public void put(String name, byte[] value) {
        boolean wasUnsynced = data.isUnsynced();
        storage.values().put(name, value);
        data.valueSaved();
        listener.valueSaved();
        if (name.equals(CURRENT_EPOCH)) {
            listener.epochSaved(data.epochs().current());
        }
        if (wasUnsynced && !data.isUnsynced()) {
            listener.synced();
        }
    }
}
