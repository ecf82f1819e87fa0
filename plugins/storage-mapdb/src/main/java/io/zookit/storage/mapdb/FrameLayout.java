package io.zookit.storage.mapdb;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * On-disk format of a frame, the unit that one {@code sync} of the log writes. All integers are big-endian.
 *
 * <pre>
 *    0  int   length       header and records, excluding padding; 0 marks the end of the log
 *    4  int   crc          CRC32C of the salt, the offset, the length and all bytes from 8 on
 *    8  int   mark         derived from the salt
 *   12  int   count        number of records; 0 in the frame that seals the log on a clean shutdown
 *   16  long  previousZxid zxid of the last record before this frame
 *   24  long  syncedOffset offset up to which the segment was synced when this frame was written, plus {@link #PREALLOCATED}
 *   32        records      each: long zxid, int length, bytes
 * </pre>
 * Frames start at multiples of 8. The padding and all bytes after the last frame are zero.
 */
final class FrameLayout {
    static final int LENGTH = 0;
    static final int CRC = 4;
    static final int MARK = 8;
    static final int COUNT = 12;
    static final int PREVIOUS_ZXID = 16;
    static final int SYNCED_OFFSET = 24;
    static final int HEADER_BYTES = 32;
    static final int RECORD_HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** Added to the synced offset of a frame whose space was synced in advance, so that a power failure cannot shorten the file within it. */
    static final int PREALLOCATED = 1;

    private static final int ALIGNMENT = 8;
    private static final int CHUNK_BYTES = 64 * 1024;

    private FrameLayout() {}

    static int padded(int length) {
        return (length + ALIGNMENT - 1) & -ALIGNMENT;
    }

    /**
     * Computes the checksum of a frame.
     *
     * @param crc a reusable checksum instance
     * @param scratch a reusable buffer of at least 20 bytes
     * @param frame the buffer that contains the frame; its position and limit are modified
     * @param start the position of the frame in the buffer
     * @param offset the offset of the frame in the segment; included so that a copy at another offset is invalid
     */
    static int crc(CRC32C crc, ByteBuffer scratch, ByteBuffer frame, int start, long salt, long offset) {
        int length = frame.getInt(start + LENGTH);
        begin(crc, scratch, salt, offset, length);
        crc.update(frame.limit(start + length).position(start + MARK));
        return (int) crc.getValue();
    }

    /** Computes the checksum of a stored frame without holding all of it in memory. */
    static int crc(DiskVolume volume, long salt, long offset, int length) {
        CRC32C crc = new CRC32C();
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        begin(crc, chunk, salt, offset, length);
        for (int done = MARK; done < length; done += chunk.limit()) {
            volume.readInto(offset + done, chunk.clear().limit(Math.min(CHUNK_BYTES, length - done)));
            crc.update(chunk.flip());
        }
        return (int) crc.getValue();
    }

    private static void begin(CRC32C crc, ByteBuffer scratch, long salt, long offset, int length) {
        crc.reset();
        crc.update(scratch.clear().putLong(salt).putLong(offset).putInt(length).flip());
    }
}
