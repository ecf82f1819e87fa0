package io.zookit.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate revocation lists (CRLs) beside a trust store, such as {@code ca.crl} for {@code ca.crt}. The file is as trusted as the store, so
 * its entries apply whatever the age or signature of their list. Immutable.
 */
final class RevocationFile {
    static final RevocationFile NONE = new RevocationFile(List.of());

    private static final String DISTRIBUTION_POINTS = "2.5.29.31";

    private final List<RevocationListHeader> lists;

    /** The distinct {@linkplain RevocationList#key keys} of the revoked certificates, in ascending order. */
    private final long[] keys;

    private final long fingerprint;

    RevocationFile(List<RevocationList> parsed) {
        this(parsed.stream().map(RevocationList::header).toList(), revoked(parsed));
    }

    private RevocationFile(List<RevocationListHeader> lists, LongStream revoked) {
        this.lists = lists;
        long[] all = revoked.sorted().toArray();
        // LongStream.distinct would box each key.
        this.keys = IntStream.range(0, all.length)
                .filter(i -> i == 0 || all[i] != all[i - 1])
                .mapToLong(i -> all[i])
                .toArray();
        this.fingerprint = LongStream.of(keys).sum();
    }

    private static LongStream revoked(List<RevocationList> parsed) {
        long[] held = {};
        for (RevocationList list : parsed.stream()
                .sorted(Comparator.comparing(each -> each.header().getThisUpdate()))
                .toList()) {
            held = list.held(held);
        }
        return LongStream.concat(parsed.stream().flatMapToLong(RevocationList::revoked), LongStream.of(held));
    }

    /** Returns a copy that also has the lists of some CAs from another file, and all revocations of that file. */
    RevocationFile withListsOf(List<X500Principal> issuers, RevocationFile other) {
        List<RevocationListHeader> both = Stream.concat(issuers.stream().flatMap(other::of), lists.stream())
                .distinct()
                .toList();
        // Repeating the call with its own result as the other file costs nothing, and does not look like a change.
        return Set.copyOf(both).equals(Set.copyOf(other.lists))
                ? other
                : new RevocationFile(both, LongStream.concat(LongStream.of(keys), LongStream.of(other.keys)));
    }

    static Path beside(StoreContent authorities) {
        return StoreContent.beside(authorities.file(), ".crl");
    }

    List<RevocationListHeader> lists() {
        return lists;
    }

    List<X500Principal> issuers() {
        return lists.stream()
                .map(RevocationListHeader::getIssuerX500Principal)
                .distinct()
                .toList();
    }

    /** Returns the number of revoked certificates. */
    int size() {
        return keys.length;
    }

    /** Returns a hash that depends only on which certificates are revoked. */
    long fingerprint() {
        return fingerprint;
    }

    boolean contains(X509Certificate certificate) {
        return keys.length > 0 && Arrays.binarySearch(keys, RevocationList.key(certificate)) >= 0;
    }

    /** Returns the validity of a CA's latest list. */
    Optional<Expiry> expiry(X500Principal issuer) {
        return of(issuer).map(Expiry::of).max(Comparator.comparing(Expiry::end));
    }

    /** Returns a CA's lists that have not expired. */
    List<RevocationListHeader> current(X500Principal issuer, Instant now) {
        return of(issuer).filter(list -> now.isBefore(Expiry.of(list).end())).toList();
    }

    private Stream<RevocationListHeader> of(X500Principal issuer) {
        return lists.stream().filter(list -> list.getIssuerX500Principal().equals(issuer));
    }

    /** Returns whether a certificate has no URL from which its list could be downloaded instead. */
    static boolean isOnlySourceFor(X509Certificate certificate) {
        return certificate.getExtensionValue(DISTRIBUTION_POINTS) == null;
    }
}
