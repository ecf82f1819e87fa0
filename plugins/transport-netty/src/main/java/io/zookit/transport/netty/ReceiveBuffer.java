package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Lends one buffer to all connections of an event loop, one read at a time, so that an idle connection holds no buffer.
 * For fairness each connection reads once per cycle; data left in the socket is reported again in the next cycle.
 *
 * <p>The first handler of the channel must not keep a reference to the buffer after a read.
 *
 * <p>Allocating a new buffer from Netty's adaptive allocator for each read would be more expensive.
 */
final class ReceiveBuffer implements RecvByteBufAllocator, RecvByteBufAllocator.ExtendedHandle {
    private final ByteBuf buffer;
    private final ByteBuf smallBuffer;
    private final InboundBufferBudget room;
    private int lastBytesRead;
    private int attemptedBytesRead;

    /**
     * Creates the allocator.
     *
     * @param buffer the buffer for normal reads
     * @param smallBuffer the buffer for reads while the budget for partial requests is nearly exhausted
     */
    ReceiveBuffer(ByteBuf buffer, ByteBuf smallBuffer, InboundBufferBudget room) {
        this.buffer = buffer;
        this.smallBuffer = smallBuffer;
        this.room = room;
    }

    /** Releases both buffers. Call only after the event loop has stopped. */
    void release() {
        buffer.release(buffer.refCnt());
        smallBuffer.release(smallBuffer.refCnt());
    }

    /** The handle has no state that outlives a read, so all connections share it. */
    @Override
    public RecvByteBufAllocator.ExtendedHandle newHandle() {
        return this;
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
        return (room.isNearlyFull() ? smallBuffer : buffer).clear().retain();
    }

    @Override
    public int guess() {
        return buffer.capacity();
    }

    @Override
    public void reset(ChannelConfig config) {
        lastBytesRead = 0;
        attemptedBytesRead = 0;
    }

    @Override
    public void incMessagesRead(int messages) {}

    @Override
    public void lastBytesRead(int bytes) {
        lastBytesRead = bytes;
    }

    @Override
    public int lastBytesRead() {
        return lastBytesRead;
    }

    @Override
    public void attemptedBytesRead(int bytes) {
        attemptedBytesRead = bytes;
    }

    @Override
    public int attemptedBytesRead() {
        return attemptedBytesRead;
    }

    @Override
    public boolean continueReading() {
        return false;
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
        return false;
    }

    @Override
    public void readComplete() {}
}
