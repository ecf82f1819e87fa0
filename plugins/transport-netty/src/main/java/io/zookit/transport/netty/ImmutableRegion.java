package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Presents immutable heap bytes to Netty as a file region, to avoid a full copy for each connection. Netty would copy
 * an ordinary heap buffer to direct memory and hold the copy until the client reads it. This region instead writes the
 * bytes piece by piece through the event loop's shared direct buffer. Consecutive arrays, such as a response header
 * and a shared body, form one region, so that they are sent together. Not thread-safe; used only by the connection's
 * event loop.
 */
final class ImmutableRegion extends AbstractReferenceCounted implements FileRegion {
    /** The bytes that are not yet transferred. An array is dropped as soon as it has been written. */
    private final ArrayDeque<ByteBuffer> parts = new ArrayDeque<>(4);

    private final SharedWriteBuffer piece;
    private final OutboundQueue outgoing;
    private long count;
    private long transferred;

    /**
     * Creates an empty region.
     *
     * @param piece the event loop's shared buffer
     * @param outgoing notified of every piece written
     */
    ImmutableRegion(SharedWriteBuffer piece, OutboundQueue outgoing) {
        this.piece = piece;
        this.outgoing = outgoing;
        piece.count(1);
    }

    /** Appends a heap buffer. Call only before the region is written. */
    void add(ByteBuf chunk) {
        parts.add(chunk.nioBuffer());
        count += chunk.readableBytes();
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    @SuppressWarnings("deprecation") // The method is abstract.
    public long transfered() {
        return transferred;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    public long count() {
        return count;
    }

    /** Returns the number of bytes not yet transferred. */
    long rest() {
        return count - transferred;
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
        if (rest() == 0) {
            return 0;
        }
        // Netty treats 0 as a full socket and calls again when the socket is writable.
        int written = piece.write(parts, outgoing.share(), target);
        advance(written);
        outgoing.unchangingLeft(written);
        return written;
    }

    /**
     * Returns the next part without copying it, for a handler that does not accept regions. The part remains pending
     * until its write completes.
     *
     * @return the part, or {@code null} if the connection has used up its write quota for this event loop cycle
     */
    @Nullable
    ByteBuf nextPart(int bytesMax) {
        ByteBuffer source = parts.element();
        int length = piece.take(outgoing.share(), Math.min(bytesMax, source.remaining()));
        if (length <= 0) {
            return null;
        }
        ByteBuffer part = source.slice(source.position(), length);
        advance(length);
        return Unpooled.wrappedBuffer(part).asReadOnly();
    }

    private void advance(int length) {
        transferred += length;
        for (int left = length; left > 0; ) {
            ByteBuffer first = parts.element();
            int taken = Math.min(left, first.remaining());
            left -= taken;
            if (!first.position(first.position() + taken).hasRemaining()) {
                parts.remove();
            }
        }
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }

    @Override
    protected void deallocate() {
        // Only the shared buffer's count of unfinished regions needs updating; the byte array is garbage collected.
        piece.count(-1);
    }
}
