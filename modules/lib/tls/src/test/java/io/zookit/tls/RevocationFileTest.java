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
    private static final Instant NEXT_UPDATE = Instant.now().plus(Duration.ofDays(9));
    private static final Time PAST = new Time(Date.from(Instant.EPOCH));

    private final X509Bundle rootCa = newCa("root");
    private final X509Bundle otherCa = newCa("other");
    private final X509Bundle app = KeyFiles.issued("app", rootCa);
    private final X509Bundle foreign = KeyFiles.issued("foreign", otherCa);
    private final String rootCrl = KeyFiles.revocationList(rootCa, NEXT_UPDATE, app);
    private final String otherCrl = KeyFiles.revocationList(otherCa, NEXT_UPDATE, foreign);
    private final RevocationFileReader reader = new RevocationFileReader(Revocation.NONE, false);
    private final Path directory;

    RevocationFileTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        KeyFiles.secret(directory, app, rootCa);
    }

    private static X509Bundle newCa(String name) throws Exception {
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

    private static byte[] toDer(String pem) throws Exception {
        return PemText.of(pem.getBytes(StandardCharsets.ISO_8859_1))
                .revocationLists()
                .get(0)
                .content();
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static ASN1Integer serial(X509Bundle bundle) {
        return new ASN1Integer(bundle.getCertificate().getSerialNumber());
    }

    private String rootCrlWith(Consumer<V2TBSCertListGenerator> entries) throws Exception {
        return KeyFiles.revocationList(rootCa, NEXT_UPDATE, entries);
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
            String certificates = form.apply(rootCa.getCertificatePEM()) + form.apply(otherCa.getCertificatePEM());
            assertEquals(
                    2,
                    PemText.of(certificates.getBytes(StandardCharsets.ISO_8859_1))
                            .certificates()
                            .size());
            assertRevokesBothCertificates(form.apply(rootCrl) + form.apply(otherCrl));
        }
        assertRevokesBothCertificates(rootCrl + rootCa.getCertificatePEM() + otherCrl);
    }

    @Test
    void aListIsReadWhateverItsLabel() throws Exception {
        assertRevokesBothCertificates(rootCrl + KeyFiles.pem("CERTIFICATE REVOCATION LIST", toDer(otherCrl)));
    }

    @Test
    void derAndPkcs7AreRead() throws Exception {
        assertRevokesBothCertificates(latin1(toDer(rootCrl)) + latin1(toDer(otherCrl)) + "\n");
        assertRevokesBothCertificates(latin1(toDer(rootCrl)) + otherCrl);
        SignedData bundle = new SignedData(
                new ASN1Integer(1),
                new DERSet(),
                new ContentInfo(PKCSObjectIdentifiers.data, null),
                null,
                new DERSet(CertificateList.getInstance(toDer(otherCrl))),
                new DERSet());
        for (String encoding : List.of("DER", "BER")) {
            byte[] pkcs7 = new ContentInfo(PKCSObjectIdentifiers.signedData, bundle).getEncoded(encoding);
            assertEquals(
                    encoding.equals("BER"), pkcs7[1] == (byte) 0x80, "only a streamed file has an indefinite length");
            assertRevokesBothCertificates(latin1(pkcs7) + rootCrl);
            assertRevokesBothCertificates(rootCrl + KeyFiles.pem("PKCS7", pkcs7));
            for (int length = 1; length < pkcs7.length; length++) {
                String truncated = latin1(pkcs7).substring(0, length);
                assertThrows(StoreException.class, () -> read(truncated));
            }
        }
        assertThrows(StoreException.class, () -> read("0\u0080".repeat(100_000)));
    }

    private void assertRevokesBothCertificates(String content) throws Exception {
        RevocationFile file = read(content);
        assertEquals(2, file.size(), content);
        assertTrue(file.contains(app.getCertificate()) && file.contains(foreign.getCertificate()), content);
    }

    @Test
    void noListIsSkipped() throws Exception {
        for (String damaged : List.of(
                otherCrl.substring(otherCrl.indexOf('\n')),
                otherCrl.substring(0, otherCrl.indexOf("-----END")),
                otherCrl.replaceFirst("\n....", "\n"),
                latin1(toDer(otherCrl)),
                otherCa.getPrivateKeyPEM(),
                latin1(otherCrl.getBytes(StandardCharsets.UTF_16LE)))) {
            StoreException refusal = assertThrows(StoreException.class, () -> read(rootCrl + damaged), damaged);
            assertTrue(refusal.text().contains("ca.crl is not a certificate revocation list"), refusal.text());
        }
        assertThrows(StoreException.class, () -> read(rootCa.getCertificatePEM()));
        String der = latin1(toDer(rootCrl));
        for (int length = 1; length < der.length(); length++) {
            String truncated = der.substring(0, length);
            assertThrows(StoreException.class, () -> read(truncated));
        }
    }

    @Test
    void anUnchangedFileIsNotParsedAgain() throws Exception {
        assertSame(read(rootCrl), read(rootCrl));
        assertSame(
                assertThrows(StoreException.class, () -> read("text")),
                assertThrows(StoreException.class, () -> read("text")));
    }

    @Test
    void aListIsNotRetainedOnceItsSignerIsKnown() throws Exception {
        X509CRL list =
                (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(toDer(rootCrl)));
        byte[] signedPart = list.getTBSCertList();
        WeakReference<byte[]> retained = new WeakReference<>(signedPart);
        RevocationListHeader header = new RevocationListHeader(list, signedPart);
        signedPart = null;
        assertFalse(header.isSignedBy(otherCa.getKeyPair().getPublic()));
        assertTrue(header.isSignedBy(rootCa.getKeyPair().getPublic()));
        System.gc();
        assertTrue(retained.refersTo(null));
        assertTrue(header.isSignedBy(rootCa.getKeyPair().getPublic()));
        assertFalse(header.isSignedBy(app.getKeyPair().getPublic()));
    }

    @Test
    void theSizeIsLimited() throws Exception {
        assertEquals(
                1,
                read(rootCrl + "\n".repeat(RevocationFileReader.BYTES_MAX - rootCrl.length()))
                        .size());
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("ca.crl").toFile(), "rw")) {
            file.setLength(RevocationFileReader.BYTES_MAX + 1);
        }
        assertTrue(assertThrows(StoreException.class, this::read).text().contains("larger than 32 MB"));
    }

    @Test
    void theFingerprintDependsOnlyOnTheRevokedCertificates() throws Exception {
        long fingerprint = read(rootCrl + otherCrl).fingerprint();
        assertEquals(
                fingerprint,
                read(otherCrl + rootCrl + KeyFiles.revocationList(rootCa, NEXT_UPDATE.plusSeconds(60), app))
                        .fingerprint());
        assertNotEquals(fingerprint, read(rootCrl).fingerprint());
    }

    @Test
    void removeFromCrlEndsOnlyAHold() throws Exception {
        String hold = rootCrlWith(entries -> entries.addCRLEntry(serial(app), PAST, CRLReason.certificateHold));
        String removal = rootCrlWith(entries -> entries.addCRLEntry(serial(app), PAST, CRLReason.removeFromCRL));
        assertEquals(0, read(removal).size());
        assertEquals(1, read(hold).size());
        assertEquals(0, read(hold + removal).size());
        assertEquals(1, read(rootCrl + removal).size());
    }

    @Test
    void anEntryAppliesOnlyToItsIssuer() throws Exception {
        assertFalse(read(KeyFiles.revocationList(rootCa, NEXT_UPDATE, foreign)).contains(foreign.getCertificate()));
        Extensions issuer = new Extensions(new Extension(
                Extension.certificateIssuer,
                true,
                new GeneralNames(new GeneralName(new X500Name("CN=other"))).getEncoded()));
        assertRevokesBothCertificates(rootCrlWith(entries -> {
            entries.addCRLEntry(serial(app), PAST, 0);
            entries.addCRLEntry(serial(foreign), PAST, issuer);
        }));
    }
}
