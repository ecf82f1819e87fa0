package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Wire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches for a server with a quorum while the client is connected to a read-only one. This class probes the servers
 * round-robin, with exponential backoff, using the four-letter command {@code isro}, which returns {@code rw} or
 * {@code ro}.
 */
final class WritableServerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(WritableServerProbe.class);

    private static final byte[] COMMAND = "isro".getBytes(StandardCharsets.US_ASCII);
    private static final String RW = "rw";
    private static final long BACKOFF_MILLIS_MIN = 100;
    private static final long BACKOFF_MILLIS_MAX = 60_000;
    private static final long RESPONSE_TIMEOUT_MILLIS = 1_000;

    private final Selector selector;
    private final AddressSelector addresses;
    private final ClientSecurity security;
    private final ByteBuffer response = ByteBuffer.allocate(RW.length());

    private @Nullable SocketChannel channel;
    private @Nullable Wire wire;
    private boolean commandSent;
    private @Nullable Endpoint probed;
    private @Nullable Endpoint found;
    private long backoffMillis = BACKOFF_MILLIS_MIN;
    private long nextProbeMillis;

    WritableServerProbe(Selector selector, AddressSelector addresses, ClientSecurity security) {
        this.selector = selector;
        this.security = security;
        this.addresses = addresses;
    }

    /** Starts a search. */
    void begin(long now) {
        backoffMillis = BACKOFF_MILLIS_MIN;
        nextProbeMillis = now + backoffMillis;
    }

    /** Returns the time at which to call {@link #search} next. */
    long next() {
        return nextProbeMillis;
    }

    /**
     * Probes the next server if a probe is due. Returns a server with a quorum once one is found, otherwise
     * {@code null}.
     */
    @Nullable
    Endpoint search(long now) {
        Endpoint writable = found;
        if (writable != null) {
            found = null;
            return writable;
        }
        if (now >= nextProbeMillis) {
            stop();
            backoffMillis = Math.min(backoffMillis * 2, BACKOFF_MILLIS_MAX);
            nextProbeMillis = now + Math.max(backoffMillis, RESPONSE_TIMEOUT_MILLIS);
            probe();
        }
        return null;
    }

    private void probe() {
        try {
            Endpoint endpoint = addresses.next();
            SocketChannel opened = SocketChannel.open();
            channel = opened;
            probed = endpoint;
            response.clear();
            opened.configureBlocking(false);
            opened.register(selector, SelectionKey.OP_CONNECT, this);
            if (endpoint.connect(opened)) {
                connected(opened, endpoint);
            }
        } catch (IOException unreachable) {
            failed(unreachable);
        }
    }

    /** Handles a readiness event of the probe's socket. */
    void ready(SelectionKey key) {
        SocketChannel socket = channel;
        Endpoint endpoint = probed;
        if (socket == null || endpoint == null || !key.isValid()) {
            return;
        }
        try {
            Wire stream = wire;
            if (stream == null) {
                if (socket.finishConnect()) {
                    connected(socket, endpoint);
                }
            } else if (!commandSent) {
                sendCommand(socket, stream);
            } else if (stream.read(response) < 0 || !response.hasRemaining()) {
                if (new String(response.array(), 0, response.position(), StandardCharsets.US_ASCII).equals(RW)) {
                    found = probed;
                }
                stop();
            }
        } catch (IOException unreachable) {
            failed(unreachable);
        }
    }

    private void connected(SocketChannel socket, Endpoint endpoint) throws IOException {
        Wire stream = security.wire(
                socket, endpoint.server().host(), endpoint.server().port());
        wire = stream;
        sendCommand(socket, stream);
    }

    private void sendCommand(SocketChannel socket, Wire stream) throws IOException {
        if (stream.handshake()) {
            // Four bytes always fit in the buffer of a new socket.
            stream.write(ByteBuffer.wrap(COMMAND));
            commandSent = true;
        }
        socket.register(
                selector, stream.isFull() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ, this);
    }

    private void failed(IOException unreachable) {
        LOG.debug("Cannot determine whether {} has a quorum", probed, unreachable);
        stop();
    }

    /** Cancels the current probe, if any. */
    void stop() {
        SocketChannel old = channel;
        channel = null;
        wire = null;
        commandSent = false;
        if (old != null) {
            try {
                old.close();
            } catch (IOException failure) {
                LOG.debug("Failed to close a socket", failure);
            }
        }
    }
}
