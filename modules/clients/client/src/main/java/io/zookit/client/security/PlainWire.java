package io.zookit.client.security;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The unencrypted transport. */
final class PlainWire implements Wire {
    /**
     * The first byte of a TLS alert, which a TLS port may send to a plaintext client. It cannot be confused with a
     * valid response, because a length prefix that starts with this byte means at least 350 MB.
     */
    private static final int TLS_ALERT = 21;

    private static final String TLS_PORT = "its port is for TLS (zookeeper.client.secure=true)";
    private static final String NO_RESPONSE = "the server closed the connection without a response: it has no quorum, "
            + TLS_PORT + ", or its log gives another reason";

    private final SocketChannel channel;
    private boolean answered;

    PlainWire(SocketChannel channel) {
        this.channel = channel;
    }

    @Override
    public boolean handshake() {
        return true;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (answered) {
            return channel.read(into);
        }
        int begin = into.position();
        int count = first(into);
        if (count < 0) {
            throw new EOFException(NO_RESPONSE);
        }
        if (count > 0 && into.get(begin) == TLS_ALERT) {
            throw new EOFException("the server sent a TLS alert: " + TLS_PORT);
        }
        answered = count > 0;
        return count;
    }

    private int first(ByteBuffer into) throws IOException {
        try {
            return channel.read(into);
        } catch (IOException reset) {
            throw new IOException(NO_RESPONSE + " (" + reset.getMessage() + ")", reset);
        }
    }

    @Override
    public void write(ByteBuffer from) throws IOException {
        channel.write(from);
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public void end() {
        // Closing the socket is enough.
    }
}
