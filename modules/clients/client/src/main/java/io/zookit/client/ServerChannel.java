package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Wire;
import io.zookit.wire.JuteWriter;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One non-blocking connection to a server, from the attempt on. Used only by the I/O thread. */
final class ServerChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ServerChannel.class);

    private final Endpoint endpoint;
    private final ClientSecurity security;
    private final ReceivedFrames received;
    private final JuteWriter out = new JuteWriter(64);
    private @Nullable SocketChannel socket;
    private @Nullable SelectionKey key;
    /** Set once the socket is connected. */
    private @Nullable Wire wire;

    private boolean established;
    private boolean closed;
    /** Whether reading stopped, possibly with input left. */
    private boolean paused;

    private ByteBuffer sending = ByteBuffer.allocate(0);

    ServerChannel(Endpoint endpoint, ClientSecurity security, int responseBytesMax) {
        this.endpoint = endpoint;
        this.security = security;
        this.received = new ReceivedFrames(responseBytesMax);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Returns whether {@link #open} has not been called yet. */
    boolean isNew() {
        return socket == null && !closed;
    }

    /** Starts to connect. The selection key has this object as its attachment. Returns whether it is established already. */
    boolean open(Selector selector) throws IOException {
        SocketChannel opened = SocketChannel.open();
        socket = opened;
        opened.configureBlocking(false);
        opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
        key = opened.register(selector, SelectionKey.OP_CONNECT, this);
        return endpoint.connect(opened) && establish();
    }

    /** Continues to connect, and then the TLS handshake, if any. Returns whether both are complete. */
    boolean establish() throws IOException {
        SocketChannel opened = Objects.requireNonNull(socket);
        if (wire == null && opened.finishConnect()) {
            wire = security.wire(
                    opened, endpoint.server().host(), endpoint.server().port());
        }
        established = wire != null && wire.handshake();
        return established;
    }

    /** Returns whether the server has accepted the TCP connection, even if it has been closed since. */
    boolean wasAccepted() {
        return wire != null;
    }

    /** Returns whether frames can be sent and received. */
    boolean isEstablished() {
        return established && !closed;
    }

    /** Reads as much as fits in the buffer, and returns whether more bytes may be available. */
    boolean read() throws IOException {
        return received.read(Objects.requireNonNull(wire));
    }

    /** Returns the next complete frame without its length prefix, which is valid until the next call, or {@code null}. */
    @Nullable
    ByteBuffer nextFrame() {
        return received.next();
    }

    /** Returns whether a part of a frame has arrived. Call after {@link #nextFrame} has returned {@code null}. */
    boolean hasPartialFrame() {
        return received.hasPartialFrame();
    }

    boolean isPaused() {
        return paused;
    }

    void paused(boolean isPaused) {
        paused = isPaused;
    }

    /** Returns the buffer for the frames of a {@link SessionMover}. */
    JuteWriter out() {
        return out;
    }

    /** Writes as much of the pending bytes as the socket accepts, and selects the events to wait for. */
    void flush(JuteWriter pending, boolean reads) throws IOException {
        if (wire == null || key == null || closed) {
            return;
        }
        if (established && !sending.hasRemaining() && pending.size() > 0) {
            sending = ByteBuffer.wrap(pending.toByteArray());
            pending.clear();
        }
        if (established && (sending.hasRemaining() || wire.isFull())) {
            wire.write(sending);
        }
        boolean hasUnsent = wire.isFull() || (established && (sending.hasRemaining() || pending.size() > 0));
        int interestOps = (hasUnsent ? SelectionKey.OP_WRITE : 0) | (reads || !established ? SelectionKey.OP_READ : 0);
        if (key.interestOps() != interestOps) {
            key.interestOps(interestOps);
        }
    }

    void close(String reason) {
        SocketChannel old = socket;
        if (!closed && old != null) {
            LOG.debug("Connection to {} closed: {}", endpoint, reason);
            try (old) {
                if (wire != null) {
                    wire.end();
                }
            } catch (IOException failure) {
                LOG.debug("Failed to close a socket", failure);
            }
        }
        closed = true;
    }
}
