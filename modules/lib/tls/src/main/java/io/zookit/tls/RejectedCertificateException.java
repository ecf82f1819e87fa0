package io.zookit.tls;

import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;

/** Signals a certificate that is revoked or out of date. The message is a clause that names it. */
final class RejectedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1L;

    RejectedCertificateException(String message) {
        super(message);
    }

    /** Returns the rejection of a revoked certificate. Its cause selects the TLS alert, and lets other modules recognize a revocation. */
    static RejectedCertificateException revoked(String message) {
        RejectedCertificateException rejection = new RejectedCertificateException(message);
        rejection.initCause(new CertPathValidatorException(
                message, null, null, -1, CertPathValidatorException.BasicReason.REVOKED));
        return rejection;
    }
}
