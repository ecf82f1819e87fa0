package io.zookit.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trust manager for one connection. Validates the peer's certificate chain, then its host name. */
final class PeerTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authorities;
    private final Collection<String> names;
    private final Supplier<List<String>> further;
    private final boolean checksNames;

    /**
     * Creates a trust manager.
     *
     * @param names the accepted hosts; the certificate must match one of them
     * @param further supplies additional accepted hosts; called only if none of the others matches
     * @param checksNames false to accept any certificate from a trusted CA
     */
    PeerTrust(
            X509ExtendedTrustManager authorities,
            Collection<String> names,
            Supplier<List<String>> further,
            boolean checksNames) {
        this.authorities = authorities;
        this.names = names;
        this.further = further;
        this.checksNames = checksNames;
    }

    private void checkNames(X509Certificate[] chain) throws CertificateException {
        check(chain[0], names, further, checksNames);
    }

    /**
     * Verifies the host name of a certificate whose chain is already validated. See the constructor for the parameters.
     */
    static void check(
            X509Certificate certificate, Collection<String> names, Supplier<List<String>> further, boolean checksNames)
            throws CertificateException {
        if (checksNames) {
            CertificateNames found = CertificateNames.of(certificate);
            if (!found.isForAny(names) && !found.isForAny(further.get())) {
                throw new OtherNameException(found.toString(), String.join(", ", names));
            }
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authorities.checkClientTrusted(chain, authType, socket);
        checkNames(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType, socket);
        checkNames(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authorities.checkClientTrusted(chain, authType, engine);
        checkNames(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType, engine);
        checkNames(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkClientTrusted(chain, authType);
        checkNames(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkServerTrusted(chain, authType);
        checkNames(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
