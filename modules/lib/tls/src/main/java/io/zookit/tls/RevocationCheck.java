package io.zookit.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Looks up a peer's certificates in a {@link RevocationFile}, including the CAs in the trust store that the peer depends on. Immutable. */
final class RevocationCheck implements PeerTrust.Check {
    private final RevocationFile file;
    private final List<X509Certificate> trusted;
    private final boolean trustsRevokedCa;

    RevocationCheck(RevocationFile file, List<X509Certificate> trusted) {
        this.file = file;
        this.trusted = trusted;
        this.trustsRevokedCa = trusted.stream().anyMatch(file::contains);
    }

    /** Describes the first revoked certificate on the path of a chain, which may be empty. */
    Optional<String> revoked(List<X509Certificate> chain) {
        return first(chain)
                .or(() -> trustsRevokedCa && !chain.isEmpty()
                        ? first(CertificatePath.of(chain, trusted).anchors())
                        : Optional.empty());
    }

    private Optional<String> first(List<X509Certificate> certificates) {
        return certificates.stream()
                .filter(file::contains)
                .findFirst()
                .map(each -> CertificatePath.name(each) + " was revoked");
    }

    @Override
    public void accept(X509Certificate[] chain) throws RejectedCertificateException {
        Optional<String> revoked = revoked(List.of(chain));
        if (revoked.isPresent()) {
            throw RejectedCertificateException.revoked(revoked.get());
        }
    }
}
