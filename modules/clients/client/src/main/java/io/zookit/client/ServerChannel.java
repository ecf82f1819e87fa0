package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Wire;
import io.zookit.wire.JuteWriter;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One non-blocking connection to a server, from the attempt on. Used only by the I/O thread. */
final class ServerChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ServerChannel.class);

    private sealed interface State {}

    private record New() implements State {}

    private record Connecting(SocketChannel socket, Selector selector) implements State {}

    /** The server has accepted the TCP connection. */
    private record Handshaking(SelectionKey key, Wire wire) implements State {}

    /** @param isPaused whether reading stopped, possibly with input left */
    private record Established(SelectionKey key, Wire wire, boolean isPaused) implements State {}

    private record Closed(boolean wasAccepted) implements State {}

    private final Endpoint endpoint;
    private final ClientSecurity security;
    private final ReceivedFrames received;
    private final JuteWriter out = new JuteWriter(64);
    private State state = new New();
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
        return state instanceof New;
    }

    /** Starts to connect. The selection key has this object as its attachment. Returns whether it is established already. */
    boolean open(Selector selector) throws IOException {
        SocketChannel socket = SocketChannel.open();
        state = new Connecting(socket, selector);
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.register(selector, SelectionKey.OP_CONNECT, this);
        return endpoint.connect(socket) && establish();
    }

    /** Continues to connect, and then the TLS handshake, if any. Returns whether both are complete. */
    boolean establish() throws IOException {
        if (state instanceof Connecting(SocketChannel socket, Selector selector) && socket.finishConnect()) {
            Wire wire = security.wire(
                    socket, endpoint.server().host(), endpoint.server().port());
            state = new Handshaking(socket.keyFor(selector), wire);
        }
        if (state instanceof Handshaking(SelectionKey key, Wire wire) && wire.handshake()) {
            state = new Established(key, wire, false);
        }
        return isEstablished();
    }

    /** Returns whether the server has accepted the TCP connection, even if it has been closed since. */
    boolean wasAccepted() {
        return switch (state) {
            case New _, Connecting _ -> false;
            case Handshaking _, Established _ -> true;
            case Closed closed -> closed.wasAccepted();
        };
    }

    /** Returns whether frames can be sent and received. */
    boolean isEstablished() {
        return state instanceof Established;
    }

    /** Reads as much as fits in the buffer, and returns whether more bytes may be available. */
    boolean read() throws IOException {
        return state instanceof Established established && received.read(established.wire());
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
        return state instanceof Established established && established.isPaused();
    }

    void paused(boolean isPaused) {
        if (state instanceof Established(SelectionKey key, Wire wire, boolean wasPaused) && wasPaused != isPaused) {
            state = new Established(key, wire, isPaused);
        }
    }

    /** Returns the buffer for the frames of a {@link SessionMover}. */
    JuteWriter out() {
        return out;
    }

    /** Writes as much of the pending bytes as the socket accepts, and selects the events to wait for. */
    void flush(JuteWriter pending, boolean reads) throws IOException {
        switch (state) {
            case New _, Connecting _, Closed _ -> {}
            case Handshaking(SelectionKey key, Wire wire) -> select(key, wire.isFull(), true);
            case Established(SelectionKey key, Wire wire, boolean _) -> {
                if (!sending.hasRemaining() && pending.size() > 0) {
                    sending = ByteBuffer.wrap(pending.toByteArray());
                    pending.clear();
                }
                if (sending.hasRemaining() || wire.isFull()) {
                    wire.write(sending);
                }
                select(key, wire.isFull() || sending.hasRemaining() || pending.size() > 0, reads);
            }
        }
    }

    private static void select(SelectionKey key, boolean writes, boolean reads) {
        int interestOps = (writes ? SelectionKey.OP_WRITE : 0) | (reads ? SelectionKey.OP_READ : 0);
        if (key.interestOps() != interestOps) {
            key.interestOps(interestOps);
        }
    }

    void close(String reason) {
        switch (state) {
            case New _, Closed _ -> {}
            case Connecting connecting -> close(connecting.socket(), () -> {}, reason);
            case Handshaking(SelectionKey key, Wire wire) -> close(key.channel(), wire::end, reason);
            case Established(SelectionKey key, Wire wire, boolean _) -> close(key.channel(), wire::end, reason);
        }
        state = new Closed(wasAccepted());
    }

    private void close(Channel socket, Closeable transport, String reason) {
        LOG.debug("Connection to {} closed: {}", endpoint, reason);
        try (socket) {
            transport.close();
        } catch (IOException failure) {
            LOG.debug("Failed to close a socket", failure);
        }
    }
}
