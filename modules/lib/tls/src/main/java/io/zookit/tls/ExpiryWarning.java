package io.zookit.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Produces warnings that a certificate is about to expire, at most one a day. The warnings start when a tenth of the
 * validity period remains, but no earlier than 30 days before expiry. By that time, automatic renewal should have
 * replaced both short-lived and long-lived certificates.
 */
final class ExpiryWarning {
    private static final Duration EARLIEST = Duration.ofDays(30);
    private static final int SHARE_OF_LIFE = 10;
    private static final Duration PAUSE = Duration.ofDays(1);

    private Instant next = Instant.MIN;

    /** Returns the warning to log, or empty if none is due. */
    Optional<String> at(long wallMillis, X509Certificate certificate) {
        Instant now = Instant.ofEpochMilli(wallMillis);
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(renewalDue(certificate)) || now.isBefore(next)) {
            return Optional.empty();
        }
        next = now.plus(PAUSE);
        String whose =
                "the certificate of " + certificate.getSubjectX500Principal().getName();
        return Optional.of(
                now.isAfter(end)
                        ? whose + " has expired, " + end
                                + ": clients reject this server. Replace the certificate; no restart is needed."
                        : whose + " expires in " + left(Duration.between(now, end)) + ", " + end
                                + ". Replace the certificate; no restart is needed.");
    }

    /** Returns when the warnings for a certificate start. */
    static Instant renewalDue(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration share =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(SHARE_OF_LIFE);
        return end.minus(share.compareTo(EARLIEST) < 0 ? share : EARLIEST);
    }

    private static String left(Duration time) {
        return time.toDays() > 1 ? time.toDays() + " days" : time.toHours() + " hours";
    }

    /** Resets the warning interval after the certificate has been replaced. */
    void begin() {
        next = Instant.MIN;
    }
}
