package io.zookit.consensus.zab;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import javax.net.ssl.SSLSocket;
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

    private static final int TLS_READ_BYTES = 64 << 10;

    private final Socket socket;

    /** The TLS socket, or the TCP socket itself for plaintext. */
    private final Socket dataSocket;

    /** The socket below the TLS socket, or {@code null} for plaintext. */
    private final @Nullable RedirectableSocket belowTls;

    private final PeerInputBuffer intake;
    private final OutputStream output;
    private final @Nullable NonBlockingChannel channel;

    /** The channel of this stream or of its replacement. Closing the socket alone would not wake a thread that waits for that channel. */
    private volatile @Nullable NonBlockingChannel channelToClose;

    private PeerStream(
            Socket socket,
            Socket dataSocket,
            @Nullable RedirectableSocket belowTls,
            PeerInputBuffer intake,
            OutputStream output,
            @Nullable NonBlockingChannel channel) {
        this.socket = socket;
        this.dataSocket = dataSocket;
        this.belowTls = belowTls;
        this.intake = intake;
        this.output = output;
        this.channel = channel;
        this.channelToClose = channel;
    }

    /** Returns a blocking plaintext stream. */
    static PeerStream plain(Socket socket) throws IOException {
        return plain(socket, new PeerInputBuffer(socket.getInputStream()));
    }

    /** @param intake the bytes read so far, followed by the socket's input */
    static PeerStream plain(Socket socket, PeerInputBuffer intake) throws IOException {
        return new PeerStream(socket, socket, null, intake, socket.getOutputStream(), null);
    }

    /** Returns a blocking stream for a TLS socket that is layered on {@code below}, and whose decrypted bytes {@code input} supplies. */
    static PeerStream encrypted(RedirectableSocket below, SSLSocket secure, InputStream input) throws IOException {
        return new PeerStream(below.tcp(), secure, below, new PeerInputBuffer(input), secure.getOutputStream(), null);
    }

    /** Returns a replacement for this stream that supports {@link #writeNow}, or this stream if the socket has no channel. */
    PeerStream nonBlocking() throws IOException {
        SocketChannel system = socket.getChannel();
        if (system == null) {
            return this;
        }
        NonBlockingChannel opened = new NonBlockingChannel(system);
        channelToClose = opened;
        if (belowTls == null) {
            return new PeerStream(socket, socket, null, intake.withSource(opened.input()), opened.output(), opened);
        }
        NonBlockingTlsOutput encrypting = new NonBlockingTlsOutput(output, opened);
        // The TLS socket reads the header and the body of each record separately.
        belowTls.redirect(new BufferedInputStream(opened.input(), TLS_READ_BYTES), encrypting.records());
        return new PeerStream(socket, dataSocket, belowTls, intake, encrypting, opened);
    }

    /** Returns whether {@link #writeNow} is supported. */
    boolean isNonBlocking() {
        return channel != null;
    }

    /**
     * Writes as much of a heap buffer as possible without blocking, and advances the position. No other thread may be writing.
     *
     * @return false if the remaining bytes must be written to the {@link #output}, which needs a flush even if there are none
     */
    boolean writeNow(ByteBuffer bytes) throws IOException {
        if (output instanceof NonBlockingTlsOutput encrypting) {
            return encrypting.writeNow(bytes);
        }
        Objects.requireNonNull(channel).writeNow(bytes);
        return !bytes.hasRemaining();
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
        if (!socket.isOutputShutdown()) {
            // Sends the close notification of a non-blocking TLS stream.
            output.flush();
            socket.shutdownOutput();
        }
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
     * Closes the TCP socket immediately. Closing a blocking TLS socket would wait for a writer that is blocked on the peer.
     */
    @Override
    public void close() {
        Sockets.close(socket);
        NonBlockingChannel opened = channelToClose;
        if (opened != null) {
            Sockets.close(opened);
        }
    }
}
