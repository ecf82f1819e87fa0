package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The first 64 bytes of a log segment. The header is synced before the segment gets its final name and never changes.
 *
 * @param salt a random value included in every frame checksum, so that data from another file or from an earlier use of
 *     this file is not accepted as valid
 * @param firstZxid the zxid of the first record, which is also part of the file name
 * @param previousZxid the zxid of the last record before this segment, or 0 if there is none
 * @param previousSegment the first zxid of the previous segment, or 0 if there is none; used to detect a missing file
 * @param filledBytes the length to which an earlier release has preallocated the whole file, or else 0; used to detect a
 *     truncated file
 * @param previousEnd the offset at which a truncation has split this segment from the previous one, or else 0
 */
record SegmentHeader(
        long salt, long firstZxid, long previousZxid, long previousSegment, long filledBytes, long previousEnd) {
    static final int BYTES = 64;

    private static final long MAGIC = 0x5a4f4f4b49544c47L; // "ZOOKITLG"
    private static final int VERSION = 1;
    private static final int CRC_OFFSET = BYTES - Integer.BYTES;

    /**
     * Returns the marker that is stored in the header of each frame (record batch). The marker makes scanning for
     * frames cheap, and a client that controls the payload cannot predict the marker's value.
     */
    int mark() {
        return (int) (salt ^ (salt >>> 32)) | 1;
    }

    /** Writes the header, padded with zeros to the end of its block. */
    void write(DiskVolume volume) {
        volume.putData(0, DiskBlocks.allocate(BYTES).put(bytes()).clear());
    }

    /** Returns the serialized header. */
    ByteBuffer bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        // Earlier releases ignore the two halves of previousEnd.
        bytes.putLong(MAGIC).putInt(VERSION).putInt((int) (previousEnd >>> 32));
        bytes.putLong(salt).putLong(firstZxid).putLong(previousZxid).putLong(previousSegment);
        bytes.putLong(filledBytes).putInt((int) previousEnd);
        bytes.putInt(CRC_OFFSET, crc(bytes.array()));
        return bytes.clear();
    }

    /**
     * Reads and validates the header of a segment.
     *
     * @param nameZxid the first zxid according to the file name
     * @throws CorruptStorageException if the header is corrupt
     */
    static SegmentHeader read(DiskVolume volume, long nameZxid) {
        Path path = volume.path();
        if (volume.length() < BYTES) {
            throw new CorruptStorageException(path + " is shorter than its header of " + BYTES + " bytes");
        }
        byte[] array = new byte[BYTES];
        volume.getData(0, array, 0, BYTES);
        ByteBuffer bytes = ByteBuffer.wrap(array);
        if (bytes.getLong(0) != MAGIC || bytes.getInt(CRC_OFFSET) != crc(array)) {
            throw new CorruptStorageException(path + " is corrupt at offset 0: its header fails the checksum");
        }
        int version = bytes.getInt(8);
        if (version != VERSION) {
            throw new StorageException(
                    path + " has log format " + version + ", but this server supports " + VERSION
                            + "; start the version that wrote the file",
                    null);
        }
        long previousEnd = ((long) bytes.getInt(12) << 32) | Integer.toUnsignedLong(bytes.getInt(56));
        SegmentHeader header = new SegmentHeader(
                bytes.getLong(16),
                bytes.getLong(24),
                bytes.getLong(32),
                bytes.getLong(40),
                bytes.getLong(48),
                previousEnd);
        if (header.firstZxid != nameZxid) {
            throw new CorruptStorageException(path + " begins with zxid " + FileNames.of("", header.firstZxid)
                    + ", which does not match the file name");
        }
        return header;
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CRC_OFFSET);
        return (int) crc.getValue();
    }
}
