package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.tck.PluginUnderTest;
import java.io.ByteArrayInputStream;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.SignedData;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The formats and entries of the revocation file. Texts hold bytes as ISO 8859-1. */
class RevocationFileTest {
    private static final Instant NEXT = Instant.now().plus(Duration.ofDays(9));
    private static final Time PAST = new Time(Date.from(Instant.EPOCH));

    private final X509Bundle root = authority("root");
    private final X509Bundle other = authority("other");
    private final X509Bundle app = KeyFiles.issued("app", root);
    private final X509Bundle foreign = KeyFiles.issued("foreign", other);
    private final String first = KeyFiles.revocationList(root, NEXT, app);
    private final String second = KeyFiles.revocationList(other, NEXT, foreign);
    private final RevocationFileReader reader = new RevocationFileReader(Revocation.NONE, false);
    private final Path directory;

    RevocationFileTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        KeyFiles.secret(directory, app, root);
    }

    private static X509Bundle authority(String name) throws Exception {
        return KeyFiles.builder()
                .subject("CN=" + name)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private RevocationFile read(String content) throws Exception {
        Files.writeString(directory.resolve("ca.crl"), content, StandardCharsets.ISO_8859_1);
        return read();
    }

    private RevocationFile read() throws Exception {
        StoreSettings store = Direction.OUTGOING
                .authorities(
                        PluginUnderTest.settings(
                                ClientTls.settings("ssl."), Map.of("ssl.trustStore.location", directory.toString())),
                        "ssl.")
                .orElseThrow();
        return reader.read(Optional.of(StoreContent.ofAuthorities(store)));
    }

    private static byte[] decoded(String pem) throws Exception {
        return PemText.of(pem.getBytes(StandardCharsets.ISO_8859_1))
                .revocationLists()
                .get(0)
                .content();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static ASN1Integer serial(X509Bundle bundle) {
        return new ASN1Integer(bundle.getCertificate().getSerialNumber());
    }

    private String list(Consumer<V2TBSCertListGenerator> entries) throws Exception {
        return KeyFiles.revocationList(root, NEXT, entries);
    }

    @Test
    void whatIsToleratedInCertificatesIsToleratedInLists() throws Exception {
        List<UnaryOperator<String>> forms = List.of(
                pem -> pem,
                pem -> "\u00ef\u00bb\u00bf" + pem,
                pem -> pem.replace("\r", "").replace("\n", "\r"),
                pem -> pem.replace("\n", " \n\n"),
                pem -> pem.indent(4),
                pem -> pem.replaceAll("\\R", " "),
                pem -> pem.replace("-----", "----"),
                pem -> "0 is the first line of a comment\n" + pem,
                String::strip);
        for (UnaryOperator<String> form : forms) {
            String certificates = form.apply(root.getCertificatePEM()) + form.apply(other.getCertificatePEM());
            assertEquals(
                    2,
                    PemText.of(certificates.getBytes(StandardCharsets.ISO_8859_1))
                            .certificates()
                            .size());
            assertBoth(form.apply(first) + form.apply(second));
        }
        assertBoth(first + root.getCertificatePEM() + second);
    }

    @Test
    void aListIsReadWhateverItsLabel() throws Exception {
        assertBoth(first + KeyFiles.pem("CERTIFICATE REVOCATION LIST", decoded(second)));
    }

    @Test
    void derAndPkcs7AreRead() throws Exception {
        assertBoth(text(decoded(first)) + text(decoded(second)) + "\n");
        assertBoth(text(decoded(first)) + second);
        SignedData bundle = new SignedData(
                new ASN1Integer(1),
                new DERSet(),
                new ContentInfo(PKCSObjectIdentifiers.data, null),
                null,
                new DERSet(CertificateList.getInstance(decoded(second))),
                new DERSet());
        byte[] pkcs7 = new ContentInfo(PKCSObjectIdentifiers.signedData, bundle).getEncoded("DER");
        assertBoth(text(pkcs7) + first);
        assertBoth(first + KeyFiles.pem("PKCS7", pkcs7));
    }

    private void assertBoth(String content) throws Exception {
        RevocationFile file = read(content);
        assertEquals(2, file.size(), content);
        assertTrue(file.contains(app.getCertificate()) && file.contains(foreign.getCertificate()), content);
    }

    @Test
    void noListIsSkipped() throws Exception {
        for (String damaged : List.of(
                second.substring(second.indexOf('\n')),
                second.substring(0, second.indexOf("-----END")),
                second.replaceFirst("\n....", "\n"),
                text(decoded(second)),
                other.getPrivateKeyPEM(),
                text(second.getBytes(StandardCharsets.UTF_16LE)))) {
            StoreException refusal = assertThrows(StoreException.class, () -> read(first + damaged), damaged);
            assertTrue(refusal.text().contains("ca.crl is not a certificate revocation list"), refusal.text());
        }
        assertThrows(StoreException.class, () -> read(root.getCertificatePEM()));
        String der = text(decoded(first));
        for (int length = 1; length < der.length(); length++) {
            String truncated = der.substring(0, length);
            assertThrows(StoreException.class, () -> read(truncated));
        }
    }

    @Test
    void anUnchangedFileIsNotParsedAgain() throws Exception {
        assertSame(read(first), read(first));
        assertSame(
                assertThrows(StoreException.class, () -> read("text")),
                assertThrows(StoreException.class, () -> read("text")));
    }

    @Test
    void aListIsNotRetainedOnceItsSignerIsKnown() throws Exception {
        X509CRL list =
                (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(decoded(first)));
        byte[] signedPart = list.getTBSCertList();
        WeakReference<byte[]> retained = new WeakReference<>(signedPart);
        RevocationListHeader header = new RevocationListHeader(list, signedPart);
        signedPart = null;
        assertFalse(header.isSignedBy(other.getKeyPair().getPublic()));
        assertTrue(header.isSignedBy(root.getKeyPair().getPublic()));
        System.gc();
        assertTrue(retained.refersTo(null));
        assertTrue(header.isSignedBy(root.getKeyPair().getPublic()));
        assertFalse(header.isSignedBy(app.getKeyPair().getPublic()));
    }

    @Test
    void theSizeIsLimited() throws Exception {
        assertEquals(
                1,
                read(first + "\n".repeat(RevocationFileReader.BYTES_MAX - first.length()))
                        .size());
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("ca.crl").toFile(), "rw")) {
            file.setLength(RevocationFileReader.BYTES_MAX + 1);
        }
        assertTrue(assertThrows(StoreException.class, this::read).text().contains("larger than 32 MB"));
    }

    @Test
    void theFingerprintDependsOnlyOnTheRevokedCertificates() throws Exception {
        long fingerprint = read(first + second).fingerprint();
        assertEquals(
                fingerprint,
                read(second + first + KeyFiles.revocationList(root, NEXT.plusSeconds(60), app))
                        .fingerprint());
        assertNotEquals(fingerprint, read(first).fingerprint());
    }

    @Test
    void removeFromCrlEndsOnlyAHold() throws Exception {
        String hold = list(entries -> entries.addCRLEntry(serial(app), PAST, CRLReason.certificateHold));
        String removal = list(entries -> entries.addCRLEntry(serial(app), PAST, CRLReason.removeFromCRL));
        assertEquals(0, read(removal).size());
        assertEquals(1, read(hold).size());
        assertEquals(0, read(hold + removal).size());
        assertEquals(1, read(first + removal).size());
    }

    @Test
    void anEntryAppliesOnlyToItsIssuer() throws Exception {
        assertFalse(read(KeyFiles.revocationList(root, NEXT, foreign)).contains(foreign.getCertificate()));
        Extensions issuer = new Extensions(new Extension(
                Extension.certificateIssuer,
                true,
                new GeneralNames(new GeneralName(new X500Name("CN=other"))).getEncoded()));
        assertBoth(list(entries -> {
            entries.addCRLEntry(serial(app), PAST, 0);
            entries.addCRLEntry(serial(foreign), PAST, issuer);
        }));
    }
}
