package io.zookit.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * What another TLS implementation needs to serve a port, from one version of the stores.
 *
 * @param key an RSA or EC key
 * @param chain its certificate, followed by the issuers
 * @param trust validates the certificates of clients
 * @param parameters the protocols, the cipher suites and the client certificate policy; must not be modified
 */
public record ServerMaterial(
        PrivateKey key, List<X509Certificate> chain, X509ExtendedTrustManager trust, SSLParameters parameters) {
    /** The lifetime of a session ticket. A resumed session can get a new one; see {@link ServerTls#verify}. */
    public static final int SESSION_SECONDS = 3600;

    /** Omits the key. */
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().getName();
    }
}
