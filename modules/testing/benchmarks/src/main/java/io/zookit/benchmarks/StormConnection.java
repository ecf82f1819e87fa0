package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A client that repeatedly opens and closes a session. Not thread-safe; used only by the driver thread.
 *
 * <p>The server closes the connection when the session ends, and the client responds with a TCP reset. The reset avoids
 * TIME_WAIT on both sides, so a run of any length has enough ports.
 */
final class StormConnection implements AutoCloseable {
    private static final int CONNECT_RESPONSE_BYTES = 41;
    private static final int CLOSE_REPLY_BYTES = 20;
    private static final int TIMEOUT_MILLIS = 40_000;
    private static final int TIMEOUT_OFFSET = 8;
    private static final int XID_OFFSET = 4;
    private static final int ERROR_OFFSET = 16;
    private static final int CLOSE_XID = 1;
    private static final int RESET = 0;

    private final InetSocketAddress address;
    private final Selector selector;
    private final ByteBuffer input = ByteBuffer.allocateDirect(256);
    private final ByteBuffer connect = RequestFrames.connect(TIMEOUT_MILLIS, SessionKey.none());
    private final ByteBuffer closeSession = RequestFrames.closeSession(CLOSE_XID);
    private SocketChannel socket;
    private ByteChannel channel;
    private long begunNanos;
    private boolean isOpen;

    private StormConnection(InetSocketAddress address, Selector selector, SocketChannel socket) {
        this.address = address;
        this.selector = selector;
        this.socket = socket;
        this.channel = socket;
    }

    static StormConnection begin(InetSocketAddress address, Selector selector) throws IOException {
        StormConnection connection = new StormConnection(address, selector, SocketChannel.open());
        try {
            connection.dial();
            return connection;
        } catch (IOException failure) {
            connection.close();
            throw failure;
        }
    }

    private void dial() throws IOException {
        isOpen = false;
        input.clear();
        begunNanos = System.nanoTime();
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.setOption(StandardSocketOptions.SO_LINGER, RESET);
        // A loopback connect completes immediately; the measured work comes after it.
        socket.connect(address);
        socket.configureBlocking(false);
        socket.register(selector, SelectionKey.OP_READ, this);
        channel = SecureAddress.open(address, socket);
        send(connect.rewind());
    }

    private void send(ByteBuffer frame) throws IOException {
        channel.write(frame);
        if (frame.hasRemaining()) {
            throw new IOException("a new connection does not take " + frame.limit() + " bytes");
        }
    }

    /** Returns the start time of the current session. */
    long begunNanos() {
        return begunNanos;
    }

    /**
     * Reads the available input.
     *
     * @return whether the session was opened and closed, and the server has closed the connection; {@link #again}
     *     starts the next one
     */
    boolean receive() throws IOException {
        int count = channel.read(input);
        if (!isOpen && input.position() >= CONNECT_RESPONSE_BYTES) {
            if (input.getInt(TIMEOUT_OFFSET) <= 0) {
                throw new ProtocolException("the server refused a session");
            }
            isOpen = true;
            input.clear();
            send(closeSession.rewind());
        }
        if (count >= 0) {
            return false;
        }
        if (!isOpen || input.position() != CLOSE_REPLY_BYTES) {
            throw new ProtocolException("the server closed the connection before it answered");
        }
        int xid = input.getInt(XID_OFFSET);
        int error = input.getInt(ERROR_OFFSET);
        if (xid != CLOSE_XID || error != 0) {
            throw new ProtocolException("closeSession was answered with xid %d and error %d".formatted(xid, error));
        }
        return true;
    }

    /** Closes the connection and opens another. */
    void again() throws IOException {
        channel.close();
        socket = SocketChannel.open();
        channel = socket;
        dial();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
