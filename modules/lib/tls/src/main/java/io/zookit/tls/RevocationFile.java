package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate revocation lists (CRLs) beside a trust store, such as {@code ca.crl} for {@code ca.crt}. The file is as trusted as the store, so
 * its entries apply whatever the age or signature of their list.
 *
 * @param rejectionOfAll why all certificates are rejected, if any of them may be revoked
 */
record RevocationFile(List<X509CRL> lists, Optional<String> rejectionOfAll) {
    static final RevocationFile NONE = new RevocationFile(List.of(), Optional.empty());

    private static final String DISTRIBUTION_POINTS = "2.5.29.31";

    static Path beside(StoreContent authorities) {
        return StoreContent.beside(authorities.file(), ".crl");
    }

    static RevocationFile unreadable(StoreContent authorities) {
        return new RevocationFile(
                List.of(),
                Optional.of("all certificates are rejected, because " + beside(authorities)
                        + " is unreadable. Copy it from the CA or another member, readable for the server's user."));
    }

    /** Reads PEM or DER. Returns {@link #NONE} if there is no file. */
    static RevocationFile read(Optional<StoreContent> authorities) throws StoreException {
        Path file = authorities.map(RevocationFile::beside).orElse(null);
        if (file == null || Files.notExists(file)) {
            return NONE;
        }
        StoreSettings settings = authorities.orElseThrow().settings();
        try {
            List<X509CRL> lists = CertificateFactory.getInstance("X.509")
                    .generateCRLs(new ByteArrayInputStream(StoreContent.bytesOf(file, settings)))
                    .stream()
                    .map(X509CRL.class::cast)
                    .toList();
            if (lists.isEmpty()) {
                throw new CRLException("it is empty");
            }
            return new RevocationFile(lists, Optional.empty());
        } catch (GeneralSecurityException | IllegalArgumentException corrupt) {
            throw settings.wrongLocation(
                    file + " is not a certificate revocation list (" + corrupt.getMessage() + "). Replace the file.",
                    corrupt);
        }
    }

    /** Describes the first revoked certificate of a chain. */
    Optional<String> revoked(List<X509Certificate> chain) {
        return chain.stream()
                .filter(each -> lists.stream().anyMatch(list -> list.isRevoked(each)))
                .findFirst()
                .map(each -> CertificatePath.name(each) + " was revoked");
    }

    void check(X509Certificate[] chain) throws RejectedCertificateException {
        Optional<String> revoked = rejectionOfAll().or(() -> revoked(List.of(chain)));
        if (revoked.isPresent()) {
            throw new RejectedCertificateException(revoked.get());
        }
    }

    /** Returns the validity of a CA's latest list. */
    Optional<Expiry> expiry(X500Principal issuer) {
        return lists.stream()
                .filter(list -> list.getIssuerX500Principal().equals(issuer))
                .map(Expiry::of)
                .max(Comparator.comparing(Expiry::end));
    }

    boolean hasCurrentList(X500Principal issuer, Instant now) {
        return expiry(issuer).filter(list -> now.isBefore(list.end())).isPresent();
    }

    /** Returns whether a certificate has no URL from which its list could be downloaded instead. */
    static boolean isOnlySourceFor(X509Certificate certificate) {
        return certificate.getExtensionValue(DISTRIBUTION_POINTS) == null;
    }
}
