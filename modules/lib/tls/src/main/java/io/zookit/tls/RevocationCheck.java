package io.zookit.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /**
     * Describes the first revoked certificate of a chain, or of the trusted CAs above it. Each certificate is traced separately, because a chain can
     * have several paths, and the JDK does not tell which one it has validated.
     */
    Optional<String> revoked(List<X509Certificate> chain) {
        Stream<X509Certificate> anchors = trustsRevokedCa
                ? chain.stream().flatMap(each -> CertificatePath.of(List.of(each), trusted).anchors().stream())
                : Stream.empty();
        return Stream.concat(chain.stream(), anchors)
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
