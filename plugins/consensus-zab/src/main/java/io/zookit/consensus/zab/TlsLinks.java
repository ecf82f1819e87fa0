package io.zookit.consensus.zab;

import io.zookit.tls.PeerTls;
import io.zookit.tls.ServerTls;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open TLS connections to other servers. A handshake checks a certificate only once, so a later revocation must close them. Thread-safe. */
final class TlsLinks {
    private static final Logger LOG = LoggerFactory.getLogger(TlsLinks.class);

    private record Link(PeerStream stream, List<X509Certificate> chain, boolean dialed) {}

    private final Set<Link> links = ConcurrentHashMap.newKeySet();

    /** Adds a connection whose handshake is complete, and returns its stream. */
    PeerStream add(PeerStream stream, SSLSocket secure) {
        links.removeIf(link -> link.stream().socket().isClosed());
        links.add(new Link(stream, ServerTls.peerCertificates(secure.getSession()), secure.getUseClientMode()));
        return stream;
    }

    /** Closes the connections of revoked peers. Call it even if no file has changed, because a handshake may have overlapped the last reload. */
    void closeRevoked(PeerTls tls) {
        links.removeIf(link -> link.stream().socket().isClosed());
        for (Link link : links) {
            tls.revoked(link.chain(), link.dialed()).ifPresent(cause -> {
                LOG.warn(
                        "Closing the connection to the server at {}: {}",
                        link.stream().peer(),
                        cause);
                link.stream().close();
            });
        }
    }
}
