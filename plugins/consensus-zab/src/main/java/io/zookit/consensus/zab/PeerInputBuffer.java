package io.zookit.consensus.zab;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * The input buffer of a connection to another server. Not thread-safe; used only by that connection's reader thread.
 */
final class PeerInputBuffer {
    private static final int BYTES = 64 << 10;
    private static final int BULK_BYTES = 512 << 10;
    private static final int KEPT_BYTES_MAX = 1 << 20;

    private final InputStream in;
    private ByteBuffer bytes = ByteBuffer.allocate(BYTES).flip();

    PeerInputBuffer(InputStream in) {
        this.in = in;
    }

    /**
     * Returns a buffer that takes over the unread bytes and reads from another stream. Do not use this one afterwards.
     */
    PeerInputBuffer goingOn(InputStream from) {
        PeerInputBuffer next = new PeerInputBuffer(from);
        next.bytes = bytes;
        return next;
    }

    /** Returns the unread bytes; consuming them advances the position. Valid until the next call of {@link #more}. */
    ByteBuffer unread() {
        return bytes;
    }

    /**
     * Blocks until more bytes have arrived.
     *
     * @throws EOFException if the peer has closed the link
     */
    void more() throws IOException {
        if (bytes.hasRemaining() || bytes.capacity() <= KEPT_BYTES_MAX) {
            bytes.compact();
        } else {
            bytes = ByteBuffer.allocate(BYTES);
        }
        if (!bytes.hasRemaining()) {
            bytes = ByteBuffer.allocate(2 * bytes.capacity()).put(bytes.flip());
        }
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        bytes.position(bytes.position() + Math.max(count, 0)).flip();
        if (count < 0) {
            throw new EOFException("the peer closed the connection");
        }
    }

    /** Enlarges the buffer, so that a bulk transfer needs fewer reads and moves fewer incomplete records. */
    void enlarge() {
        if (bytes.capacity() < BULK_BYTES) {
            bytes = ByteBuffer.allocate(BULK_BYTES).put(bytes).flip();
        }
    }

    /** Blocks until at least {@code count} unread bytes are available. */
    ByteBuffer need(int count) throws IOException {
        while (bytes.remaining() < count) {
            more();
        }
        return bytes;
    }
}
