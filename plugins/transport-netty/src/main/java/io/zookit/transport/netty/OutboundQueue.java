package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.DefaultChannelPromise;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The outbound queue of one connection. Sends from the event loop need no lock. Other threads append to a second queue
 * under a lock, and the event loop moves their bytes to the main queue. Order is preserved, because the event loop
 * drains the second queue before it appends its own bytes.
 */
final class OutboundQueue {
    private final AtomicLong copiedBytes = new AtomicLong();
    private final AtomicLong unchangingBytes = new AtomicLong();
    private final SharedWriteBuffer.Share share = new SharedWriteBuffer.Share();
    private final ByteBufAllocator allocator;
    private final Chunks own;
    /** Bytes from other threads. Created lazily and guarded by this. */
    private @Nullable Chunks foreign;

    private volatile boolean foreignWaits;
    private boolean released;

    OutboundQueue(ByteBufAllocator allocator) {
        this.allocator = allocator;
        own = new Chunks(allocator);
    }

    /** Returns the number of bytes appended but not yet written or dropped. Thread-safe. */
    long pendingBytes() {
        return copiedBytes.get() + unchangingBytes.get();
    }

    /** Returns the number of pending bytes that were copied and so use memory of this connection. Thread-safe. */
    long copiedBytes() {
        return copiedBytes.get();
    }

    /** Appends a copy of the bytes. Call only on the event loop. */
    void append(ByteBuffer bytes) {
        moveForeign();
        copiedBytes.addAndGet(bytes.remaining());
        own.append(bytes);
    }

    /** Appends immutable bytes without copying them. Call only on the event loop. */
    void appendUnchanging(ByteBuffer bytes) {
        moveForeign();
        unchangingBytes.addAndGet(bytes.remaining());
        own.appendUnchanging(bytes);
    }

    /**
     * Appends bytes from a thread other than the event loop.
     *
     * @param unchanging whether the bytes are immutable and need no copy
     * @return whether the event loop must be woken, which is true for the first bytes since the event loop last drained
     *     the second queue
     */
    boolean appendForeign(ByteBuffer bytes, boolean unchanging) {
        synchronized (this) {
            if (released) {
                return false;
            }
            if (foreign == null) {
                foreign = new Chunks(allocator);
            }
            if (unchanging) {
                unchangingBytes.addAndGet(bytes.remaining());
                foreign.appendUnchanging(bytes);
            } else {
                copiedBytes.addAndGet(bytes.remaining());
                foreign.append(bytes);
            }
            boolean first = !foreignWaits;
            foreignWaits = true;
            return first;
        }
    }

    /**
     * Writes all chunks in order, with one flush. Call only on the event loop.
     *
     * @param piece the event loop's buffer for heap bytes
     * @param written notified when a chunk has been written or dropped
     */
    void write(ChannelHandlerContext context, SharedWriteBuffer piece, NettyConnection written) {
        moveForeign();
        ByteBuf chunk = own.poll();
        if (chunk == null) {
            return;
        }
        while (chunk != null) {
            if (chunk.isDirect()) {
                var _ = context.write(
                        chunk, new WrittenPromise(context, chunk.readableBytes(), false, null).addListener(written));
                chunk = own.poll();
            } else {
                ImmutableRegion region = new ImmutableRegion(piece, this);
                for (; chunk != null && !chunk.isDirect(); chunk = own.poll()) {
                    region.add(chunk);
                }
                var _ = context.write(region, new WrittenPromise(context, 0, true, region).addListener(written));
            }
        }
        context.flush();
    }

    /**
     * Removes and returns the first chunk, or {@code null} if there is none. The caller takes ownership. Call only on
     * the event loop.
     */
    @Nullable
    ByteBuf next() {
        moveForeign();
        return own.poll();
    }

    /** Updates the counters after a chunk has been written or dropped. */
    void left(WrittenPromise chunk) {
        if (chunk.region != null) {
            unchangingLeft(chunk.region.rest());
        } else if (chunk.unchanging) {
            unchangingLeft(chunk.bytes);
        } else {
            copiedBytes.addAndGet(-chunk.bytes);
        }
    }

    /** Returns this connection's use of its write quota in the current cycle. */
    SharedWriteBuffer.Share share() {
        return share;
    }

    /** Updates the counter after immutable bytes have been written or dropped. */
    void unchangingLeft(long length) {
        unchangingBytes.addAndGet(-length);
    }

    /** Discards pending output and ignores later sends from other threads. Call only on the event loop. */
    void release() {
        synchronized (this) {
            released = true;
            foreignWaits = false;
            if (foreign != null) {
                foreign.release();
            }
        }
        own.release();
        copiedBytes.set(0);
        unchangingBytes.set(0);
    }

    private void moveForeign() {
        if (foreignWaits) {
            synchronized (this) {
                foreignWaits = false;
                if (foreign != null) {
                    foreign.moveTo(own);
                }
            }
        }
    }

    /** A write promise that records the size of its chunk. */
    static final class WrittenPromise extends DefaultChannelPromise {
        private final int bytes;
        private final boolean unchanging;
        /**
         * The region of immutable bytes, which updates the counters itself as it is written; {@code null} for a chunk
         * that is counted as a whole.
         */
        private final @Nullable ImmutableRegion region;

        WrittenPromise(ChannelHandlerContext context, int bytes, boolean unchanging, @Nullable ImmutableRegion region) {
            super(context.channel(), context.executor());
            this.bytes = bytes;
            this.unchanging = unchanging;
            this.region = region;
        }
    }
}
