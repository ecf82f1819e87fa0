package io.zookit.storagehost.framed;

import java.nio.ByteBuffer;

/** Reads the records of one {@link LogSegment}. Not thread-safe. */
final class SegmentCursor {
    private final FrameReader frames;
    private ByteBuffer batch = ByteBuffer.allocate(0);
    private ByteBuffer record = ByteBuffer.allocate(0);
    private long zxid;

    /** @param offset where a frame begins */
    SegmentCursor(Blobs blobs, LogSegment segment, long offset) {
        frames = new FrameReader(blobs, segment.name(), offset);
    }

    /** Advances to the next record, and returns false at the end of the blob. */
    boolean next() {
        while (!batch.hasRemaining()) {
            ByteBuffer next = frames.next();
            if (next == null) {
                return false;
            }
            batch = next;
        }
        zxid = batch.getLong();
        int length = batch.getInt();
        record = batch.slice(batch.position(), length);
        batch.position(batch.position() + length);
        return true;
    }

    /** Returns the zxid of the last record that was read, or 0. */
    long zxid() {
        return zxid;
    }

    ByteBuffer record() {
        return record.duplicate();
    }

    /** Returns the payload of the last valid frame. Its position is the end of the current record. */
    ByteBuffer batch() {
        return batch.duplicate();
    }

    FrameReader frames() {
        return frames;
    }
}
