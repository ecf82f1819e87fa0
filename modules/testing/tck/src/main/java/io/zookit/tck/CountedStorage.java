package io.zookit.tck;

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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A storage wrapper that counts the calls that write. All calls are delegated. */
record CountedStorage(Storage given, CallCount count) implements Storage {
    private void counted(boolean promising, Runnable call) {
        count.before();
        call.run();
        count.after(promising);
    }

    private <T> T answered(Supplier<T> call) {
        count.before();
        T answer = call.get();
        count.after(false);
        return answer;
    }

    @Override
    public void open() {
        given.open();
    }

    @Override
    public List<String> repairs() {
        return given.repairs();
    }

    @Override
    public List<Path> paths() {
        return given.paths();
    }

    @Override
    public String location() {
        return given.location();
    }

    @Override
    public long usableBytes() {
        return given.usableBytes();
    }

    @Override
    public FreeSpace freeSpace() {
        return given.freeSpace();
    }

    @Override
    public Optional<StorageArchive> archive() {
        return given.archive();
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return given.readOnlyView();
    }

    /** Returns no view, so that the calls of the recovery are counted too. */
    @Override
    public Optional<Storage> lockedView() {
        return Optional.empty();
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return given.inventory();
    }

    @Override
    public boolean purgeBeside(int count) {
        return answered(() -> given.purgeBeside(count));
    }

    @Override
    public void closesSoon() {
        given.closesSoon();
    }

    @Override
    public void close() {
        given.close();
    }

    @Override
    public TransactionLog log() {
        TransactionLog log = given.log();
        return new TransactionLog() {
            @Override
            public long firstZxid() {
                return log.firstZxid();
            }

            @Override
            public int filesNeededAfter(long snapshotZxid) {
                return log.filesNeededAfter(snapshotZxid);
            }

            @Override
            public long precedingZxid() {
                return log.precedingZxid();
            }

            @Override
            public long lastZxid() {
                return log.lastZxid();
            }

            @Override
            public long unbrokenFrom() {
                return log.unbrokenFrom();
            }

            @Override
            public void append(long zxid, byte[] record) {
                counted(false, () -> log.append(zxid, record));
            }

            @Override
            public void append(long zxid, byte[] bytes, int offset, int length) {
                counted(false, () -> log.append(zxid, bytes, offset, length));
            }

            @Override
            public void sync() {
                counted(true, log::sync);
            }

            @Override
            public LogReader read(long afterZxid) {
                return log.read(afterZxid);
            }

            @Override
            public void truncateAfter(long zxid) {
                counted(true, () -> log.truncateAfter(zxid));
            }

            @Override
            public void retire(long committedZxid, long snapshotZxid) {
                counted(true, () -> log.retire(committedZxid, snapshotZxid));
            }

            @Override
            public void leaveFile(long snapshotZxid) {
                counted(true, () -> log.leaveFile(snapshotZxid));
            }

            @Override
            public void preallocate() {
                counted(false, log::preallocate);
            }

            @Override
            public void roll() {
                counted(false, log::roll);
            }

            @Override
            public void purgeBefore(long zxid) {
                counted(false, () -> log.purgeBefore(zxid));
            }
        };
    }

    @Override
    public boolean syncsLog() {
        return given.syncsLog();
    }

    @Override
    public SnapshotStore snapshots() {
        SnapshotStore snapshots = given.snapshots();
        return new SnapshotStore() {
            @Override
            public List<Long> zxids() {
                return snapshots.zxids();
            }

            @Override
            public SnapshotWriter write(long zxid) {
                return new CountedSnapshot(answered(() -> snapshots.write(zxid)));
            }

            @Override
            public void read(long zxid, SnapshotSink sink) {
                snapshots.read(zxid, sink);
            }

            @Override
            public long completedMillis(long zxid) {
                return snapshots.completedMillis(zxid);
            }

            @Override
            public long retain(int kept) {
                return answered(() -> snapshots.retain(kept));
            }

            @Override
            public boolean deleteAfter(long zxid) {
                return answered(() -> snapshots.deleteAfter(zxid));
            }
        };
    }

    @Override
    public ValueStore values() {
        ValueStore values = given.values();
        return new ValueStore() {
            @Override
            public byte @Nullable [] get(String name) {
                return values.get(name);
            }

            @Override
            public void put(String name, byte[] value) {
                counted(true, () -> values.put(name, value));
            }
        };
    }

    private final class CountedSnapshot implements SnapshotWriter {
        private final SnapshotWriter writer;

        CountedSnapshot(SnapshotWriter writer) {
            this.writer = writer;
        }

        @Override
        public void session(long id, int timeoutMillis) {
            writer.session(id, timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            writer.node(path, data, acl, stat);
        }

        @Override
        public boolean acceptsBlocks() {
            return writer.acceptsBlocks();
        }

        @Override
        public void block(ByteBuffer block) {
            writer.block(block);
        }

        @Override
        public void mayHoldLater(long zxid) {
            writer.mayHoldLater(zxid);
        }

        @Override
        public void end(@Nullable Long digest) {
            counted(false, () -> writer.end(digest));
        }

        @Override
        public void close() {
            counted(true, writer::close);
        }
    }
}
