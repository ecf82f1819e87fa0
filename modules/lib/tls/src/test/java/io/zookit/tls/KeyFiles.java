package io.zookit.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.function.Consumer;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Test certificates in the common file formats. */
final class KeyFiles {
    /** A client's address. */
    static final InetSocketAddress ANYWHERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    static final char[] PASSWORD = "changeit".toCharArray();

    private KeyFiles() {}

    static X509Bundle authority(String name) throws Exception {
        return builder().subject("CN=" + name).setIsCertificateAuthority(true).buildSelfSigned();
    }

    static X509Bundle issued(String name, X509Bundle authority) throws Exception {
        return builder().subject("CN=" + name).buildIssuedBy(authority);
    }

    static X509Bundle expired(String name, X509Bundle authority) throws Exception {
        return builder()
                .subject("CN=" + name)
                .notBefore(Instant.now().minus(Duration.ofDays(20)))
                .notAfter(Instant.now().minus(Duration.ofDays(10)))
                .buildIssuedBy(authority);
    }

    static CertificateBuilder builder() {
        return new CertificateBuilder().ecp256();
    }

    /** Returns a key in the traditional format that preceded PKCS#8, which certificate issuers still write. */
    static String oldKey(X509Bundle bundle, String label) throws IOException {
        byte[] key = PrivateKeyInfo.getInstance(bundle.getKeyPair().getPrivate().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
        return pem(label, key);
    }

    static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                + label + "-----\n";
    }

    /** Returns a CRL in PEM format. */
    static String revocationList(X509Bundle authority, Instant nextUpdate, X509Bundle... revoked) throws Exception {
        return revocationList(authority, nextUpdate, list -> {
            for (X509Bundle each : revoked) {
                list.addCRLEntry(
                        new ASN1Integer(each.getCertificate().getSerialNumber()),
                        new Time(Date.from(Instant.EPOCH)),
                        0);
            }
        });
    }

    static String revocationList(X509Bundle authority, Instant nextUpdate, Consumer<V2TBSCertListGenerator> entries)
            throws Exception {
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        Time issued = new Time(Date.from(Instant.now().minus(Duration.ofDays(2))));
        V2TBSCertListGenerator list = new V2TBSCertListGenerator();
        list.setSignature(algorithm);
        list.setIssuer(X500Name.getInstance(
                authority.getCertificate().getSubjectX500Principal().getEncoded()));
        list.setThisUpdate(issued);
        list.setNextUpdate(new Time(Date.from(nextUpdate)));
        entries.accept(list);
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(authority.getKeyPair().getPrivate());
        signer.update(list.generateTBSCertList().getEncoded());
        ASN1Encodable[] parts = {list.generateTBSCertList(), algorithm, new DERBitString(signer.sign())};
        return pem("X509 CRL", new DERSequence(parts).getEncoded());
    }

    /** The three files of a Kubernetes Secret. */
    static void secret(Path directory, X509Bundle bundle, X509Bundle authority) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("tls.crt"), bundle.getCertificatePathPEM());
        Files.writeString(directory.resolve("tls.key"), bundle.getPrivateKeyPEM());
        Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
    }

    static Path store(Path file, String type, X509Bundle bundle) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("own", bundle.getKeyPair().getPrivate(), PASSWORD, bundle.getCertificatePath());
        return write(file, store);
    }

    static Path authorities(Path file, String type, X509Bundle authority) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("ca", authority.getCertificate());
        return write(file, store);
    }

    private static Path write(Path file, KeyStore store) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD);
        }
        return file;
    }
}
