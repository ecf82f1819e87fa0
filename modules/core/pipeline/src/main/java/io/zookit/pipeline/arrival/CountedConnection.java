package io.zookit.pipeline.arrival;

import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** Wraps a connection so that it is released from the connection limits exactly once, whichever side closes it. */
final class CountedConnection implements Connection {
    private final Connection transport;
    private final Runnable whenEnded;
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * Wraps a connection.
     *
     * @param whenEnded runs on the first call of {@link #close}, unless the connection has already closed
     */
    CountedConnection(Connection transport, Runnable whenEnded) {
        this.transport = transport;
        this.whenEnded = whenEnded;
    }

    /** Records that the connection is fully closed, and returns whether {@link #close} was called before. */
    boolean gone() {
        return ended.getAndSet(true);
    }

    @Override
    public PeerFacts peer() {
        return transport.peer();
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
    public void resumeReading() {
        transport.resumeReading();
    }

    @Override
    public void close() {
        if (!ended.getAndSet(true)) {
            whenEnded.run();
        }
        transport.close();
    }

    @Override
    public void abort() {
        close();
        transport.abort();
    }
}
