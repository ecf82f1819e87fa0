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
    private static final int GROWTH_FACTOR = 8;

    /** Space for the identities after a packet's data. */
    private static final int TRAILER_BYTES = 8 << 10;

    /** The JDK reads through a direct buffer of the requested size, which the thread then keeps. */
    private static final int READ_BYTES_MAX = 256 << 10;

    private final InputStream in;
    private ByteBuffer bytes = ByteBuffer.allocate(BYTES).flip();

    PeerInputBuffer(InputStream in) {
        this.in = in;
    }

    /**
     * Returns a buffer that takes over the unread bytes and reads from another stream. Do not use this one afterwards.
     */
    PeerInputBuffer withSource(InputStream from) {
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
        more(0);
    }

    /**
     * Like {@link #more()}, with the length that the peer has announced for the packet that the unread bytes start. The
     * buffer grows toward that length only as bytes arrive.
     */
    void more(long announcedBytes) throws IOException {
        shrink();
        if (bytes.position() == 0) {
            bytes.position(bytes.limit()).limit(bytes.capacity());
        } else {
            bytes.compact();
        }
        if (!bytes.hasRemaining()) {
            bytes = ByteBuffer.allocate(grownCapacity(announcedBytes)).put(bytes.flip());
        }
        int count = in.read(bytes.array(), bytes.position(), Math.min(bytes.remaining(), READ_BYTES_MAX));
        bytes.position(bytes.position() + Math.max(count, 0)).flip();
        if (count < 0) {
            throw new EOFException("the peer closed the connection");
        }
    }

    private int grownCapacity(long announcedBytes) {
        if (announcedBytes <= bytes.capacity()) {
            return 2 * bytes.capacity();
        }
        // Choose the steps from the end, so that the last one copies only a small part.
        long capacity = announcedBytes + TRAILER_BYTES;
        while (capacity / GROWTH_FACTOR > bytes.capacity()) {
            capacity /= GROWTH_FACTOR;
        }
        return Math.toIntExact(capacity);
    }

    /** Releases the memory of a large packet that has been consumed. Invalidates the result of {@link #unread}. */
    void shrink() {
        if (bytes.capacity() > KEPT_BYTES_MAX && bytes.position() > 0 && bytes.remaining() < BYTES) {
            bytes = ByteBuffer.allocate(BYTES).put(bytes).flip();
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
