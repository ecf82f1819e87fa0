package io.zookit.status;

import io.zookit.wire.Endpoint;
import java.util.Optional;

/** The network operations of a status query. Each operation has a timeout. Implementations must be thread-safe. */
public interface Network {
    /** Sends a four-letter command and returns the complete response, which is empty if the server closes the connection without one. */
    String request(Endpoint server, String command) throws ProbeException;

    /** Opens a TCP connection and closes it again. */
    void connect(Endpoint server) throws ProbeException;

    /** Returns the numeric address of a host, or empty if the name does not resolve. */
    Optional<String> resolve(String host);

    /** Returns whether requests use TLS. */
    boolean isSecure();

    /** Returns the time limit of one operation. */
    int timeoutMillis();
}
