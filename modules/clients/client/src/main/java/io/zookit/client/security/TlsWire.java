package io.zookit.client.security;

import io.zookit.tls.HandshakeFailure;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * The TLS transport. Handshake tasks run on the calling thread, because the client has no other work until the
 * handshake is complete.
 */
final class TlsWire implements Wire {
    private static final String ENDED =
            "the server closed the connection during the TLS handshake: either its port is not for TLS"
                    + " (zookeeper.client.secure=false), or its log gives the reason";

    private final SocketChannel channel;
    private final SSLEngine engine;
    /** Encrypted bytes received from the socket, from index 0 to the buffer's position. */
    private ByteBuffer arrived;
    /** Decrypted bytes that have not been read yet, from the buffer's position to its limit. */
    private ByteBuffer plain;
    /** Encrypted bytes that have not been sent yet, from the buffer's position to its limit. */
    private ByteBuffer leaving;

    private final ByteBuffer nothing = ByteBuffer.allocate(0);
    private boolean ended;

    TlsWire(SocketChannel channel, SSLEngine engine) throws SSLException {
        this.channel = channel;
        this.engine = engine;
        this.arrived = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        this.plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
        this.leaving =
                ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).limit(0);
        engine.beginHandshake();
    }

    @Override
    public boolean handshake() throws IOException {
        try {
            while (isHandshaking()) {
                if (!step()) {
                    return false;
                }
            }
            send();
            return true;
        } catch (SSLException refused) {
            throw explained(refused);
        } catch (EOFException explained) {
            throw explained;
        } catch (IOException reset) {
            // A plaintext server mistakes the handshake for a request and closes the socket with input unread, which
            // causes a connection reset.
            throw new IOException(ENDED + " (" + reset.getMessage() + ")", reset);
        }
    }

    private boolean isHandshaking() {
        HandshakeStatus status = engine.getHandshakeStatus();
        return status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED;
    }

    /** Performs one handshake step, and returns whether another can follow without waiting. */
    private boolean step() throws IOException {
        send();
        return switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> {
                runTasks();
                yield true;
            }
            case NEED_WRAP -> {
                if (isFull()) {
                    yield false;
                }
                wrap(nothing);
                yield true;
            }
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                if (decrypt() || receive()) {
                    yield true;
                }
                if (ended) {
                    throw new EOFException(ENDED);
                }
                yield false;
            }
            case NOT_HANDSHAKING, FINISHED -> true;
        };
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    /** Reads from the socket, and returns whether any bytes arrived. */
    private boolean receive() throws IOException {
        int count = channel.read(arrived);
        ended |= count < 0;
        return count > 0;
    }

    /** Decrypts one record, if a complete one has arrived and the previous one has been consumed. */
    private boolean decrypt() throws SSLException {
        if (plain.hasRemaining()) {
            return false;
        }
        plain.clear();
        arrived.flip();
        SSLEngineResult result = engine.unwrap(arrived, plain);
        arrived.compact();
        plain.flip();
        ended |= result.getStatus() == Status.CLOSED;
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            plain = ByteBuffer.allocate(
                            Math.max(plain.capacity() * 2, engine.getSession().getApplicationBufferSize()))
                    .limit(0);
            return true;
        }
        if (result.getStatus() == Status.BUFFER_UNDERFLOW && !arrived.hasRemaining()) {
            ByteBuffer larger = ByteBuffer.allocate(
                    Math.max(arrived.capacity() * 2, engine.getSession().getPacketBufferSize()));
            arrived = larger.put(arrived.flip());
        }
        return result.getStatus() == Status.OK;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int before = into.position();
        try {
            while (into.hasRemaining()) {
                if (plain.hasRemaining()) {
                    int count = Math.min(plain.remaining(), into.remaining());
                    into.put(into.position(), plain, plain.position(), count);
                    into.position(into.position() + count);
                    plain.position(plain.position() + count);
                } else if (!decrypt() && (ended || !receive())) {
                    break;
                }
                continueHandshake();
            }
        } catch (SSLException refused) {
            // In TLS 1.3, the server validates the client's certificate after the client has finished the handshake.
            throw explained(refused);
        }
        int count = into.position() - before;
        return count == 0 && ended ? -1 : count;
    }

    /** Handles post-handshake messages: the server may request a TLS key update at any time. */
    private void continueHandshake() throws IOException {
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            runTasks();
        }
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && !isFull() && !ended) {
            wrap(nothing);
            send();
        }
    }

    @Override
    public void write(ByteBuffer from) throws IOException {
        send();
        while (from.hasRemaining() && !isFull()) {
            wrap(from);
            send();
        }
    }

    private void wrap(ByteBuffer from) throws IOException {
        if (leaving.capacity() < engine.getSession().getPacketBufferSize()) {
            leaving = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        }
        leaving.clear();
        try {
            SSLEngineResult result = engine.wrap(from, leaving);
            if (result.getStatus() == Status.CLOSED && from.hasRemaining()) {
                throw new EOFException("the connection is closed");
            }
        } finally {
            // Flip even if wrap() throws, so that the cleared buffer is not mistaken for unsent data.
            leaving.flip();
        }
    }

    private void send() throws IOException {
        if (leaving.hasRemaining()) {
            channel.write(leaving);
        }
    }

    @Override
    public boolean isFull() {
        return leaving.hasRemaining();
    }

    @Override
    public void end() throws IOException {
        engine.closeOutbound();
        sendClosingMessages();
    }

    private void sendClosingMessages() throws IOException {
        send();
        while (!isFull() && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            wrap(nothing);
            send();
        }
    }

    /** Returns an exception with a readable message, and sends the TLS alert so that the server logs the same cause. */
    private IOException explained(SSLException refused) {
        IOException explained =
                new IOException(HandshakeFailure.reasonForClient(refused, TlsConnector.PREFIX), refused);
        try {
            sendClosingMessages();
        } catch (IOException gone) {
            explained.addSuppressed(gone);
        }
        return explained;
    }
}
