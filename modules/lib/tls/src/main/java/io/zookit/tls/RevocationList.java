package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import javax.security.auth.x500.X500Principal;

/**
 * One certificate revocation list (CRL), as RFC 5280 defines it. The JDK parses only the header, because it would need several objects for each entry.
 * Here an entry becomes a {@linkplain #key key} of eight bytes.
 */
final class RevocationList {
    private static final String REASON_CODE = "2.5.29.21";
    private static final String CERTIFICATE_ISSUER = "2.5.29.29";
    private static final int CERTIFICATE_HOLD = 6;
    private static final int REMOVE_FROM_CRL = 8;
    private static final int DIRECTORY_NAME = 0xa4;

    private final RevocationListHeader header;
    private final LongStream.Builder revoked = LongStream.builder();
    private final LongStream.Builder held = LongStream.builder();
    private final LongStream.Builder released = LongStream.builder();
    private final MessageDigest digest = StoreContent.newDigest();

    /** The issuer of the next entry. An indirect list has entries of other CAs. */
    private byte[] issuer;

    /** @param keepsSignedPart whether to retain the bytes that are needed to verify the signature */
    RevocationList(Der list, boolean keepsSignedPart) throws IOException, GeneralSecurityException {
        Der signed = list.child(0);
        List<byte[]> fields = new ArrayList<>();
        Der entries = null;
        int sequences = 0;
        for (Der field : signed.children()) {
            // The algorithm and the issuer precede the entries.
            if (field.tag() == Der.SEQUENCE && ++sequences == 3) {
                entries = field;
            } else {
                fields.add(field.encoded());
            }
        }
        byte[] withoutEntries = Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.SEQUENCE, fields.toArray(new byte[0][])),
                list.child(1).encoded(),
                list.child(2).encoded());
        X509CRL parsed =
                (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(withoutEntries));
        this.header = new RevocationListHeader(parsed, keepsSignedPart ? signed.encoded() : new byte[0]);
        this.issuer = canonical(parsed.getIssuerX500Principal());
        if (entries != null) {
            entries.forEachChild(this::add);
        }
    }

    private void add(Der entry) throws IOException {
        List<Der> fields = entry.children();
        int reason = 0;
        for (Der extension : fields.size() > 2 ? fields.get(2).children() : List.<Der>of()) {
            String id = extension.child(0).objectIdentifier();
            if (id.equals(REASON_CODE)) {
                reason = value(extension).integer(Der.ENUMERATED).intValue();
            } else if (id.equals(CERTIFICATE_ISSUER)) {
                issuer = canonical(directoryName(value(extension)));
            }
        }
        LongStream.Builder kind = reason == REMOVE_FROM_CRL ? released : reason == CERTIFICATE_HOLD ? held : revoked;
        kind.add(key(digest, issuer, entry.child(0).integer(Der.INTEGER)));
    }

    private static Der value(Der extension) throws IOException {
        return Der.at(extension.child(extension.children().size() - 1).octets(), 0);
    }

    private static X500Principal directoryName(Der names) throws IOException {
        Der found = names.find(DIRECTORY_NAME);
        if (found == null) {
            throw new IOException("the issuer of an entry has no distinguished name");
        }
        return new X500Principal(found.child(0).encoded());
    }

    RevocationListHeader header() {
        return header;
    }

    /** Returns the keys of the certificates that are revoked for good. Call it once. */
    LongStream revoked() {
        return revoked.build();
    }

    /**
     * Returns the keys of the certificates that are on hold after this list. Call it once.
     *
     * @param earlier those of the earlier lists, which a delta list can release with {@code removeFromCRL}
     */
    long[] held(long[] earlier) {
        long[] ended = released.build().sorted().toArray();
        return LongStream.concat(
                        LongStream.of(earlier).filter(key -> Arrays.binarySearch(ended, key) < 0), held.build())
                .toArray();
    }

    /** Returns a hash of the issuer and the serial number. With a million entries, the chance of a false match is below 10^-13. */
    static long key(X509Certificate certificate) {
        return key(
                StoreContent.newDigest(),
                canonical(certificate.getIssuerX500Principal()),
                certificate.getSerialNumber());
    }

    private static long key(MessageDigest digest, byte[] issuer, BigInteger serialNumber) {
        digest.update(issuer);
        return ByteBuffer.wrap(digest.digest(serialNumber.toByteArray())).getLong();
    }

    /** Encodes the name of an issuer. The final zero separates the name from the serial number. */
    private static byte[] canonical(X500Principal name) {
        return (name.getName(X500Principal.CANONICAL) + '\0').getBytes(StandardCharsets.UTF_8);
    }
}
