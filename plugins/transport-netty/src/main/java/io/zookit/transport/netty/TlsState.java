package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Passes a connection's output to the TLS handler in parts of at most one record, and counts the inbound bytes that are
 * not yet decrypted. Not thread-safe; used only by the connection's event loop.
 *
 * <p>Encrypted output needs more memory than plaintext: it cannot be shared between clients, and the TLS engine
 * allocates a full record even for the shortest response. The next part is therefore encrypted only after the socket
 * has accepted the previous one. A client that stops reading holds only one encrypted part in memory, and the rest of
 * its output stays queued as plaintext.
 */
final class TlsState {
    /** Maximum plaintext size of one record. */
    static final int PART_BYTES = 16 * 1024;

    /** Absent during the handshake of an accepted connection. */
    private @Nullable SslHandler handler;

    // ---- inbound state

    /** The memory used by records that have arrived but are not yet decrypted. */
    private int keptBytes;

    private boolean waitsForHandshakeTask;
    private @Nullable Runnable deferredInput;

    // ---- outbound state

    /** The heap output that is being sent in parts, or {@code null} once its last part has been taken. */
    private @Nullable ImmutableRegion region;

    private @Nullable ChannelFuture lastWrite;
    private boolean writing;

    /** Whether the output starts with the length of a frame, as a session's does. The response to a four-letter command is text. */
    private boolean framed;

    /** Starts to pass output to a handler. */
    void use(SslHandler handler) {
        this.handler = handler;
        // Prevents the handler from merging the two writes of send() into one record.
        handler.setWrapDataSize(0);
    }

    /**
     * Updates the inbound state.
     *
     * @param keptBytes the memory used by records that have arrived but are not yet decrypted
     * @param waitsForHandshakeTask whether reading must wait for a handshake task
     */
    void updateInbound(int keptBytes, boolean waitsForHandshakeTask) {
        this.keptBytes = keptBytes;
        this.waitsForHandshakeTask = waitsForHandshakeTask;
    }

    /** Sets a task that delivers further input, once the responses to the earlier input have been written. */
    void deferInput(Runnable task) {
        deferredInput = task;
    }

    boolean hasDeferredInput() {
        return deferredInput != null;
    }

    void resumeInput(Executor loop) {
        loop.execute(Objects.requireNonNull(deferredInput));
        deferredInput = null;
    }

    boolean isHandshaking() {
        return handler == null || !handler.handshakeFuture().isDone();
    }

    int keptBytes() {
        return keptBytes;
    }

    boolean waitsForHandshakeTask() {
        return waitsForHandshakeTask;
    }

    /**
     * Returns whether a call of {@link #write} is in progress. If so, the caller need not call that method again when a
     * part has been written, because the running call continues with the next part.
     */
    boolean isWriting() {
        return writing;
    }

    /**
     * Writes as much pending output as the socket accepts.
     *
     * @param written notified when a part has been written or dropped
     * @return false if the connection has used up its write quota for this event loop cycle, so that the call must be
     *     repeated in the next cycle
     */
    boolean write(
            ChannelHandlerContext context,
            OutboundQueue outgoing,
            SharedWriteBuffer writeBuffer,
            ChannelFutureListener written) {
        if (handler == null) {
            return true;
        }
        writing = true;
        try {
            while (lastWrite == null || lastWrite.isDone()) {
                if (region == null) {
                    ByteBuf chunk = outgoing.next();
                    if (chunk == null) {
                        return true;
                    }
                    if (chunk.isDirect()) {
                        lastWrite = send(context, chunk, false, written);
                        continue;
                    }
                    region = new ImmutableRegion(writeBuffer, outgoing);
                    region.add(chunk);
                }
                ByteBuf part = region.nextPart(PART_BYTES);
                if (part == null) {
                    return false;
                }
                if (region.rest() == 0) {
                    release();
                }
                lastWrite = send(context, part, true, written);
            }
            return true;
        } finally {
            writing = false;
        }
    }

    /**
     * Encrypts and flushes a part. If it may hold several frames, its last byte gets a record of its own. kazoo reads one
     * frame each time that its socket is readable, and would leave the others in its TLS buffer until the next ping. The
     * extra record keeps the socket readable, and costs less than a record for each frame. Text is not split, because probes read it once.
     */
    private ChannelFuture send(
            ChannelHandlerContext context, ByteBuf part, boolean unchanging, ChannelFutureListener written) {
        int length = part.readableBytes();
        if (lastWrite == null) {
            framed = length > 0 && part.getByte(part.readerIndex()) == 0;
        }
        boolean oneFrame = length >= Integer.BYTES && part.getInt(part.readerIndex()) == length - Integer.BYTES;
        boolean mayHoldSeveralFrames = framed && length > 1 && !oneFrame;
        // If a region remains, its next part follows and makes the socket readable again. In client mode, the peer is
        // a server, not kazoo. Neither case needs the extra record.
        if (mayHoldSeveralFrames
                && region == null
                && !Objects.requireNonNull(handler).engine().getUseClientMode()) {
            // If this write fails, so does the next one.
            var _ = context.write(part.readRetainedSlice(length - 1));
        }
        return context.writeAndFlush(
                part, new OutboundQueue.WrittenPromise(context, length, unchanging, null).addListener(written));
    }

    /**
     * Sends the TLS close notification and then shuts down the socket's output. Unlike a TCP close, the notification
     * cannot be forged, so the client knows that the output is complete.
     */
    void endOutput(DuplexChannel channel) {
        if (handler == null) {
            var unusedEnd = channel.shutdownOutput();
            return;
        }
        var _ = handler.closeOutbound().addListener(sent -> {
            var unusedEnd = channel.shutdownOutput();
        });
    }

    /** Sends the TLS close notification on a connection that is about to be closed. */
    void sendCloseNotify() {
        var _ = Objects.requireNonNull(handler).closeOutbound();
    }

    /** Releases the partially written {@link ImmutableRegion}, if there is one. */
    void release() {
        if (region != null) {
            region.release();
            region = null;
        }
    }
}
