package io.zookit.storage.mapdb;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.StorageException;
import java.io.IOError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads one snapshot and validates each block before using its contents. Not thread-safe. */
final class SnapshotFileReader {
    private final DiskVolume volume;
    private final long zxid;
    private final CRC32C crc = new CRC32C();
    private final CRC32C crcOfCrcs = new CRC32C();
    private final ByteBuffer scratch = ByteBuffer.allocate(Integer.BYTES);
    private final List<ByteBuffer> parts = new ArrayList<>();
    private final SnapshotRecords records;
    private int version = SnapshotLayout.RECORDS_VERSION;
    private int sequence;

    /** The tree block that is being read from STREAM blocks. It has no bytes remaining between two of them. */
    private ByteBuffer treeBlock = ByteBuffer.allocate(0);

    SnapshotFileReader(DiskVolume volume, long zxid, SnapshotSink sink) {
        this.volume = volume;
        this.zxid = zxid;
        this.records = new SnapshotRecords(sink, this::corrupt);
    }

    /**
     * Reads the whole snapshot into the sink.
     *
     * @throws CorruptStorageException if the snapshot is corrupt
     */
    void read() {
        Supplier<@Nullable ByteBuffer> blocks = open();
        Footer footer = null;
        ByteBuffer block;
        while (footer == null && (block = nextBlock(blocks)) != null) {
            footer = readBlock(block);
            sequence++;
        }
        if (footer == null) {
            throw corrupt("the footer is missing");
        }
        if (nextBlock(blocks) != null) {
            throw corrupt("unexpected blocks after the footer");
        }
        records.end(footer.digest());
    }

    /** Returns the source of the blocks, which supplies null after the last. */
    private Supplier<@Nullable ByteBuffer> open() {
        long length = volume.length();
        if (length < SnapshotLayout.PAGE_BYTES || length % SnapshotLayout.PAGE_BYTES != 0) {
            throw corrupt("its length is " + length);
        }
        long pages = volume.getLong(SnapshotLayout.TABLE_PAGE_COUNT_OFFSET) + 1;
        if (volume.getLong(SnapshotLayout.TABLE_PAGE_BYTES_OFFSET) != SnapshotLayout.PAGE_BYTES
                || pages != length / SnapshotLayout.PAGE_BYTES) {
            throw corrupt("the table header does not match the file length of " + length);
        }
        if (SnapshotPages.isUsedBy(volume)) {
            version = SnapshotLayout.BLOCKS_VERSION;
            return new SnapshotPages.Reader(volume)::next;
        }
        try {
            Iterator<byte[]> values = volume.snapshotValues();
            return () -> values.hasNext() ? ByteBuffer.wrap(values.next()) : null;
        } catch (Exception | IOError | AssertionError e) {
            throw unreadable(e);
        }
    }

    private @Nullable ByteBuffer nextBlock(Supplier<@Nullable ByteBuffer> blocks) {
        try {
            return blocks.get();
        } catch (Exception | IOError | AssertionError e) {
            throw unreadable(e);
        }
    }

    /**
     * Translates a failure inside MapDB. Unless the cause is an I/O error, MapDB has read corrupt data. MapDB is
     * written in Kotlin and throws checked exceptions without declaring them.
     */
    private StorageException unreadable(Throwable cause) {
        if (cause instanceof StorageException known && known.getCause() instanceof IOException) {
            return known;
        }
        return corrupt("the table cannot be read: " + cause, cause);
    }

