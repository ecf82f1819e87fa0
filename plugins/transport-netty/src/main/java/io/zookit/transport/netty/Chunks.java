package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * An ordered queue of outbound bytes. Ordinary sends are copied and coalesced into direct buffers, so that many small
 * sends become one write. Bytes that the sender declares immutable are queued as a heap buffer without copying. Not
 * thread-safe.
 */
final class Chunks {
    /**
     * Maximum size of a coalesced chunk. Above this size, growing the chunk by copying costs more than passing one more
     * buffer to a gathering write.
     */
    private static final int CHUNK_BYTES_MAX = 64 * 1024;

    private static final int CHUNK_BYTES_MIN = 256;

    private final ByteBufAllocator allocator;
    private @Nullable ArrayDeque<ByteBuf> full;
    private @Nullable ByteBuf last;
    private int expectedBytes = CHUNK_BYTES_MIN;

    Chunks(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /**
     * Copies the bytes from position to limit without changing the position. Large input is split into several chunks,
     * so that write progress is reported for each.
     */
    void append(ByteBuffer bytes) {
        for (int from = bytes.position(); from < bytes.limit(); from += CHUNK_BYTES_MAX) {
            append(bytes, from, Math.min(CHUNK_BYTES_MAX, bytes.limit() - from));
        }
    }

    private void append(ByteBuffer bytes, int from, int length) {
        ByteBuf chunk = last;
        if (chunk == null || chunk.readableBytes() + length > CHUNK_BYTES_MAX) {
            pushLast();
            chunk = allocator.directBuffer(Math.max(expectedBytes, length));
            last = chunk;
        }
        chunk.ensureWritable(length);
        int at = chunk.writerIndex();
        // Use absolute indexes: other threads may be sending the same buffer to other connections.
        ByteBuffer room = chunk.internalNioBuffer(at, length);
        room.put(room.position(), bytes, from, length);
        chunk.writerIndex(at + length);
    }

    /** Appends immutable bytes without copying them. */
    void appendUnchanging(ByteBuffer bytes) {
        pushLast();
        pushFull(Unpooled.wrappedBuffer(bytes));
    }

    /** Moves all chunks to the end of another queue. */
    void moveTo(Chunks other) {
        for (ByteBuf chunk = poll(); chunk != null; chunk = poll()) {
            other.pushLast();
            if (chunk.isDirect()) {
                other.last = chunk;
            } else {
                other.pushFull(chunk);
            }
        }
    }

    /** Removes and returns the first chunk, or {@code null} if there is none. The caller takes ownership. */
    @Nullable
    ByteBuf poll() {
        if (full != null) {
            ByteBuf first = full.pollFirst();
            if (first != null) {
                return first;
            }
            full = null;
        }
        ByteBuf only = last;
        if (only != null) {
            last = null;
            // Size the next chunk like this one: the next cycle probably sends a similar amount, so the chunk will not
            // have to grow.
            expectedBytes = Math.clamp(only.readableBytes(), CHUNK_BYTES_MIN, CHUNK_BYTES_MAX);
        }
        return only;
    }

    /** Releases all chunks. */
    void release() {
        for (ByteBuf chunk = poll(); chunk != null; chunk = poll()) {
            chunk.release();
        }
    }

    private void pushLast() {
        if (last != null) {
            pushFull(last);
            last = null;
        }
    }

    private void pushFull(ByteBuf chunk) {
        if (full == null) {
            full = new ArrayDeque<>(4);
        }
        full.addLast(chunk);
    }
}
