package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Wire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches for a server with a quorum while the client is connected to a read-only one. This class probes the servers
 * round-robin, with exponential backoff, using the four-letter command {@code isro}, which returns {@code rw} or
 * {@code ro}. Used only by the I/O thread; each probe blocks a virtual thread of its own.
 */
final class WritableServerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(WritableServerProbe.class);

    private static final byte[] COMMAND = "isro".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RW = "rw".getBytes(StandardCharsets.US_ASCII);
    private static final long BACKOFF_MILLIS_MIN = 100;
    private static final long BACKOFF_MILLIS_MAX = 60_000;
    private static final long RESPONSE_TIMEOUT_MILLIS = 1_000;

    private final Executor ioThread;
    private final AddressSelector addresses;
    private final ClientSecurity security;

    /** The socket of the latest probe, which {@link #stop} closes to end that probe's thread. */
    private @Nullable SocketChannel channel;

    private @Nullable Endpoint found;
    private long backoffMillis = BACKOFF_MILLIS_MIN;
    private long nextProbeMillis;

    WritableServerProbe(Executor ioThread, AddressSelector addresses, ClientSecurity security) {
        this.ioThread = ioThread;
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
            Thread.ofVirtual().name("zookit-client-probe").start(() -> {
                if (isWritable(opened, endpoint)) {
                    // The result of a cancelled probe is outdated.
                    ioThread.execute(() -> found = opened.equals(channel) ? endpoint : found);
                }
            });
        } catch (IOException unreachable) {
            LOG.debug("Cannot probe the next server", unreachable);
        }
    }

    /** Blocks until the server has responded or the socket is closed. */
    private boolean isWritable(SocketChannel socket, Endpoint endpoint) {
        try (socket) {
            endpoint.connect(socket);
            Wire wire = security.wire(
                    socket, endpoint.server().host(), endpoint.server().port());
            wire.handshake();
            wire.write(ByteBuffer.wrap(COMMAND));
            ByteBuffer response = ByteBuffer.allocate(RW.length);
            while (response.hasRemaining()) {
                if (wire.read(response) < 0) {
                    return false;
                }
            }
            return Arrays.equals(response.array(), RW);
        } catch (IOException unreachable) {
            LOG.debug("Cannot determine whether {} has a quorum", endpoint, unreachable);
            return false;
        }
    }

    /** Cancels the current probe, if any. */
    void stop() {
        SocketChannel old = channel;
        channel = null;
        if (old != null) {
            try {
                old.close();
            } catch (IOException failure) {
                LOG.debug("Failed to close a socket", failure);
            }
        }
    }
}
