package io.zookit.tck;

import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A minimal in-memory reference implementation of the storage contracts, with all fixture capabilities. A test can wrap
 * its log, snapshot store or value store to inject a bug.
 */
final class ReferenceStorage implements StorageFixture {
    private final ReferenceMedium medium;
    private final ReferenceLog log;
    private final ReferenceSnapshots snapshots;
    private final ReferenceValues values;
    private final UnaryOperator<TransactionLog> logBug;
    private final UnaryOperator<SnapshotStore> snapshotBug;
    private final UnaryOperator<ValueStore> valueBug;
    private Storage storage;

    private ReferenceStorage(
            ReferenceMedium medium,
            UnaryOperator<TransactionLog> logBug,
            UnaryOperator<SnapshotStore> snapshotBug,
            UnaryOperator<ValueStore> valueBug) {
        this.medium = medium;
        log = new ReferenceLog(medium);
        snapshots = new ReferenceSnapshots(medium);
        values = new ReferenceValues(medium);
        this.logBug = logBug;
        this.snapshotBug = snapshotBug;
        this.valueBug = valueBug;
        storage = opened();
    }

    /** Returns a storage without a bug. */
    static ReferenceStorage sound() {
        return with(UnaryOperator.identity(), UnaryOperator.identity(), UnaryOperator.identity());
    }

    static ReferenceStorage withLog(UnaryOperator<TransactionLog> bug) {
        return with(bug, UnaryOperator.identity(), UnaryOperator.identity());
    }

    static ReferenceStorage withSnapshots(UnaryOperator<SnapshotStore> bug) {
        return with(UnaryOperator.identity(), bug, UnaryOperator.identity());
    }

    static ReferenceStorage withValues(UnaryOperator<ValueStore> bug) {
        return with(UnaryOperator.identity(), UnaryOperator.identity(), bug);
    }

    /** Returns a storage whose log loses, in a crash, everything synced since it was opened. */
    static ReferenceStorage withLostTail() {
        ReferenceMedium lying = new ReferenceMedium(true);
        return new ReferenceStorage(
                lying, UnaryOperator.identity(), UnaryOperator.identity(), UnaryOperator.identity());
    }

    private static ReferenceStorage with(
            UnaryOperator<TransactionLog> logBug,
            UnaryOperator<SnapshotStore> snapshotBug,
            UnaryOperator<ValueStore> valueBug) {
        return new ReferenceStorage(new ReferenceMedium(false), logBug, snapshotBug, valueBug);
    }

    private Storage opened() {
        return new Open(logBug.apply(log), snapshotBug.apply(snapshots), valueBug.apply(values));
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public Storage reopen() {
        log.loseUnsynced();
        storage = opened();
        return storage;
    }

    @Override
    public Storage crash() {
        medium.heal();
        log.loseUnforced();
        return reopen();
    }

    @Override
    public void failWrites() {
        medium.fail();
    }

    @Override
    public void resumeWrites() {
        medium.heal();
    }

    @Override
    public void damage(byte[] content) {
        if (!log.damage(content) && !snapshots.damage(content) && !values.damage(content)) {
            throw new AssertionError("the bytes to be damaged are not stored");
        }
    }

    @Override
    public void close() {}

    private record Open(TransactionLog log, SnapshotStore snapshots, ValueStore values) implements Storage {
        @Override
        public void open() {}

        @Override
        public List<String> repairs() {
            return List.of();
        }

        @Override
        public String location() {
            return "memory";
        }

        @Override
        public void close() {}
    }
}
