package io.zookit.tls;

import java.security.cert.CertificateException;

/** Signals a certificate that is revoked or out of date. The message is a clause that names it. */
final class RejectedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1L;

    RejectedCertificateException(String message) {
        super(message);
    }
}
