package io.zookit.memberstatus;

import io.zookit.wire.Endpoint;
import java.util.List;

/** The network operations of a status query. Each operation has a timeout. Implementations must be thread-safe. */
public interface Network {
    /** Sends a four-letter command and returns the complete response, which is empty if the server closes the connection without one. */
    String request(Endpoint server, String command) throws ProbeException;

    /** Opens a TCP connection and closes it again. */
    void connect(Endpoint server) throws ProbeException;

    /** Returns the numeric addresses of a host, or none if the name does not resolve. */
    List<String> resolve(String host);

    /** Returns whether a numeric address belongs to this machine. */
    boolean isLocal(String address);

    /** Returns whether requests use TLS. */
    boolean isSecure();

    /** Returns the time limit of one operation. */
    int timeoutMillis();
}