    /** Validates and processes a block. Returns the footer if the block is the footer, otherwise null. */
    private @Nullable Footer readBlock(ByteBuffer bytes) {
        int blockCrc = bytes.getInt();
        if (blockCrc != SnapshotLayout.crc(crc, zxid, bytes)) {
            throw corrupt("the block fails the checksum");
        }
        int number = bytes.getInt();
        byte kind = bytes.get();
        if (number != sequence || (sequence == 0) != (kind == SnapshotLayout.HEADER)) {
            throw corrupt("the block is out of sequence");
        }
        if (kind == SnapshotLayout.FOOTER) {
            return readFooter(bytes);
        }
        crcOfCrcs.update(scratch.clear().putInt(0, blockCrc));
        if (kind == SnapshotLayout.TREE && version == SnapshotLayout.BLOCKS_VERSION) {
            records.block(bytes);
        } else if (kind == SnapshotLayout.STREAM && version == SnapshotLayout.TABLE_VERSION) {
            readStreamBlock(bytes);
        } else {
            readPayload(
                    kind,
                    bytes.hasArray()
                            ? bytes
                            : ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
        }
        return null;
    }

    private void readPayload(byte kind, ByteBuffer bytes) {
        boolean recordIncomplete = !parts.isEmpty();
        switch (kind) {
            case SnapshotLayout.HEADER -> readHeader(bytes);
            case SnapshotLayout.RECORDS -> {
                if (recordIncomplete) {
                    throw corrupt("the rest of a record is missing");
                }
                records.take(bytes);
            }
            case SnapshotLayout.PART -> addPart(bytes);
            case SnapshotLayout.LAST_PART -> {
                addPart(bytes);
                records.take(joinParts());
            }
            default -> throw corrupt("the block is of the unknown kind " + kind);
        }
    }

    private void readStreamBlock(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            if (!treeBlock.hasRemaining()) {
                beginTreeBlock(bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt());
            }
            int count = Math.min(bytes.remaining(), treeBlock.remaining());
            treeBlock.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            if (!treeBlock.hasRemaining()) {
                records.block(treeBlock.slice(0, treeBlock.limit()));
            }
        }
    }

    private void beginTreeBlock(int length) {
        if (length < 0 || (length > treeBlock.capacity() && length > volume.length())) {
            throw corrupt("a tree block has the invalid length " + length);
        }
        if (length > treeBlock.capacity()) {
            treeBlock = ByteBuffer.allocate(length);
        }
        treeBlock.clear().limit(length);
    }

    private void addPart(ByteBuffer bytes) {
        parts.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
    }

    private ByteBuffer joinParts() {
        ByteBuffer record = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(record::put);
        parts.clear();
        return record.flip();
    }

    private void readHeader(ByteBuffer bytes) {
        if (bytes.remaining() < Integer.BYTES) {
            throw corrupt("the header is too short");
        }
        int headerVersion = bytes.getInt();
        if (headerVersion < SnapshotLayout.RECORDS_VERSION || headerVersion > SnapshotLayout.TABLE_VERSION) {
            throw new StorageException(
                    volume.path() + " has snapshot format " + headerVersion + ", but this server supports up to "
                            + SnapshotLayout.TABLE_VERSION + "; start the version that wrote the file",
                    null);
        }
        if ((headerVersion == SnapshotLayout.BLOCKS_VERSION) != (version == SnapshotLayout.BLOCKS_VERSION)) {
            throw corrupt("the table header does not match snapshot format " + headerVersion);
        }
        version = headerVersion;
        if (bytes.remaining() != Long.BYTES || bytes.getLong() != zxid) {
            throw corrupt("the snapshot's zxid does not match the file name");
        }
    }

    private record Footer(@Nullable Long digest) {}

    private Footer readFooter(ByteBuffer bytes) {
        // Two counts and the digest, the block count and the checksum, and the flag for the digest.
        if (bytes.remaining() != 3 * Long.BYTES + 2 * Integer.BYTES + 1) {
            throw corrupt("the footer has an invalid length");
        }
        long sessions = bytes.getLong();
        long nodes = bytes.getLong();
        int blocks = bytes.getInt();
        int expectedCrc = bytes.getInt();
        boolean hasDigest = bytes.get() != 0;
        long digest = bytes.getLong();
        if (blocks != sequence
                || expectedCrc != (int) crcOfCrcs.getValue()
                || sessions != records.sessions()
                || nodes != records.nodes()
                || treeBlock.hasRemaining()
                || !parts.isEmpty()) {
            throw corrupt("the footer does not match the blocks, sessions or znodes that were read");
        }
        return new Footer(hasDigest ? digest : null);
    }

    private CorruptStorageException corrupt(String problem) {
        return corrupt(problem, null);
    }

    private CorruptStorageException corrupt(String problem, @Nullable Throwable cause) {
        return new CorruptStorageException(volume.path() + " is corrupt at block " + sequence + ": " + problem, cause);
    }
}
