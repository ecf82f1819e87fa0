package io.zookit.differential;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A socket that sends and receives frames. */
final class RawConnection implements AutoCloseable {
    /** Longer than any response takes on a busy machine. A test waits this long only for an unresponsive server. */
    private static final int PATIENCE_MILLIS = 30_000;

    private static final int FRAME_MAX = 64 << 20;

    private final Socket socket;
    private final DataInputStream in;

    RawConnection(InetSocketAddress server) {
        try {
            socket = new Socket();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.connect(server, PATIENCE_MILLIS);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 16 << 10));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Sends a payload as a frame. */
    void sendFrame(byte[] payload) {
        send(ByteBuffer.allocate(4 + payload.length)
                .putInt(payload.length)
                .put(payload)
                .array());
    }

    /** Sends raw bytes. The next read detects a close by the server. */
    void send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (SocketException closed) {
            // The server may close the connection during a write. The next read reports that.
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Reads the payload of the next frame.
     *
     * @return {@code null} if the server has closed the connection
     * @throws Silence if the read times out
     */
    byte @Nullable [] readFrame() throws Silence {
        try {
            int length = in.readInt();
            if (length < 0 || length > FRAME_MAX) {
                throw new IllegalStateException("the server sends a frame of " + length + " bytes");
            }
            byte[] payload = new byte[length];
            in.readFully(payload);
            return payload;
        } catch (SocketTimeoutException timeout) {
            throw new Silence();
        } catch (EOFException | SocketException closed) {
            return null;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The server has neither responded nor closed the connection. */
    static final class Silence extends Exception {
        private static final long serialVersionUID = 1;
    }
}
