package io.zookit.pipeline.connection;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Completes the admission of a connection, once its connect request shows whether a gateway has opened it for another
 * client. Both methods return {@code null} if the connection is admitted, and can then be called again. Otherwise they
 * log and return the reason, and the caller must close the connection. Call only on the transport thread.
 */
public interface Admission {
    /** Admits a peer that acts for itself. */
    default @Nullable String admitDirect() {
        return null;
    }

    /**
     * Replaces the address, the certificates and the identities of a trusted gateway with those of its client.
     *
     * @param address the client's IP address, 4 or 16 bytes
     * @param certificates the client's certificate chain in DER, which the gateway has verified
     */
    @Nullable
    String admitForwarded(byte[] address, int port, List<byte[]> certificates);
}
