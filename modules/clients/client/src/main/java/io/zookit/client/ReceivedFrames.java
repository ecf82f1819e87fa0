package io.zookit.client;

import io.zookit.client.security.Wire;
import io.zookit.wire.WireFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes from a server into frames. The buffer grows with the bytes received, not with the length that a
 * frame declares.
 */
final class ReceivedFrames {
    /** Enough for a mostly idle client. The buffer grows under load, and shrinks back after a large response. */
    private static final int BUFFER_BYTES_MIN = 2 * 1024;

    private static final int BUFFER_BYTES_MAX = 64 * 1024;
    private static final int LENGTH_BYTES = 4;

    private final int frameBytesMax;
    /** In write mode, except while frames are being taken. */
    private ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES_MIN);

    private boolean taking;

    /** @param frameBytesMax the maximum frame length */
    ReceivedFrames(int frameBytesMax) {
        this.frameBytesMax = frameBytesMax;
    }

    /** Returns whether a part of a frame has arrived. Call after {@link #next} has returned {@code null}. */
    boolean hasPartialFrame() {
        return received.position() > 0;
    }

    /**
     * Reads as much as fits in the buffer.
     *
     * @return whether more bytes may be available
     * @throws EOFException if the server has closed the connection
     */
    boolean read(Wire from) throws IOException {
        if (from.read(received) < 0) {
            throw new EOFException("the server closed the connection");
        }
        return !received.hasRemaining();
    }

    /**
     * Returns the next complete frame without its length prefix, or {@code null} if more bytes are needed. The result
     * is valid only until the next call.
     *
     * @throws WireFormatException if the frame is too long
     */
    @Nullable
    ByteBuffer next() {
        if (!taking) {
            received.flip();
            taking = true;
        }
        int length = received.remaining() < LENGTH_BYTES ? 0 : received.getInt(received.position());
        if (length < 0 || length > frameBytesMax) {
            throw new WireFormatException(
                    "a response of " + length + " bytes exceeds this client's limit of " + frameBytesMax);
        }
        if (received.remaining() < LENGTH_BYTES + length) {
            taking = false;
            makeRoom(LENGTH_BYTES + length);
            return null;
        }
        int begin = received.position() + LENGTH_BYTES;
        received.position(begin + length);
        return received.slice(begin, length);
    }

    private void makeRoom(int wanted) {
        boolean full = received.limit() == received.capacity();
        int capacity = received.capacity();
        if (full && received.position() == 0) {
            capacity = Math.min(wanted, capacity * 2);
        } else if (full && capacity < BUFFER_BYTES_MAX) {
            capacity *= 2;
        } else if (!received.hasRemaining() && capacity > BUFFER_BYTES_MAX) {
            capacity = BUFFER_BYTES_MIN;
        }
        received = capacity == received.capacity()
                ? received.compact()
                : ByteBuffer.allocate(capacity).put(received);
    }
}
