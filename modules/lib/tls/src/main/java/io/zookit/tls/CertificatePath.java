package io.zookit.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The certificates through which a verifier gets from a leaf to its root CA. Unused certificates of the chain and of the trust store are omitted.
 *
 * @param presented the part that is not in the trust store, starting with the leaf
 * @param anchors the rest; empty if the leaf is not trusted. OpenSSL checks their dates, and Java does not
 */
record CertificatePath(List<X509Certificate> presented, List<X509Certificate> anchors) {
    static CertificatePath of(List<X509Certificate> chain, List<X509Certificate> trusted) {
        List<X509Certificate> presented = new ArrayList<>();
        List<X509Certificate> anchors = new ArrayList<>();
        X509Certificate next = chain.get(0);
        while (next != null && !presented.contains(next) && !anchors.contains(next)) {
            X509Certificate last = next;
            (trusted.contains(last) ? anchors : presented).add(last);
            next = issuer(last, trusted)
                    .or(() -> issuer(last, anchors.isEmpty() ? chain : List.of()))
                    .orElse(null);
        }
        return new CertificatePath(presented, anchors);
    }

    /**
     * Returns the candidate that has signed a certificate. A CA that was renewed with the same key has several certificates, of which the one that
     * expires last applies.
     */
    static Optional<X509Certificate> issuer(X509Certificate certificate, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(each -> each.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
                .filter(each -> hasSigned(each, certificate))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** Returns the leaf, even if it is itself in the trust store, and the intermediate CAs that are not. */
    List<X509Certificate> leafAndIntermediates() {
        return presented.isEmpty() ? anchors.subList(0, 1) : presented;
    }

    /** Describes the first certificate that is expired or not yet valid. */
    static Optional<String> outOfDate(List<X509Certificate> certificates, Instant now) {
        for (X509Certificate each : certificates) {
            if (now.isAfter(each.getNotAfter().toInstant())) {
                return Optional.of(Expiry.of(each).text(now));
            }
            if (now.isBefore(each.getNotBefore().toInstant())) {
                return Optional.of(name(each) + " is not valid before "
                        + each.getNotBefore().toInstant());
            }
        }
        return Optional.empty();
    }

    /** Names a certificate in a message. */
    static String name(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        return subject.isEmpty()
                ? "the certificate with the serial number "
                        + certificate.getSerialNumber().toString(16)
                : "the certificate of " + ConnectionFailures.oneLine(subject);
    }
}
