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
    private static final String CLOSED_IN_HANDSHAKE =
            "the server closed the connection during the TLS handshake: either its port is not for TLS"
                    + " (zookeeper.client.secure=false), or its log gives the reason";

    private final SocketChannel channel;
    private final SSLEngine engine;
    /** Encrypted bytes received from the socket, from index 0 to the buffer's position. */
    private ByteBuffer networkIn;
    /** Decrypted bytes that have not been read yet, from the buffer's position to its limit. */
    private ByteBuffer decrypted;
    /** Encrypted bytes that have not been sent yet, from the buffer's position to its limit. */
    private ByteBuffer networkOut;

    private final ByteBuffer noData = ByteBuffer.allocate(0);
    private boolean inputClosed;

    TlsWire(SocketChannel channel, SSLEngine engine) throws SSLException {
        this.channel = channel;
        this.engine = engine;
        this.networkIn = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        this.decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
        this.networkOut =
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
        } catch (SSLException failure) {
            throw alertAndDescribe(failure);
        } catch (EOFException described) {
            throw described;
        } catch (IOException reset) {
            // A plaintext server mistakes the handshake for a request and closes the socket with input unread, which
            // causes a connection reset.
            throw new IOException(CLOSED_IN_HANDSHAKE + " (" + reset.getMessage() + ")", reset);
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
                wrap(noData);
                yield true;
            }
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                if (decrypt() || receive()) {
                    yield true;
                }
                if (inputClosed) {
                    throw new EOFException(CLOSED_IN_HANDSHAKE);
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
        int count = channel.read(networkIn);
        inputClosed |= count < 0;
        return count > 0;
    }

    /** Decrypts one record, if a complete one has arrived and the previous one has been consumed. */
    private boolean decrypt() throws SSLException {
        if (decrypted.hasRemaining()) {
            return false;
        }
        decrypted.clear();
        networkIn.flip();
        SSLEngineResult result = engine.unwrap(networkIn, decrypted);
        networkIn.compact();
        decrypted.flip();
        inputClosed |= result.getStatus() == Status.CLOSED;
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            decrypted = ByteBuffer.allocate(Math.max(
                            decrypted.capacity() * 2, engine.getSession().getApplicationBufferSize()))
                    .limit(0);
            return true;
        }
        if (result.getStatus() == Status.BUFFER_UNDERFLOW && !networkIn.hasRemaining()) {
            ByteBuffer larger = ByteBuffer.allocate(
                    Math.max(networkIn.capacity() * 2, engine.getSession().getPacketBufferSize()));
            networkIn = larger.put(networkIn.flip());
        }
        return result.getStatus() == Status.OK;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int before = into.position();
        try {
            while (into.hasRemaining()) {
                if (decrypted.hasRemaining()) {
                    int count = Math.min(decrypted.remaining(), into.remaining());
                    into.put(into.position(), decrypted, decrypted.position(), count);
                    into.position(into.position() + count);
                    decrypted.position(decrypted.position() + count);
                } else if (!decrypt() && (inputClosed || !receive())) {
                    break;
                }
                continueHandshake();
            }
        } catch (SSLException failure) {
            // In TLS 1.3, the server validates the client's certificate after the client has finished the handshake.
            throw alertAndDescribe(failure);
        }
        int count = into.position() - before;
        return count == 0 && inputClosed ? -1 : count;
    }

    /** Handles post-handshake messages: the server may request a TLS key update at any time. */
    private void continueHandshake() throws IOException {
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            runTasks();
        }
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && !isFull() && !inputClosed) {
            wrap(noData);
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
        if (networkOut.capacity() < engine.getSession().getPacketBufferSize()) {
            networkOut = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        }
        networkOut.clear();
        try {
            SSLEngineResult result = engine.wrap(from, networkOut);
            if (result.getStatus() == Status.CLOSED && from.hasRemaining()) {
                throw new EOFException("the connection is closed");
            }
        } finally {
            // Flip even if wrap() throws, so that the cleared buffer is not mistaken for unsent data.
            networkOut.flip();
        }
    }

    private void send() throws IOException {
        if (networkOut.hasRemaining()) {
            channel.write(networkOut);
        }
    }

    @Override
    public boolean isFull() {
        return networkOut.hasRemaining();
    }

    @Override
    public void end() throws IOException {
        engine.closeOutbound();
        sendClosingMessages();
    }

    private void sendClosingMessages() throws IOException {
        send();
        while (!isFull() && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            wrap(noData);
            send();
        }
    }

    /** Returns an exception with a readable message, and sends the TLS alert so that the server logs the same cause. */
    private IOException alertAndDescribe(SSLException failure) {
        IOException described =
                new IOException(HandshakeFailure.reasonForClient(failure, TlsConnector.PREFIX), failure);
        try {
            sendClosingMessages();
        } catch (IOException sendFailure) {
            described.addSuppressed(sendFailure);
        }
        return described;
    }
}
