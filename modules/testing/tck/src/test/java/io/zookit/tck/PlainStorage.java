package io.zookit.tck;

import io.zookit.disk.RealDisk;
import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Persists an {@link ReferenceLog} and its related stores by recording each modifying call with a length and a checksum,
 * and replaying the calls when it is opened. Not thread-safe.
 */
final class PlainStorage implements Storage {
    private static final int HEADER_BYTES = 12;

    /** Encodes one call. */
    private interface Call {
        void write(DataOutputStream out) throws IOException;
    }

    private final Path path;
    private final String way;
    private final boolean locks;
    private final ReferenceMedium medium = new ReferenceMedium(false);
    private final ReferenceLog log = new ReferenceLog(medium);
    private final ReferenceSnapshots snapshots = new ReferenceSnapshots(medium);
    private final ReferenceValues values = new ReferenceValues(medium);
    private final NavigableMap<Long, byte[]> appended = new TreeMap<>();
    private AutoCloseable lock;
    private PlainFile file;
    private int end;

    PlainStorage(Path path, String way, boolean locks) {
        this.path = path;
        this.way = way;
        this.locks = locks;
    }

    @Override
    public void open() {
        try {
            if (locks) {
                lock = new RealDisk(false).tryLock(path.resolveSibling("lock"));
                if (lock == null) {
                    throw new StorageException("in use", null);
                }
            }
            byte[] written = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
            replay(ByteBuffer.wrap(written));
            file = PlainFile.open(path, way);
            file.write(new byte[Math.max(0, written.length - end)], end);
            try (FileChannel directory = FileChannel.open(path.getParent())) {
                directory.force(true);
            }
        } catch (IOException e) {
            throw new StorageException("cannot open " + path, e);
        }
    }

    private void replay(ByteBuffer written) throws IOException {
        while (written.remaining() > HEADER_BYTES && written.getInt(written.position()) > 0) {
            int length = written.getInt();
            long checksum = written.getLong();
            if (length > written.remaining() || checksum(written.array(), written.position(), length) != checksum) {
                return;
            }
            replay(new DataInputStream(new ByteArrayInputStream(written.array(), written.position(), length)));
            written.position(written.position() + length);
            end = written.position();
        }
    }

    private void replay(DataInputStream call) throws IOException {
        switch (call.readChar()) {
            case 's' -> replayBatch(call);
            case 't' -> log.truncateAfter(call.readLong());
            case 'p' -> log.purgeBefore(call.readLong());
            case 'v' -> values.put(call.readUTF(), bytes(call));
            case 'r' -> snapshots.retain(call.readInt());
            case 'n' -> replaySnapshot(call);
            default -> throw new IOException("an unknown call");
        }
    }

    private void replayBatch(DataInputStream call) throws IOException {
        for (int left = call.readInt(); left > 0; left--) {
            log.append(call.readLong(), bytes(call));
        }
        log.sync();
    }

    private void replaySnapshot(DataInputStream call) throws IOException {
        SnapshotWriter writer = snapshots.write(call.readLong());
        while (call.readBoolean()) {
            writer.node(
                    call.readUTF(),
                    ByteBuffer.wrap(bytes(call)),
                    List.of(new Acl(call.readInt(), new Id(call.readUTF(), call.readUTF()))),
                    new PersistedStat(
                            call.readLong(),
                            call.readLong(),
                            call.readLong(),
                            call.readLong(),
                            call.readInt(),
                            call.readInt(),
                            call.readInt(),
                            call.readLong(),
                            call.readLong()));
        }
        writer.end(call.readLong());
    }

    private static byte[] bytes(DataInputStream call) throws IOException {
        return call.readNBytes(call.readInt());
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static long checksum(byte[] bytes, int offset, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, offset, length);
        return crc.getValue();
    }

