package io.zookit.benchmarks;

import io.zookit.benchmarks.ClientWorkloadProvider.TlsEngines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of TLS on a blocking or non-blocking socket. One write may precede the end of the handshake, which advances with each read.
 * Writes always complete. Not thread-safe.
 */
final class TlsChannel implements ByteChannel {
    /** Holds any record. */
    private static final int BUFFER_BYTES = 17 << 10;

    private final SocketChannel socket;
    private final TlsEngines engines;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer decrypted = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer encrypted = ByteBuffer.allocate(BUFFER_BYTES);

    /** The first request, until the handshake is complete. */
    private @Nullable ByteBuffer early = ByteBuffer.allocate(0);

    private boolean closed;

    TlsChannel(SocketChannel socket, TlsEngines engines) throws IOException {
        this.socket = socket;
        this.engines = engines;
        this.engine = engines.create();
        engine.beginHandshake();
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        if (early != null) {
            early = ByteBuffer.allocate(count).put(bytes).flip();
            handshake(early);
        }
        while (bytes.hasRemaining()) {
            wrap(bytes);
        }
        return count;
    }

    private void handshake(ByteBuffer request) throws IOException {
        do {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
        } while (wrap(ByteBuffer.allocate(0)) > 0);
        if (engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING) {
            early = null;
            write(request);
        }
    }

    private int wrap(ByteBuffer bytes) throws IOException {
        SSLEngineResult result = engine.wrap(bytes, encrypted.clear());
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new IOException("cannot encrypt: " + result.getStatus());
        }
        encrypted.flip();
        while (encrypted.hasRemaining()) {
            socket.write(encrypted);
        }
        return result.bytesProduced();
    }

    /** With a selector, the buffer must have room for all expected responses, or for a whole record. */
    @Override
    public int read(ByteBuffer into) throws IOException {
        while (!decrypted.hasRemaining()) {
            if (receive() < 0) {
                return -1;
            }
            decrypt();
            if (!socket.isBlocking()) {
                break;
            }
        }
        int count = Math.min(into.remaining(), decrypted.remaining());
        into.put(decrypted.array(), decrypted.arrayOffset() + decrypted.position(), count);
        decrypted.position(decrypted.position() + count);
        return count;
    }

    private int receive() throws IOException {
        if (!socket.isBlocking()) {
            return socket.read(received);
        }
        // Only the stream honors the socket's timeout.
        int count = socket.socket()
                .getInputStream()
                .read(received.array(), received.arrayOffset() + received.position(), received.remaining());
        received.position(received.position() + Math.max(0, count));
        return count;
    }

    private void decrypt() throws IOException {
        received.flip();
        decrypted.clear();
        while (received.hasRemaining() && engine.unwrap(received, decrypted).bytesConsumed() > 0) {
            if (early != null) {
                handshake(early);
            }
        }
        received.compact();
        decrypted.flip();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            engines.release(engine);
        }
        socket.close();
    }
}
