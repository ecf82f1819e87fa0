package io.zookit.consensus.zab;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A non-blocking socket channel with blocking streams on top. The event loop can write without blocking, while the
 * reader and writer threads block in selectors. One thread may read and one may write at a time; any thread may close
 * it.
 */
final class NonBlockingChannel implements Closeable {
    /** The maximum number of bytes per write call, because each call first copies them. */
    private static final int PIECE_BYTES = 256 << 10;

    private final SocketChannel channel;
    private final Selector readable = Selector.open();
    private final Selector writable = Selector.open();
    private volatile int readTimeoutMillis;

    NonBlockingChannel(SocketChannel channel) throws IOException {
        this.channel = channel;
        try {
            channel.configureBlocking(false);
            channel.register(readable, SelectionKey.OP_READ);
            channel.register(writable, SelectionKey.OP_WRITE);
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    /** Sets the timeout for later reads; 0 means no timeout. */
    void readTimeoutMillis(int millis) {
        readTimeoutMillis = millis;
    }

    /** Writes as many bytes as possible without blocking, and advances the position. */
    void writeNow(ByteBuffer bytes) throws IOException {
        int end = bytes.limit();
        boolean takes = true;
        while (takes && bytes.position() < end) {
            bytes.limit(Math.min(end, bytes.position() + PIECE_BYTES));
            channel.write(bytes);
            takes = !bytes.hasRemaining();
        }
        bytes.limit(end);
    }

    /** Returns a blocking input stream. */
    InputStream input() {
        return new InputStream() {
            // Whether the last read drained the socket, in which case the next one selects before it reads.
            private boolean drained;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer target = ByteBuffer.wrap(bytes, offset, length);
                int count = drained ? 0 : channel.read(target);
                while (count == 0 && length > 0) {
                    await(readable, readTimeoutMillis);
                    count = channel.read(target);
                }
                drained = count < length;
                return count;
            }
        };
    }

    /** Returns a blocking output stream. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer source = ByteBuffer.wrap(bytes, offset, length);
                writeNow(source);
                while (source.hasRemaining()) {
                    awaitWritable();
                    writeNow(source);
                }
            }
        };
    }

    void awaitWritable() throws IOException {
        await(writable, 0);
    }

    private void await(Selector selector, int timeoutMillis) throws IOException {
        try {
            int ready = selector.select(key -> {}, timeoutMillis);
            if (ready == 0 && timeoutMillis > 0 && channel.isOpen()) {
                throw new SocketTimeoutException("read timed out after " + timeoutMillis + " ms");
            }
        } catch (ClosedSelectorException closed) {
            throw (IOException) new ClosedChannelException().initCause(closed);
        }
    }

    /** Closes the channel and wakes any blocked thread. */
    @Override
    public void close() throws IOException {
        // The socket is released only when it is no longer registered with any selector.
        try (channel) {
            readable.close();
        } finally {
            writable.close();
        }
    }
}
