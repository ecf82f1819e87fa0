package io.zookit.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client or quorum connection of the null server, the minimal server that benchmarks use as a baseline. Splits the
 * input into frames and batches the output. The response to a write is encoded at once, but that response and all later
 * output are held back until the write is committed. Not thread-safe.
 */
final class NullConnection {
    static final int MAX_FRAME_BYTES = 1 << 20;

    /** The size of the read buffer that all connections share. */
    static final int INPUT_BYTES = MAX_FRAME_BYTES + Integer.BYTES;

    private static final int INITIAL_BYTES = 128;
    private static final int MAX_GATHERED_BODIES = 16;
    private static final int SRVR = 0x73727672;

    /** Receives the input of a connection. */
    interface FrameHandler {
        /** Handles a frame, which excludes its length prefix. The buffer is valid only during the call. */
        void onFrame(NullConnection connection, ByteBuffer input, int start, int length) throws IOException;

        /** Handles the four-letter command {@code srvr}. */
        default void onStatusCommand(NullConnection connection) {
            connection.close();
        }
    }

    /** A shared buffer that is sent without a copy, after {@code offset} bytes of the connection's own output. */
    private record SharedBody(long offset, ByteBuffer bytes) {}

    private final SocketChannel channel;
    private final SelectionKey key;
    private final FrameHandler handler;
    private final List<NullConnection> flushQueue;
    private final ArrayDeque<Long> holds = new ArrayDeque<>(2);
    private final ArrayDeque<SharedBody> bodies = new ArrayDeque<>(0);
    private byte @Nullable [] partialFrame;
    private ByteBuffer output = ByteBuffer.allocate(INITIAL_BYTES);
    private long sentBytes;
    private long frames;
    private boolean isQueued;
    private boolean closesAfterFlush;

    /** @param flushQueue the list to which the connection adds itself when it has output to {@link #flush} */
    NullConnection(SocketChannel channel, Selector selector, FrameHandler handler, List<NullConnection> flushQueue)
            throws IOException {
        this.channel = channel;
        this.handler = handler;
        this.flushQueue = flushQueue;
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /** Reads once and passes each complete frame to the handler. Closes the connection at the end of its input. */
    void read(ByteBuffer input) throws IOException {
        input.clear();
        if (partialFrame != null) {
            input.put(partialFrame);
            partialFrame = null;
        }
        if (!fill(input)) {
            close();
            return;
        }
        int end = input.position();
        int start = 0;
        while (end - start >= Integer.BYTES && isOpen()) {
            int length = input.getInt(start);
            if (length == SRVR && frames == 0) {
                handler.onStatusCommand(this);
                return;
            }
            if (length < Long.BYTES || length > MAX_FRAME_BYTES) {
                close();
                return;
            }
            if (end - start - Integer.BYTES < length) {
                break;
            }
            frames++;
            handler.onFrame(this, input, start + Integer.BYTES, length);
            start += Integer.BYTES + length;
        }
        if (start < end) {
            partialFrame = new byte[end - start];
            input.get(start, partialFrame);
        }
    }

    private boolean fill(ByteBuffer input) {
        try {
            return channel.read(input) >= 0;
        } catch (IOException reset) {
            return false;
        }
    }

    /** Returns whether the frame that is being handled is the first of this connection. */
    boolean isFirstFrame() {
        return frames == 1;
    }

    /** Returns the output buffer, with space for at least {@code bytes} more. */
    ByteBuffer output(int bytes) {
        if (output.remaining() < bytes) {
            output = ByteBuffer.allocate(2 * (output.position() + bytes)).put(output.flip());
        }
        if (holds.isEmpty()) {
            scheduleFlush();
        }
        return output;
    }

    /** Appends a buffer that other connections also send, without copying it. */
    void share(ByteBuffer body) {
        bodies.add(new SharedBody(sentBytes + output.position(), body.duplicate()));
    }

    /** Holds all further output until the matching call of {@link #release}. */
    void hold() {
        holds.add(sentBytes + output.position());
    }

    /** Releases the oldest hold. */
    void release() {
        holds.remove();
        scheduleFlush();
    }

    void closeAfterFlush() {
        closesAfterFlush = true;
    }

    void scheduleFlush() {
        if (!isQueued) {
            isQueued = true;
            flushQueue.add(this);
        }
    }

    /** Sends the released output with one system call. Closes the connection if the peer has gone. */
    void flush() {
        isQueued = false;
        if (!isOpen()) {
            return;
        }
        int released = holds.isEmpty() ? output.position() : (int) (holds.element() - sentBytes);
        int sent;
        try {
            sent = bodies.isEmpty() ? channel.write(output.slice(0, released)) : writeWithBodies(released);
        } catch (IOException reset) {
            close();
            return;
        }
        boolean isBlocked = sent < released || (!bodies.isEmpty() && bodies.element().offset <= sentBytes + released);
        sentBytes += sent;
        output.flip().position(sent).compact();
        if (closesAfterFlush && !isBlocked && holds.isEmpty()) {
            close();
        } else {
            key.interestOps(isBlocked ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        }
    }

    /** Performs a gathering write, and returns the number of bytes sent from the connection's own buffer. */
    private int writeWithBodies(int released) throws IOException {
        ByteBuffer[] parts = new ByteBuffer[2 * MAX_GATHERED_BODIES + 1];
        int count = 0;
        int start = 0;
        int end = released;
        for (SharedBody body : bodies) {
            int offset = (int) (body.offset - sentBytes);
            if (offset > released || count == parts.length - 1) {
                end = Math.min(released, offset);
                break;
            }
            parts[count++] = output.slice(start, offset - start);
            parts[count++] = body.bytes;
            start = offset;
        }
        parts[count++] = output.slice(start, end - start);
        channel.write(parts, 0, count);
        while (!bodies.isEmpty() && !bodies.element().bytes.hasRemaining()) {
            bodies.remove();
        }
        int sent = 0;
        for (int index = 0; index < count; index += 2) {
            sent += parts[index].position();
        }
        return sent;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void close() {
        try {
            channel.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
