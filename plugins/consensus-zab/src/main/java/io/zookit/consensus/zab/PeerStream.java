package io.zookit.consensus.zab;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The byte stream of an open connection to another server. It has the same interface with and without TLS;
 * {@link PeerAuthenticator} has already performed any TLS handshake. One thread may read and one may write at a time;
 * any thread may close it.
 */
final class PeerStream implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerStream.class);

    private final Socket socket;
    private final Socket dataSocket;
    private final PeerInputBuffer intake;
    private final OutputStream output;
    private final @Nullable NonBlockingChannel channel;

    /**
     * Creates a blocking stream.
     *
     * @param socket the TCP socket
     * @param dataSocket the TLS socket layered on the TCP socket, or the TCP socket itself for plaintext
     * @param intake the bytes read so far, followed by the data socket's input
     */
    PeerStream(Socket socket, Socket dataSocket, PeerInputBuffer intake) throws IOException {
        this.socket = socket;
        this.dataSocket = dataSocket;
        this.intake = intake;
        this.output = dataSocket.getOutputStream();
        this.channel = null;
    }

    private PeerStream(Socket socket, NonBlockingChannel channel, PeerInputBuffer intake) {
        this.socket = socket;
        this.dataSocket = socket;
        this.intake = intake;
        this.output = channel.output();
        this.channel = channel;
    }

    /** Returns a plaintext stream. */
    static PeerStream plain(Socket socket) throws IOException {
        return new PeerStream(socket, socket, new PeerInputBuffer(socket.getInputStream()));
    }

    /**
     * Returns a replacement for this stream that supports non-blocking writes with {@link #writeNow}. Returns this
     * stream if it is encrypted or the socket has no channel.
     */
    PeerStream prompt() throws IOException {
        SocketChannel system = socket.getChannel();
        if (dataSocket != socket || system == null) {
            return this;
        }
        NonBlockingChannel opened = new NonBlockingChannel(system);
        return new PeerStream(socket, opened, intake.withSource(opened.input()));
    }

    /** Returns whether {@link #writeNow} is supported. */
    boolean isPrompt() {
        return channel != null;
    }

    /** Writes as many bytes as possible without blocking, and advances the position. No other thread may be writing. */
    void writeNow(ByteBuffer bytes) throws IOException {
        if (channel != null) {
            channel.writeNow(bytes);
        }
    }

    /** Returns the TCP socket, which identifies this connection. */
    Socket socket() {
        return socket;
    }

    SocketAddress peer() {
        return socket.getRemoteSocketAddress();
    }

    /** Returns the input buffer, for the reader. */
    PeerInputBuffer intake() {
        return intake;
    }

    /** Returns the output stream, for the writer. */
    OutputStream output() {
        return output;
    }

    /** Sets the timeout for later reads; 0 means no timeout. */
    void readTimeoutMillis(int millis) throws IOException {
        if (channel == null) {
            dataSocket.setSoTimeout(millis);
        } else {
            channel.readTimeoutMillis(millis);
        }
    }

    /** Shuts down the output, which the peer sees as the end of the stream. */
    void endOutput() throws IOException {
        dataSocket.shutdownOutput();
    }

    /**
     * Closes the connection without losing output. With TLS, the peer may have sent bytes that are still unread.
     * Closing a socket with unread bytes resets the connection and discards pending output, so this method first reads
     * until the peer closes its side.
     *
     * @param patienceMillis the timeout for each read
     */
    void finish(int patienceMillis) {
        try {
            if (dataSocket != socket) {
                endOutput();
                readTimeoutMillis(patienceMillis);
                while (true) {
                    intake.unread().position(intake.unread().limit());
                    intake.more();
                }
            }
        } catch (IOException ended) {
            LOG.debug("Peer {} closed the connection: {}", peer(), ended.getMessage());
        } finally {
            close();
        }
    }

    /**
     * Closes the TCP socket immediately. Closing the TLS socket would wait for a writer that is blocked on the peer.
     */
    @Override
    public void close() {
        Sockets.close(socket);
        if (channel != null) {
            Sockets.close(channel);
        }
    }
}
