package io.zookit.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** A trust manager that validates the peer's certificate chain, and then applies a further check. */
final class PeerTrust extends X509ExtendedTrustManager {
    /** A check of a chain that is already validated. */
    interface Check {
        void accept(X509Certificate[] chain) throws CertificateException;
    }

    private final X509ExtendedTrustManager authorities;
    private final Check check;

    PeerTrust(X509ExtendedTrustManager authorities, Check check) {
        this.authorities = authorities;
        this.check = check;
    }

    /** Creates a trust manager that verifies the host name; see {@link #check}. */
    PeerTrust(
            X509ExtendedTrustManager authorities,
            Collection<String> names,
            Supplier<List<String>> further,
            boolean checksNames) {
        this(authorities, chain -> check(chain[0], names, further, checksNames));
    }

    /**
     * Verifies the host name of a certificate whose chain is already validated.
     *
     * @param names the accepted hosts; the certificate must match one of them
     * @param further supplies additional accepted hosts; called only if none of the others matches
     * @param checksNames false to accept any certificate from a trusted CA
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
        check.accept(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType, socket);
        check.accept(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authorities.checkClientTrusted(chain, authType, engine);
        check.accept(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType, engine);
        check.accept(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkClientTrusted(chain, authType);
        check.accept(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkServerTrusted(chain, authType);
        check.accept(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
