package io.zookit.spi.transport;

import java.nio.ByteBuffer;

/** A connection to one client. All methods are thread-safe and non-blocking. */
public interface Connection {
    /**
     * Returns information about the peer. The certificates of a TLS client are available only once its first bytes are
     * delivered.
     */
    PeerFacts peer();

    /**
     * Sends and flushes bytes. On the connection's own thread, the flush happens at the end of the current batch or
     * task. From another thread, it happens as soon as the connection's thread is free. Bytes are sent in order if they
     * come from one thread, or from threads that synchronize with each other. The call is ignored after the connection
     * has closed or {@link #close} was called.
     *
     * @param bytes the bytes from position to limit, which are copied before the call returns; position and limit are
     *     not changed, so one buffer can be sent to many connections
     */
    void send(ByteBuffer bytes);

    /**
     * Sends bytes that will never be modified, in order with those of {@link #send}. The transport may keep the
     * buffer's array instead of a copy, so one array can serve many connections. The server's request pipeline tracks
     * and limits these bytes, and the transport should not pause reading because of them.
     *
     * @param bytes the bytes from position to limit; position and limit are not changed
     */
    default void sendUnchanging(ByteBuffer bytes) {
        send(bytes);
    }

    /**
     * Returns the number of sent bytes that the operating system has not accepted yet, or 0 once the connection is
     * closed. The value grows if the client reads slowly. The transport then pauses reading from that client until most
     * of the bytes that {@link #send} copied have drained. The pipeline must limit what it sends during that time.
     */
    long pendingBytes();

    /**
     * Resumes reading after {@link ByteReceiver#received} has paused it. Unconsumed bytes are delivered again soon, but
     * not within this call. The call also takes effect if it is made while the {@code received} call that will return
     * false is still running, whether from within that method or from another thread.
     */
    void resumeReading();

    /**
     * Closes the connection after all previously sent bytes are written. No further bytes are delivered. A peer that
     * does not read the remaining bytes or close its side is disconnected after a timeout. {@link ByteReceiver#closed}
     * is called afterwards.
     */
    void close();

    /**
     * Closes the connection without waiting for the peer, and discards the bytes that have not been written. The server
     * uses this to reclaim memory. {@link ByteReceiver#closed} is called afterwards, but not within this call. The default
     * implementation calls {@link #close}.
     */
    default void abort() {
        close();
    }

    /**
     * Returns the heap that this connection takes in addition to an idle plaintext connection, for example for a TLS session. The server charges it when the connection is opened, and again when the first bytes are delivered. The default implementation returns 0.
     */
    default int extraHeapBytes() {
        return 0;
    }
}
