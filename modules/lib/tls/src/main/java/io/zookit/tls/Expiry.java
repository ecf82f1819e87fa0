package io.zookit.tls;

import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The validity period of a certificate or a revocation list.
 *
 * @param name names it in a message
 */
record Expiry(String name, Instant start, Instant end) {
    private static final Duration NOTICE_MAX = Duration.ofDays(30);
    private static final int NOTICE_DIVISOR = 10;

    static Expiry of(X509Certificate certificate) {
        return new Expiry(
                CertificatePath.name(certificate),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** Returns the validity period of a revocation list. Java never considers a list without {@code nextUpdate} current. */
    static Expiry of(X509CRL list) {
        Instant start = list.getThisUpdate().toInstant();
        return new Expiry(
                "the certificate revocation list of "
                        + ConnectionFailures.oneLine(
                                list.getIssuerX500Principal().getName()),
                start,
                list.getNextUpdate() == null ? start : list.getNextUpdate().toInstant());
    }

    /**
     * Returns when warnings start: with a tenth of the period left, but at most 30 days. By then, automatic renewal should have replaced both
     * short-lived and long-lived certificates.
     */
    Instant renewalDue() {
        Duration share = Duration.between(start, end).dividedBy(NOTICE_DIVISOR);
        return end.minus(share.compareTo(NOTICE_MAX) < 0 ? share : NOTICE_MAX);
    }

    String text(Instant now) {
        return name + (now.isAfter(end) ? " expired at " : " expires at ") + end;
    }
}
