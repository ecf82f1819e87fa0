package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.model.Check;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Collects log records into a frame, the unit that one sync writes (see {@link FrameLayout}). The frame's offset in the
 * reusable buffer equals its offset within its first disk block, so the buffer can be written in whole blocks. Not
 * thread-safe; used only by the log thread.
 */
final class FrameBuilder {
    private static final int INITIAL_BYTES = 16 * 1024;
    // A buffer that has grown beyond KEPT_BYTES is released only after SMALL_FRAMES consecutive small frames.
    // Allocating and dropping such buffers in quick succession causes stop-the-world garbage collections.
    private static final int KEPT_BYTES = 4 << 20;
    private static final int SMALL_FRAMES = 1_000;

    private static final int LARGEST_BUFFER = Integer.MAX_VALUE - 2 * DiskBlocks.BYTES;

    /** Enough zeros to pad any frame to the end of its last block. */
    private static final byte[] ZEROS = new byte[2 * DiskBlocks.BYTES];

    private final CRC32C crc = new CRC32C();
    private final ByteBuffer scratch = ByteBuffer.allocate(32);
    private ByteBuffer frame = DiskBlocks.allocate(INITIAL_BYTES).position(FrameLayout.HEADER_BYTES);
    private int smallFrames;
    private int start;
    private int count;
    private long firstZxid;
    private long lastZxid;

    boolean isEmpty() {
        return count == 0;
    }

    /** Returns the zxid of the first record. Undefined if the frame is empty. */
    long firstZxid() {
        return firstZxid;
    }

    /** Returns the zxid of the last record. Undefined if the frame is empty. */
    long lastZxid() {
        return lastZxid;
    }

    /** Returns the number of bytes that the frame occupies in the segment. */
    int paddedLength() {
        return FrameLayout.padded(frame.position() - start);
    }

    void add(long zxid, byte[] bytes, int offset, int length) {
        begin(zxid, length);
        frame.put(bytes, offset, length);
    }

    void add(long zxid, ByteBuffer record) {
        begin(zxid, record.remaining());
        frame.put(record);
    }

    private void begin(long zxid, int length) {
        reserve(FrameLayout.RECORD_HEADER_BYTES + length);
        frame.putLong(zxid).putInt(length);
        if (count++ == 0) {
            firstZxid = zxid;
        }
        lastZxid = zxid;
    }

    private void reserve(int bytes) {
        // Include space for the padding up to the end of the block.
        long needed = (long) frame.position() + bytes + DiskBlocks.BYTES;
        Check.state(needed <= LARGEST_BUFFER, "a record must be smaller than 2 GiB");
        if (needed > frame.capacity()) {
            int capacity = (int) Math.min(LARGEST_BUFFER, Math.max(needed, 2L * frame.capacity()));
            frame = DiskBlocks.allocate(capacity).put(frame.flip());
        }
    }

    /**
     * Completes the frame for a given position in a segment.
     *
     * @param offset the offset of the frame in the segment
     * @param before the bytes that precede the frame in its first block
     * @return whole blocks, starting with the block in which the frame starts; write them from position to limit before
     *     calling any other method
     */
    ByteBuffer seal(SegmentHeader segment, long offset, ByteBuffer before, long previousZxid, long syncedOffset) {
        moveTo(DiskBlocks.within(offset));
        int length = frame.position() - start;
        frame.limit(frame.capacity());
        int end = DiskBlocks.roundUp(start + FrameLayout.padded(length));
        frame.put(ZEROS, 0, end - frame.position());
        smallFrames = end > KEPT_BYTES ? 0 : smallFrames + 1;
        frame.putInt(start + FrameLayout.LENGTH, length)
                .putInt(start + FrameLayout.MARK, segment.mark())
                .putInt(start + FrameLayout.COUNT, count)
                .putLong(start + FrameLayout.PREVIOUS_ZXID, previousZxid)
                .putLong(start + FrameLayout.SYNCED_OFFSET, syncedOffset);
        frame.putInt(start + FrameLayout.CRC, FrameLayout.crc(crc, scratch, frame, start, segment.salt(), offset));
        frame.clear().put(before.duplicate());
        return frame.limit(end).position(0);
    }

    /**
     * Moves the records if the frame starts at a different block offset than expected, for example because a new
     * segment was started.
     */
    private void moveTo(int newStart) {
        if (newStart != start) {
            int from = start + FrameLayout.HEADER_BYTES;
            int to = newStart + FrameLayout.HEADER_BYTES;
            int bytes = frame.position() - from;
            boolean fits = to + bytes + DiskBlocks.BYTES <= frame.capacity();
            ByteBuffer moved = fits ? frame : DiskBlocks.allocate(to + bytes + DiskBlocks.BYTES);
            frame = moved.put(to, frame, from, bytes).position(to + bytes);
            start = newStart;
        }
    }

    /**
     * Starts the next frame.
     *
     * @param offset the expected offset of the frame in the segment
     */
    void clear(long offset) {
        count = 0;
        if (frame.capacity() > KEPT_BYTES && smallFrames >= SMALL_FRAMES) {
            frame = DiskBlocks.allocate(INITIAL_BYTES);
        }
        start = DiskBlocks.within(offset);
        frame.clear().position(start + FrameLayout.HEADER_BYTES);
    }
}
