package io.zookit.client.security;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The plain or TLS transport of a session over a connected socket. No method blocks unless the socket is in blocking mode. Not thread-safe. */
public interface Wire {
    /**
     * Advances the transport's handshake, if it has one.
     *
     * @return whether it is complete; reads and writes are allowed only then
     */
    boolean handshake() throws IOException;

    /**
     * Reads the available bytes that fit in the given buffer. If that buffer fills up, the transport may hold more
     * bytes even though the socket is not readable.
     *
     * @return the number of bytes read, or -1 if the server has closed the connection
     */
    int read(ByteBuffer into) throws IOException;

    /** Writes as much as the socket accepts. */
    void write(ByteBuffer from) throws IOException;

    /** Returns whether buffered output is waiting for the socket to become writable. */
    boolean isFull();

    /** Sends a close notification, if the transport has one and the socket accepts it. The caller closes the socket. */
    void end() throws IOException;
}
