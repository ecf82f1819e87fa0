package io.zookit.spi.transport;

import java.nio.ByteBuffer;

/** Receives the inbound bytes of one connection. Called by the connection's transport thread. */
public interface ByteReceiver {
    /**
     * Consumes inbound bytes. The transport keeps any bytes left between position and limit. The transport delivers
     * those bytes again, followed by newer bytes, when more data arrives or after {@link Connection#resumeReading}.
     *
     * @param bytes all received bytes not yet consumed; big-endian, read-only and valid only during the call
     * @return {@code false} to pause reading from this connection until {@link Connection#resumeReading} is called; an
     *     exception closes only this connection
     */
    boolean received(ByteBuffer bytes);

    /**
     * Signals that the outbound buffer has drained: {@link Connection#pendingBytes} has dropped from a high to a low
     * value. If a transport never calls this, the server polls that value, which slows down large responses.
     */
    default void taken() {}

    /**
     * Signals that the connection was closed by either side. Called once, as the last callback.
     *
     * <p>If the peer shuts down its output, the transport closes the connection only after all received bytes are
     * delivered and the transport has finished its current batch of reads, so anything sent until then still reaches
     * the peer. While {@link #received} has paused reading, the connection stays open indefinitely. This allows a
     * delayed response to a peer that shuts down its output and then waits.
     */
    void closed();
}
