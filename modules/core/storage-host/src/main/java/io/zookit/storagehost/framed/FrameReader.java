package io.zookit.storagehost.framed;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads and verifies the frames of one blob. Not thread-safe. */
final class FrameReader {
    private final Blobs blobs;
    private final String name;
    private final byte[] header = new byte[Frame.HEADER_BYTES];
    private ByteBuffer part = ByteBuffer.allocate(0);
    private long partEnd;
    private long frameOffset;

    /** @param offset where a frame begins */
    FrameReader(Blobs blobs, String name, long offset) {
        this.blobs = blobs;
        this.name = name;
        this.partEnd = offset;
    }

    /**
     * Returns the payload of the next frame, or {@code null} at the end of the blob.
     *
     * @throws CorruptStorageException if the frame is incomplete or invalid
     */
    @Nullable
    ByteBuffer next() {
        frameOffset = offset();
        if (!hasMore()) {
            return null;
        }
        readFully(header);
        if (!Frame.isHeader(name, frameOffset, header)) {
            throw corrupt("the checksum of a header is wrong");
        }
        if (header[0] != Frame.VERSION) {
            throw new StorageException(
                    blobs.describe(name) + " has the format " + header[0] + ", which needs a later release", null);
        }
        ByteBuffer fields = ByteBuffer.wrap(header);
        ByteBuffer payload = ByteBuffer.allocate(fields.getInt(Frame.LENGTH_AT));
        readFully(payload.array());
        if (Frame.checksum(payload) != fields.getInt(Frame.PAYLOAD_CHECKSUM_AT)) {
            throw corrupt("the checksum is wrong");
        }
        return payload;
    }

    /** Returns where the frame begins that {@link #next} has returned or rejected. */
    long frameOffset() {
        return frameOffset;
    }

    /** Returns the offset of the first byte that has not been read. */
    long offset() {
        return partEnd - part.remaining();
    }

    /** Returns whether a later append has begun after the frame that {@link #next} has rejected. Reads the rest of the blob. */
    boolean findsLaterFrame() {
        if (offset() > frameOffset + Frame.HEADER_BYTES) {
            // The header was valid. Its payload is not searched, because a client could have put a header there.
            return hasMore() || partEnd < blobs.length(name);
        }
        while (hasMore()) {
            System.arraycopy(header, 1, header, 0, header.length - 1);
            header[header.length - 1] = part.get();
            if (header[0] == Frame.VERSION && Frame.isHeader(name, offset() - header.length, header)) {
                return true;
            }
        }
        return partEnd < blobs.length(name);
    }

    private boolean hasMore() {
        if (!part.hasRemaining()) {
            part = ByteBuffer.wrap(blobs.read(name, partEnd));
            partEnd += part.remaining();
        }
        return part.hasRemaining();
    }

    private void readFully(byte[] target) {
        int filled = 0;
        while (filled < target.length) {
            if (!hasMore()) {
                throw corrupt("it ends within a frame");
            }
            int count = Math.min(part.remaining(), target.length - filled);
            part.get(target, filled, count);
            filled += count;
        }
    }

    private CorruptStorageException corrupt(String problem) {
        return blobs.corrupt(name, frameOffset, problem);
    }
}
