package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mapdb.DBException;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;

/**
 * Writes a snapshot under a temporary name. On completion it syncs the file, renames it and syncs the directory. The
 * file has format 1 unless the znodes arrive as blocks. Not thread-safe.
 */
final class SnapshotFileWriter implements SnapshotWriter {
    /** Bytes written between two fsyncs, so that a concurrent fsync of the log does not wait for the whole file. */
    private static final long FORCE_BYTES = 1L << 20;

    /**
     * The same for tree blocks while the snapshot is ahead of the log, which is idle while a leader sends its state.
     * These fsyncs run in the background, so that the transfer continues.
     */
    private static final long FORCE_BYTES_AHEAD_OF_LOG = 8L << 20;

    /** The number of blocks, about 8 MB, from which a thread for each sync pays off. */
    private static final int LARGE_TABLE_BLOCKS = 256;

    private final DiskCalls disk;
    private final Path directory;
    private final Path target;
    private final long zxid;
    private final Runnable onClose;
    private final DiskVolume volume;
    private final BackgroundSync background;
    private final LongSupplier loggedZxid;
    private final CRC32C crc = new CRC32C();
    private final CRC32C crcOfCrcs = new CRC32C();
    private final ByteBuffer scratch = ByteBuffer.allocate(Integer.BYTES);
    private final ByteBuffer block = ByteBuffer.allocate(SnapshotLayout.BLOCK_BYTES_MAX);
    private final BlockSerializer serializer = new BlockSerializer();
    private final Map<List<Acl>, Integer> aclIndexes = new HashMap<>();

    /** The sessions that arrived before the format of the file was known. */
    private final List<Session> earlySessions = new ArrayList<>();

    /** Null until the first znode shows whether the format is 1 or 3. */
    private SortedTableMap.@Nullable Sink<Long, byte[]> table;

    private @Nullable List<Acl> lastAcl;
    private int lastAclIndex;
    private int sequence;
    private long sessions;
    private long nodes;
    private long unforcedBytes;
    private boolean hasTreeBlocks;
    private boolean ended;
    private boolean isClosed;

    private record Session(long id, int timeoutMillis) {}

    /**
     * Creates the temporary file.
     *
     * @param target the final path of the snapshot
     * @param loggedZxid supplies the last zxid of the log
     * @param onClose runs once when the writer is closed
     */
    SnapshotFileWriter(
            DiskCalls disk, Path target, long zxid, LongSupplier loggedZxid, ThreadFactory threads, Runnable onClose) {
        this.disk = disk;
        this.directory = target.resolveSibling("");
        this.target = target;
        this.zxid = zxid;
        this.onClose = onClose;
        Path unfinished = UnfinishedFiles.of(target);
        this.volume = DiskVolume.open(disk, unfinished, DiskCalls.Access.CREATE);
        this.background = new BackgroundSync(volume::sync, threads);
        this.loggedZxid = loggedZxid;
    }

    private SortedTableMap.Sink<Long, byte[]> useTable() {
        if (table == null) {
            table = SortedTableMap.create(volume, Serializer.LONG, serializer)
                    .pageSize(SnapshotLayout.PAGE_BYTES)
                    .nodeSize(SnapshotLayout.BLOCKS_IN_NODE)
                    .createFromSink();
            writeHeader(hasTreeBlocks ? SnapshotLayout.TABLE_VERSION : SnapshotLayout.RECORDS_VERSION);
        }
        return table;
    }

    private void writeHeader(int version) {
        beginBlock();
        block.putInt(version).putLong(zxid);
        endBlock(SnapshotLayout.HEADER);
        earlySessions.forEach(session -> writeSession(session.id(), session.timeoutMillis()));
        earlySessions.clear();
    }

    @Override
    public boolean acceptsBlocks() {
        return true;
    }

    @Override
    public void block(ByteBuffer znodes) {
        Check.state((hasTreeBlocks || table == null) && !ended, "the snapshot has single znodes, or has ended");
        if (!hasTreeBlocks) {
            hasTreeBlocks = true;
            useTable();
            flushRecords();
        }
        writeStreamBlocks(znodes);
    }

    private void writeStreamBlocks(ByteBuffer znodes) {
        if (block.remaining() < Integer.BYTES) {
            endBlock(SnapshotLayout.STREAM);
        }
        block.putInt(znodes.remaining());
        for (int at = znodes.position(); at < znodes.limit(); ) {
            if (!block.hasRemaining()) {
                endBlock(SnapshotLayout.STREAM);
            }
            int count = Math.min(znodes.limit() - at, block.remaining());
            block.put(znodes.slice(at, count));
            at += count;
        }
    }

    @Override
    public void session(long id, int timeoutMillis) {
        Check.state(nodes == 0 && !hasTreeBlocks && !ended, "sessions must be written before znodes");
        if (table == null) {
            earlySessions.add(new Session(id, timeoutMillis));
        } else {
            writeSession(id, timeoutMillis);
        }
    }

    private void writeSession(long id, int timeoutMillis) {
        ByteBuffer record = beginRecord(1 + Long.BYTES + Integer.BYTES);
        record.put(SnapshotLayout.SESSION).putLong(id).putInt(timeoutMillis);
        endRecord(record);
        sessions++;
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        Check.state(!ended, "the snapshot has already ended");
        Check.state(!hasTreeBlocks, "a snapshot cannot have both blocks and single znodes");
        useTable();
        int aclIndex = aclIndex(acl);
        byte[] pathBytes = path.getBytes(StandardCharsets.UTF_8);
        int dataLength = data == null ? -1 : data.remaining();
        ByteBuffer record = beginRecord(
                1 + Integer.BYTES + pathBytes.length + SnapshotLayout.NODE_FIXED_BYTES + Math.max(0, dataLength));
        record.put(SnapshotLayout.NODE).putInt(pathBytes.length).put(pathBytes).putInt(aclIndex);
        stat.write(record);
        record.putInt(dataLength);
        if (data != null) {
            record.put(data.duplicate());
        }
        endRecord(record);
        nodes++;
    }

