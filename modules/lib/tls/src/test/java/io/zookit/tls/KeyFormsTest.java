package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests key files in all common formats with a handshake, and the errors for unusable ones. */
@Tag("slow")
class KeyFormsTest {
    private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);

    @TempDir
    Path directory = Path.of("");

    private X509Bundle authority;
    private X509Bundle server;

    KeyFormsTest() throws Exception {
        authority = KeyFiles.authority("authority");
        server = KeyFiles.issued("server", authority);
    }

    @BeforeEach
    void writeTheAuthority() throws Exception {
        Files.writeString(directory.resolve("ca.pem"), authority.getCertificatePEM());
    }

    private ServerTls open(String... settings) {
        Map<String, String> values = new HashMap<>();
        values.put("ssl.trustStore.location", directory.resolve("ca.pem").toString());
        for (String setting : settings) {
            String[] keyAndValue = setting.split("=", 2);
            values.put("ssl." + keyAndValue[0], keyAndValue[1]);
        }
        return ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), values), ServerClock.system(), "ssl.");
    }

    private void assertServes(String... settings) throws Exception {
        X509Bundle client = KeyFiles.issued("client", authority);
        ServerTls tls = open(settings);
        assertEquals(
                client.getCertificate(),
                Handshake.run(Handshake.client(authority, client), tls.engine(PEER))
                        .get(0));
    }

    private String refusal(String... settings) {
        String message = String.valueOf(
                assertThrows(SettingException.class, () -> open(settings)).getMessage());
        assertFalse(message.contains("hunter2"), message);
        return message;
    }

    private String file(String name, String... parts) throws Exception {
        return Files.writeString(directory.resolve(name), String.join("", parts))
                .toString();
    }

    @Test
    void onePemFileWithEverything() throws Exception {
        assertServes("keyStore.location="
                + file("server.pem", "a remark\n", server.getPrivateKeyPEM(), server.getCertificatePathPEM()));
    }

    @Test
    void theFilesOfASecretLoadUnchanged() throws Exception {
        KeyFiles.secret(directory.resolve("tls"), server, authority);
        String secret = directory.resolve("tls").toString();
        assertServes("keyStore.location=" + secret, "trustStore.location=" + secret);
        assertServes("keyStore.location=" + secret + "/tls.crt", "trustStore.location=" + secret + "/ca.crt");
    }

    @Test
    void traditionalKeyFormatsLoad() throws Exception {
        assertServes("keyStore.location="
                + file("ec.pem", server.getCertificatePathPEM(), KeyFiles.oldKey(server, "EC PRIVATE KEY")));
        X509Bundle rsa = KeyFiles.builder().rsa2048().subject("CN=rsa").buildIssuedBy(authority);
        assertServes("keyStore.location="
                + file("rsa.pem", rsa.getCertificatePathPEM(), KeyFiles.oldKey(rsa, "RSA PRIVATE KEY")));
    }

    @Test
    void anEncryptedPemKey() throws Exception {
        String algorithm = "PBEWithHmacSHA256AndAES_256";
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec("hunter2".toCharArray())));
        AlgorithmIdentifier scheme = new AlgorithmIdentifier(
                PKCSObjectIdentifiers.id_PBES2,
                ASN1Primitive.fromByteArray(cipher.getParameters().getEncoded()));
        byte[] encrypted = new EncryptedPrivateKeyInfo(
                        scheme, cipher.doFinal(server.getKeyPair().getPrivate().getEncoded()))
                .getEncoded();
        String pem = file("e.pem", server.getCertificatePathPEM(), KeyFiles.pem("ENCRYPTED PRIVATE KEY", encrypted));
        assertServes("keyStore.location=" + pem, "keyStore.password=hunter2");
        assertServes("keyStore.location=" + pem, "keyStore.passwordPath=" + file("password", "hunter2\n"));
        assertTrue(refusal("keyStore.location=" + pem, "keyStore.password=hunter22")
                .contains("ssl.keyStore.password does not open it"));
    }

    @Test
    void javaKeyStoresLoadRegardlessOfFileName() throws Exception {
        for (String type : new String[] {"JKS", "PKCS12"}) {
            String keys = KeyFiles.store(directory.resolve("keys-" + type), type, server)
                    .toString();
            String trusted = KeyFiles.authorities(directory.resolve("ca-" + type), type, authority)
                    .toString();
            assertServes(
                    "keyStore.location=" + keys,
                    "keyStore.password=changeit",
                    "trustStore.location=" + trusted,
                    "trustStore.password=changeit");
            assertServes(
                    "keyStore.location=" + keys, "keyStore.password=changeit", "keyStore.type=" + type.toLowerCase());
            String wrong = refusal("keyStore.location=" + keys, "keyStore.password=hunter2");
            assertTrue(wrong.contains("the password does not open " + keys), wrong);
            String noKey = refusal("keyStore.location=" + trusted, "keyStore.password=changeit");
            assertTrue(noKey.contains("no private key"), noKey);
            String noAuthority = refusal(
                    "keyStore.location=" + keys,
                    "keyStore.password=changeit",
                    "trustStore.location=" + keys,
                    "trustStore.password=changeit");
            assertTrue(noAuthority.contains("has no CA certificate"), noAuthority);
        }
    }

    @Test
    void fileErrorsIncludeTheFileName() throws Exception {
        String missing = directory.resolve("none.pem").toString();
        assertEquals(
                "ssl.keyStore.location: there is no file " + missing + ". Correct the path.",
                refusal("keyStore.location=" + missing));
        assertTrue(refusal("keyStore.location=" + file("empty.pem")).contains("is empty"));
        assertTrue(refusal("keyStore.location=" + file("alone.pem", server.getCertificatePEM()))
                .contains("there is no file " + directory.resolve("alone.key")));
        assertTrue(refusal("keyStore.location=" + file("key.pem", server.getPrivateKeyPEM()))
                .contains("has no certificate"));
        assertTrue(refusal("keyStore.location=" + file("noise.p12", "noise")).contains("is not a valid PKCS12 store"));
        X509Bundle other = KeyFiles.issued("other", authority);
        assertTrue(refusal("keyStore.location=" + file("two.pem", other.getPrivateKeyPEM(), server.getCertificatePEM()))
                .contains("do not belong together"));
        X509Bundle rsa = KeyFiles.builder().rsa2048().subject("CN=rsa").buildIssuedBy(authority);
        assertTrue(refusal("keyStore.location=" + file("kinds.pem", rsa.getPrivateKeyPEM(), server.getCertificatePEM()))
                .contains("do not belong together"));
        String old = "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAAAA\n-----END RSA PRIVATE KEY-----\n";
        assertTrue(refusal("keyStore.location=" + file("old.pem", server.getCertificatePEM(), old))
                .contains("openssl pkcs8 -topk8"));
        assertTrue(refusal().contains("ssl.keyStore.location: required for a TLS port"));
    }

    @Test
    void corruptPemErrorsIncludeTheFileName() throws Exception {
        String begin = "-----BEGIN CERTIFICATE-----\n";
        String end = "\n-----END CERTIFICATE-----\n";
        String key = server.getPrivateKeyPEM();
        String broken = file("broken.pem", key, begin + "AA==AAAA" + end);
        String message = refusal("keyStore.location=" + broken);
        assertTrue(
                message.contains("a certificate in " + broken + " is corrupt or not supported (no base64: "), message);
        String open = file("open.pem", key, begin + "AA==\n" + begin + "AAAA" + end);
        assertEquals(
                "ssl.keyStore.location: a certificate in " + open
                        + " is corrupt or not supported (its line -----END CERTIFICATE----- is missing).",
                refusal("keyStore.location=" + open));
        String trusted = refusal(
                "keyStore.location=" + file("server.pem", key, server.getCertificatePEM()),
                "trustStore.location=" + broken);
        assertTrue(trusted.contains("ssl.trustStore.location: a certificate in " + broken), trusted);

        String chain = file("chain.crt", server.getCertificatePEM());
        file("chain.key", "-----BEGIN PRIVATE KEY-----\nAA==AAAA\n-----END PRIVATE KEY-----\n");
        String ofKey = refusal("keyStore.location=" + chain);
        assertTrue(ofKey.contains("the private key of " + chain + " is corrupt (no base64: "), ofKey);
    }

    /** A truncated file, or one concatenated without a line break, must not silently lose a certificate. */
    @Test
    void aCertificateWithoutItsFirstOrLastLineIsRejected() throws Exception {
        String keys = file("server.pem", server.getPrivateKeyPEM(), server.getCertificatePathPEM());
        String complete = KeyFiles.authority("another").getCertificatePEM();
        String first = complete.lines().findFirst().orElseThrow();
        String last = complete.lines().reduce((before, line) -> line).orElseThrow();
        String withoutLast = complete.replace(last, "");
        String withoutFirst = complete.replace(first, "");
        String atTheEnd = file("end.pem", authority.getCertificatePEM(), withoutLast);
        String inTheMiddle = file("middle.pem", withoutLast, authority.getCertificatePEM());
        for (String trusted : List.of(atTheEnd, inTheMiddle)) {
            assertEquals(
                    "ssl.trustStore.location: a certificate in " + trusted + " is corrupt or not supported (its line "
                            + last + " is missing).",
                    refusal("keyStore.location=" + keys, "trustStore.location=" + trusted));
        }
        String withoutBegin = file("begun.pem", authority.getCertificatePEM(), withoutFirst);
        String message = refusal("keyStore.location=" + keys, "trustStore.location=" + withoutBegin);
        assertTrue(
                message.contains(withoutBegin + " is corrupt or not supported (its line " + first + " is missing)"),
                message);
        String chain = file("chain.pem", server.getPrivateKeyPEM(), server.getCertificatePEM(), withoutLast);
        assertTrue(refusal("keyStore.location=" + chain)
                .contains("a certificate in " + chain + " is corrupt or not supported"));
        assertServes(
                "keyStore.location=" + keys,
                "trustStore.location=" + file("twice.pem", authority.getCertificatePEM(), last));
    }

    @Test
    void pemTextInUtf16IsRefusedByName() throws Exception {
        String keys = file("server.pem", server.getPrivateKeyPEM(), server.getCertificatePathPEM());
        for (String encoding : List.of("UTF-16", "UTF-16LE")) {
            Path wide = Files.write(
                    directory.resolve("wide.key"),
                    Files.readString(Path.of(keys)).getBytes(encoding));
            String chain = file("wide.crt", server.getCertificatePathPEM());
            for (String message : List.of(
                    refusal("keyStore.location=" + wide),
                    refusal("keyStore.location=" + chain),
                    refusal("keyStore.location=" + keys, "trustStore.location=" + wide))) {
                assertTrue(message.contains(wide + " has PEM text in UTF-16"), message);
            }
        }
    }

    @Test
    void truncatedPrivateKeyIsNotReportedAsMissing() throws Exception {
        String key = server.getPrivateKeyPEM().replace("-----END PRIVATE KEY-----", "");
        String keys = file("cut.pem", server.getCertificatePathPEM(), key);
        String message = refusal("keyStore.location=" + keys);
        assertTrue(
                message.contains("the private key of " + keys + " is corrupt (its line -----END PRIVATE KEY-----"),
                message);
    }

    /** {@code openssl x509 -trustout} writes the certificate, followed by its trust settings. */
    @Test
    void caCertificateWithOpensslCommentsIsAccepted() throws Exception {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(authority.getCertificate().getEncoded());
        content.writeBytes(new byte[] {0x30, 0x00});
        assertServes(
                "keyStore.location=" + file("server.pem", server.getPrivateKeyPEM(), server.getCertificatePathPEM()),
                "trustStore.location="
                        + file("trusted.pem", KeyFiles.pem("TRUSTED CERTIFICATE", content.toByteArray())));
    }
}
