package io.zookit.storage.mapdb;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Iterates over the frames (record batches) of one log segment and over the records of each frame. Every frame is
 * validated before its records are exposed. Not thread-safe.
 */
final class FrameCursor {
    /** Result of advancing the cursor. */
    enum Step {
        /** A valid frame. */
        FRAME,
        /** No further frame: the length field is zero or the limit has been reached. */
        END,
        /** Bytes that are not a valid frame; {@link #problem} returns the reason. */
        BAD
    }

    private static final int WINDOW_BYTES = 64 * 1024;
    // A corrupt length can allocate no more than this.
    private static final int UNVERIFIED_BYTES_MAX = 4 << 20;

    private final DiskVolume volume;
    private final SegmentHeader header;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer scratch = ByteBuffer.allocate(32);
    private ByteBuffer window = ByteBuffer.allocate(0);
    private ByteBuffer record = window.duplicate();
    private long windowOffset;
    private int windowBytes;

    private long offset;
    private long nextOffset;
    private String problem = "";
    private int length;
    private int recordCount;
    private long previousZxid;
    private long syncedOffset;
    private long firstZxid;
    private long lastZxid;
    private int recordsLeft;
    private int recordPosition;
    private long zxid;

    /**
     * Creates a cursor.
     *
     * @param start the offset of the first frame
     */
    FrameCursor(DiskVolume volume, SegmentHeader header, long start) {
        this.volume = volume;
        this.header = header;
        this.nextOffset = start;
        this.offset = start;
    }

    /**
     * Advances to the next frame. After {@link Step#END} or {@link Step#BAD} the cursor does not move, and the call can
     * be repeated.
     *
     * @param limit the exclusive end offset for reads; must not exceed the file length
     */
    Step next(long limit) {
        offset = nextOffset;
        recordsLeft = 0;
        if (limit - offset < FrameLayout.HEADER_BYTES) {
            return noFrame();
        }
        int start = load(FrameLayout.HEADER_BYTES, limit);
        length = window.getInt(start + FrameLayout.LENGTH);
        if (length == 0) {
            return noFrame();
        }
        if (length < FrameLayout.HEADER_BYTES || length > limit - offset - (FrameLayout.padded(length) - length)) {
            return bad("the length of the frame is " + length);
        }
        if (window.getInt(start + FrameLayout.MARK) != header.mark()) {
            return bad("the frame's marker does not match this file");
        }
        // Verify a large frame from the file before allocating a buffer for it, because its length may be corrupt.
        if (length > Math.max(UNVERIFIED_BYTES_MAX, window.capacity())
                && window.getInt(start + FrameLayout.CRC) != FrameLayout.crc(volume, header.salt(), offset, length)) {
            return bad("the frame fails the checksum");
        }
        start = load(length, limit);
        int expected = window.getInt(start + FrameLayout.CRC);
        if (expected != FrameLayout.crc(crc, scratch, window.duplicate(), start, header.salt(), offset)) {
            return bad("the frame fails the checksum");
        }
        return decode(start);
    }

    /**
     * Advances to the next valid frame after {@link #next} has found none. The frame's {@link #previousZxid} is the last
     * record that was skipped. If there is no such frame, returns false and does not move.
     */
    boolean resynchronize(long limit) {
        long start = nextOffset;
        for (offset = start + Long.BYTES; offset + FrameLayout.HEADER_BYTES <= limit; offset += Long.BYTES) {
            int at = load(FrameLayout.HEADER_BYTES, limit);
            if (window.getInt(at + FrameLayout.MARK) == header.mark()) {
                nextOffset = offset;
                if (next(limit) == Step.FRAME) {
                    return true;
                }
            }
        }
        offset = start;
        nextOffset = start;
        return false;
    }

    /** Makes {@link #next} continue with the frame at an offset. */
    void seek(long frameOffset) {
        nextOffset = frameOffset;
        recordsLeft = 0;
    }