    private int aclIndex(List<Acl> acl) {
        // Most znodes share the ACL instance of the previous znode, which avoids computing its hash.
        if (acl == lastAcl) {
            return lastAclIndex;
        }
        Integer known = aclIndexes.get(acl);
        int number = known == null ? writeAcl(acl) : known;
        lastAcl = acl;
        lastAclIndex = number;
        return number;
    }

    private int writeAcl(List<Acl> acl) {
        int bytes = 1 + Integer.BYTES;
        for (Acl entry : acl) {
            bytes += 3 * Integer.BYTES
                    + utf8(entry.id().scheme()).length
                    + utf8(entry.id().id()).length;
        }
        ByteBuffer record = beginRecord(bytes);
        record.put(SnapshotLayout.ACL).putInt(acl.size());
        for (Acl entry : acl) {
            byte[] scheme = utf8(entry.id().scheme());
            byte[] id = utf8(entry.id().id());
            record.putInt(entry.permissions())
                    .putInt(scheme.length)
                    .put(scheme)
                    .putInt(id.length)
                    .put(id);
        }
        endRecord(record);
        int number = aclIndexes.size();
        aclIndexes.put(List.copyOf(acl), number);
        return number;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the buffer for a record of the given size: the current block, or a separate buffer if the record does not
     * fit in any block.
     */
    private ByteBuffer beginRecord(int bytes) {
        if (bytes > SnapshotLayout.PAYLOAD_BYTES_MAX) {
            flushRecords();
            return ByteBuffer.allocate(bytes);
        }
        if (bytes > block.remaining()) {
            flushRecords();
        }
        return block;
    }

    /** Completes a record. One that has a separate buffer is split into PART blocks and a LAST_PART block. */
    private void endRecord(ByteBuffer record) {
        if (record == block) {
            return;
        }
        record.flip();
        while (record.hasRemaining()) {
            int length = Math.min(record.remaining(), block.remaining());
            block.put(record.slice().limit(length));
            record.position(record.position() + length);
            endBlock(record.hasRemaining() ? SnapshotLayout.PART : SnapshotLayout.LAST_PART);
        }
    }

    private void flushRecords() {
        if (block.position() > SnapshotLayout.BLOCK_HEADER_BYTES) {
            endBlock(SnapshotLayout.RECORDS);
        }
    }

    private void beginBlock() {
        block.clear().position(SnapshotLayout.BLOCK_HEADER_BYTES);
    }

    private void endBlock(byte kind) {
        block.flip().putInt(Integer.BYTES, sequence).put(2 * Integer.BYTES, kind);
        int blockCrc = SnapshotLayout.crc(crc, zxid, block);
        block.putInt(0, blockCrc);
        crcOfCrcs.update(scratch.clear().putInt(0, blockCrc));
        try {
            byte[] value = serializer.array(block.limit());
            block.get(0, value);
            useTable().put((long) sequence, value);
        } catch (DBException | AssertionError e) {
            throw new StorageException("cannot write " + volume.path() + ": " + e, e);
        }

        unforcedBytes += block.limit();
        syncIfDue();
        sequence++;
        Check.state(sequence > 0, "a snapshot must have fewer than 2^31 blocks");
        beginBlock();
    }

    private void syncIfDue() {
        boolean isAheadOfLog = hasTreeBlocks && zxid > loggedZxid.getAsLong();
        if (unforcedBytes >= (isAheadOfLog ? FORCE_BYTES_AHEAD_OF_LOG : FORCE_BYTES)) {
            unforcedBytes = 0;
            // MapDB copies each value several times. In a large table, that work overlaps with the previous sync.
            boolean overlaps = hasTreeBlocks && sequence >= LARGE_TABLE_BLOCKS;
            if (isAheadOfLog || overlaps) {
                background.start();
            } else {
                volume.sync();
            }
        }
    }

    @Override
    public void end(@Nullable Long digest) {
        Check.state(!ended, "the snapshot has already ended");
        useTable();
        if (hasTreeBlocks) {
            endBlock(SnapshotLayout.STREAM);
        }
        flushRecords();
        block.putLong(sessions).putLong(nodes).putInt(sequence).putInt((int) crcOfCrcs.getValue());
        block.put((byte) (digest == null ? 0 : 1)).putLong(digest == null ? 0 : digest);
        endBlock(SnapshotLayout.FOOTER);
        background.await();
        // Each restart adds a snapshot, which for a small tree would be far larger than ZooKeeper's.
        volume.skipPadding();
        try {
            // Writes the remaining data and the table header, then syncs.
            useTable().create();
        } catch (DBException | AssertionError e) {
            throw new StorageException("cannot complete " + volume.path() + ": " + e, e);
        }
        ByteBuffer closing = StandardCharsets.US_ASCII.encode(SnapshotLayout.CLOSING_BYTES);
        volume.putData(volume.length() - closing.remaining(), closing);
        volume.sync();
        volume.close();
        try {
            disk.rename(volume.path(), target);
            ended = true;
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("complete", target, e);
        }
        new SnapshotPlaceholder(disk, directory).delete();
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        background.abandon();
        try {
            volume.close();
            if (!ended) {
                disk.delete(volume.path());
            }
        } catch (IOException e) {
            throw DiskFailure.of("delete", volume.path(), e);
        } finally {
            onClose.run();
        }
    }
}
