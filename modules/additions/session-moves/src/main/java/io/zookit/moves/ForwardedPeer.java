package io.zookit.moves;

import io.zookit.spi.transport.PeerFacts;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Decodes the client that a gateway has forwarded. */
final class ForwardedPeer {
    /** The JDK's default limit for a TLS handshake message, and thus for the chain of a direct client. */
    private static final int CHAIN_BYTES_MAX = 32 << 10;

    private ForwardedPeer() {}

    /**
     * Returns the client as a direct connection would show it. A client on the loopback interface of a remote gateway
     * gets the gateway's address, so that it does not gain the rights of this server's local clients.
     *
     * @throws IllegalArgumentException if the address, the port or a certificate is invalid
     */
    static PeerFacts decode(PeerFacts gateway, byte[] address, int port, List<byte[]> certificates) {
        if (certificates.stream().mapToLong(der -> der.length).sum() > CHAIN_BYTES_MAX) {
            throw new IllegalArgumentException("the certificates exceed " + CHAIN_BYTES_MAX + " bytes");
        }
        try {
            InetAddress client = InetAddress.getByAddress(address);
            InetAddress via = gateway.remoteAddress().getAddress();
            List<X509Certificate> chain = new ArrayList<>();
            for (byte[] der : certificates) {
                chain.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
            }
            return new PeerFacts(
                    new InetSocketAddress(client.isLoopbackAddress() && !via.isLoopbackAddress() ? via : client, port),
                    gateway.localAddress(),
                    List.copyOf(chain));
        } catch (UnknownHostException | CertificateException invalid) {
            throw new IllegalArgumentException("the address or a certificate is malformed", invalid);
        }
    }
}