    private Step decode(int start) {
        recordCount = window.getInt(start + FrameLayout.COUNT);
        previousZxid = window.getLong(start + FrameLayout.PREVIOUS_ZXID);
        syncedOffset = window.getLong(start + FrameLayout.SYNCED_OFFSET);
        firstZxid = previousZxid;
        lastZxid = previousZxid;
        int position = start + FrameLayout.HEADER_BYTES;
        int end = start + length;
        for (int i = 0; i < recordCount; i++) {
            if (end - position < FrameLayout.RECORD_HEADER_BYTES) {
                return bad("a record extends beyond its frame");
            }
            long recordZxid = window.getLong(position);
            int recordLength = window.getInt(position + Long.BYTES);
            position += FrameLayout.RECORD_HEADER_BYTES;
            if (recordZxid <= lastZxid || recordLength < 0 || recordLength > end - position) {
                return bad("a record is out of order or extends beyond its frame");
            }
            position += recordLength;
            lastZxid = recordZxid;
            firstZxid = i == 0 ? recordZxid : firstZxid;
        }
        if (recordCount < 0 || position != end) {
            return bad("the records do not fill the frame");
        }
        recordsLeft = recordCount;
        recordPosition = start + FrameLayout.HEADER_BYTES;
        nextOffset = offset + FrameLayout.padded(length);
        return Step.FRAME;
    }

    private Step noFrame() {
        problem = "no frame starts at this offset";
        return Step.END;
    }

    private Step bad(String why) {
        problem = why;
        return Step.BAD;
    }

    /**
     * Loads bytes starting at {@link #offset} into the read buffer (the window) and returns their position in that
     * buffer.
     */
    private int load(int bytes, long limit) {
        if (offset < windowOffset || offset + bytes > windowOffset + windowBytes) {
            // Read a full window, but not beyond the limit.
            long readAheadBytes = Math.min(WINDOW_BYTES, limit - offset);
            if (bytes > window.capacity() || readAheadBytes > window.capacity()) {
                long capacity = bytes > WINDOW_BYTES ? 2L * window.capacity() : readAheadBytes;
                window = ByteBuffer.allocate(Math.max(bytes, (int) Math.min(Integer.MAX_VALUE - 8, capacity)));
                record = window.duplicate();
            }
            windowBytes = 0;
            int count = (int) Math.min(window.capacity(), limit - offset);
            volume.getData(offset, window.array(), 0, count);
            windowOffset = offset;
            windowBytes = count;
        }
        return (int) (offset - windowOffset);
    }

    /** Advances to the next record of the frame. Returns false if there is none. */
    boolean nextRecord() {
        if (recordsLeft == 0) {
            return false;
        }
        recordsLeft--;
        zxid = window.getLong(recordPosition);
        int recordLength = window.getInt(recordPosition + Long.BYTES);
        int start = recordPosition + FrameLayout.RECORD_HEADER_BYTES;
        record.limit(start + recordLength).position(start);
        recordPosition = start + recordLength;
        return true;
    }

    /** Returns the zxid of the current record. */
    long zxid() {
        return zxid;
    }

    /** Returns the current record. The buffer is valid until the cursor advances. */
    ByteBuffer record() {
        return record;
    }

    /** Returns the offset of the current frame, or the offset at which no valid frame was found. */
    long offset() {
        return offset;
    }

    /** Returns the offset of the frame after the current one. */
    long end() {
        return nextOffset;
    }

    /** Returns the reason for the last {@link Step#BAD} or {@link Step#END}. */
    String problem() {
        return problem;
    }

    boolean hasRecords() {
        return recordCount > 0;
    }

    long previousZxid() {
        return previousZxid;
    }

    long syncedOffset() {
        return syncedOffset;
    }

    /** Returns the zxid of the frame's first record or, if the frame is empty, of the last record that precedes it. */
    long firstZxid() {
        return firstZxid;
    }

    /** Returns the zxid of the frame's last record or, if the frame is empty, of the last record that precedes it. */
    long lastZxid() {
        return lastZxid;
    }
}
