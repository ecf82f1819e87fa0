package io.zookit.spi.transport;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Information about the peer of a connection that is available before its first request.
 *
 * @param remoteAddress the peer's address
 * @param localAddress the local address to which the peer connected
 * @param certificates the peer's certificate chain, verified by the transport, with the peer's own certificate first;
 *     empty without TLS or without a client certificate
 */
public record PeerFacts(
        InetSocketAddress remoteAddress, InetSocketAddress localAddress, List<X509Certificate> certificates) {
    /**
     * Returns whether both ends of the connection are loopback addresses. A proxy on the same host may connect from loopback, but to another
     * address.
     */
    public boolean isOnLoopback() {
        return remoteAddress.getAddress().isLoopbackAddress()
                && localAddress.getAddress().isLoopbackAddress();
    }
}