    private void write(char kind, Call call) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeChar(kind);
            call.write(out);
            byte[] body = bytes.toByteArray();
            ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + body.length)
                    .putInt(body.length)
                    .putLong(checksum(body, 0, body.length))
                    .put(body);
            file.write(record.array(), end);
            end += record.capacity();
        } catch (IOException e) {
            throw new StorageException("cannot write " + path, e);
        }
    }

    @Override
    public List<String> repairs() {
        return List.of();
    }

    @Override
    public String location() {
        return path.toString();
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
            if (lock != null) {
                lock.close();
            }
        } catch (Exception e) {
            throw new StorageException("cannot close " + path, e);
        }
    }

    @Override
    public TransactionLog log() {
        return new TransactionLog() {
            @Override
            public long firstZxid() {
                return log.firstZxid();
            }

            @Override
            public long lastZxid() {
                return log.lastZxid();
            }

            @Override
            public void append(long zxid, byte[] record) {
                log.append(zxid, record);
                appended.put(zxid, record);
            }

            @Override
            public void sync() {
                write('s', out -> {
                    out.writeInt(appended.size());
                    for (Map.Entry<Long, byte[]> record : appended.entrySet()) {
                        out.writeLong(record.getKey());
                        writeBytes(out, record.getValue());
                    }
                });
                appended.clear();
                log.sync();
            }

            @Override
            public LogReader read(long afterZxid) {
                return log.read(afterZxid);
            }

            @Override
            public void truncateAfter(long zxid) {
                log.truncateAfter(zxid);
                write('t', out -> out.writeLong(zxid));
            }

            @Override
            public void roll() {}

            @Override
            public void purgeBefore(long zxid) {
                log.purgeBefore(zxid);
                write('p', out -> out.writeLong(zxid));
            }
        };
    }

    @Override
    public ValueStore values() {
        return new ValueStore() {
            @Override
            public byte[] get(String name) {
                return values.get(name);
            }

            @Override
            public void put(String name, byte[] value) {
                write('v', out -> {
                    out.writeUTF(name);
                    writeBytes(out, value);
                });
                values.put(name, value);
            }
        };
    }

    @Override
    public SnapshotStore snapshots() {
        return new SnapshotStore() {
            @Override
            public List<Long> zxids() {
                return snapshots.zxids();
            }

            @Override
            public SnapshotWriter write(long zxid) {
                return new Snapshot(zxid);
            }

            @Override
            public void read(long zxid, SnapshotSink sink) {
                snapshots.read(zxid, sink);
            }

            @Override
            public long retain(int count) {
                PlainStorage.this.write('r', out -> out.writeInt(count));
                return snapshots.retain(count);
            }
        };
    }

    /** Supports only what the workload writes: znodes with one ACL entry, and no sessions. */
    private final class Snapshot implements SnapshotWriter {
        private final SnapshotWriter kept;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final DataOutputStream out = new DataOutputStream(bytes);
        private final long zxid;

        Snapshot(long zxid) {
            this.zxid = zxid;
            kept = snapshots.write(zxid);
        }

        @Override
        public void session(long id, int timeoutMillis) {
            throw new UnsupportedOperationException("sessions");
        }

        @Override
        public void node(String name, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            kept.node(name, data, acl, stat);
            try {
                out.writeBoolean(true);
                out.writeUTF(name);
                writeBytes(out, LogRecords.bytes(data));
                out.writeInt(acl.get(0).permissions());
                out.writeUTF(acl.get(0).id().scheme());
                out.writeUTF(acl.get(0).id().id());
                writeStat(stat);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void writeStat(PersistedStat stat) throws IOException {
            out.writeLong(stat.czxid());
            out.writeLong(stat.mzxid());
            out.writeLong(stat.ctime());
            out.writeLong(stat.mtime());
            out.writeInt(stat.version());
            out.writeInt(stat.cversion());
            out.writeInt(stat.aversion());
            out.writeLong(stat.ephemeralOwner());
            out.writeLong(stat.pzxid());
        }

        @Override
        public void end(Long digest) {
            PlainStorage.this.write('n', call -> {
                call.writeLong(zxid);
                call.write(bytes.toByteArray());
                call.writeBoolean(false);
                call.writeLong(digest);
            });
            kept.end(digest);
        }

        @Override
        public void close() {}
    }
}
