package io.zookit.pipeline.stage.accept;

import io.zookit.pipeline.limits.PerAddressConnectionLimiter;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a connection so that it is released from the connection limits exactly once, whichever side closes it. It counts as open until either side
 * closes it, and then as closing until the transport reports that it is {@linkplain #closed closed}.
 */
final class CountedConnection implements Connection {
    private final Connection transport;
    private final PerAddressConnectionLimiter perAddress;
    private final AtomicInteger total;
    private volatile @Nullable PeerFacts replacement;

    // Guarded by this.
    private @Nullable InetAddress counted;
    private boolean closing;

    /**
     * Wraps a connection that is included in {@code total}.
     *
     * @param counted the address for which {@code perAddress} has counted it, if any
     */
    CountedConnection(
            Connection transport,
            PerAddressConnectionLimiter perAddress,
            @Nullable InetAddress counted,
            AtomicInteger total) {
        this.transport = transport;
        this.perAddress = perAddress;
        this.counted = counted;
        this.total = total;
    }

    /** Counts the connection for this address instead of its current one. Returns false if the address is at its limit. */
    synchronized boolean countFor(InetAddress address) {
        if (address.equals(counted)) {
            return true;
        }
        if (closing || !perAddress.tryAcquire(address)) {
            return false;
        }
        if (counted != null) {
            perAddress.release(counted);
        }
        counted = address;
        return true;
    }

    /** Makes {@link #peer} return the client of a proxy. */
    void replacePeer(PeerFacts client) {
        replacement = client;
    }

    /** Records that the connection is fully closed. */
    synchronized void closed() {
        beginClosing();
        if (counted != null) {
            perAddress.closed(counted);
        }
    }

    private synchronized void beginClosing() {
        if (!closing) {
            closing = true;
            total.decrementAndGet();
            if (counted != null) {
                perAddress.closing(counted);
            }
        }
    }

    @Override
    public PeerFacts peer() {
        PeerFacts client = replacement;
        return client == null ? transport.peer() : client;
    }

    @Override
    public void send(ByteBuffer bytes) {
        transport.send(bytes);
    }

    @Override
    public void sendUnchanging(ByteBuffer bytes) {
        transport.sendUnchanging(bytes);
    }

    @Override
    public long pendingBytes() {
        return transport.pendingBytes();
    }

    @Override
    public int extraHeapBytes() {
        return transport.extraHeapBytes();
    }

    @Override
    public void resumeReading() {
        transport.resumeReading();
    }

    @Override
    public void close() {
        beginClosing();
        transport.close();
    }

    @Override
    public void abort() {
        close();
        transport.abort();
    }
}
