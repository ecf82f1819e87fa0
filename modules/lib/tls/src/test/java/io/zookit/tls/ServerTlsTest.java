package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which clients each setting admits, and how changed files are reloaded. */
@Tag("slow")
class ServerTlsTest {
    private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);

    @TempDir
    Path directory = Path.of("");

    private final X509Bundle ca;

    ServerTlsTest() throws Exception {
        ca = KeyFiles.authority("authority");
    }

    @BeforeEach
    void writeTheSecret() throws Exception {
        KeyFiles.secret(directory.resolve("first"), KeyFiles.issued("first", ca), ca);
        Files.createSymbolicLink(directory.resolve("tls"), Path.of("first"));
    }

    private ServerTls open(String... settings) {
        Map<String, String> given = new HashMap<>();
        given.put("ssl.keyStore.location", directory.resolve("tls").toString());
        given.put("ssl.trustStore.location", directory.resolve("tls").toString());
        for (int i = 0; i < settings.length; i += 2) {
            given.put("ssl." + settings[i], settings[i + 1]);
        }
        return ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), given),
                ServerClock.system(),
                "ssl.",
                address -> "app.example");
    }

    private int acceptedCertificateCount(@Nullable X509Bundle client, ServerTls tls) throws Exception {
        return Handshake.run(Handshake.client(ca, client), tls.engine(PEER)).size();
    }

    private void assertRefused(String reason, @Nullable X509Bundle client, ServerTls tls) {
        String message = refusal(client, tls);
        assertTrue(message.startsWith(reason), message);
    }

    private String refusal(@Nullable X509Bundle client, ServerTls tls) {
        return HandshakeFailure.reason(assertThrows(SSLException.class, () -> acceptedCertificateCount(client, tls)));
    }

    private String presentedSubject(ServerTls tls) throws Exception {
        SSLEngine client = Handshake.client(ca, null);
        Handshake.run(client, tls.engine(PEER));
        return client.getSession().getPeerPrincipal().getName();
    }

    @Test
    void byDefaultEveryClientNeedsATrustedCertificate() throws Exception {
        ServerTls tls = open();
        assertEquals(1, acceptedCertificateCount(KeyFiles.issued("client", ca), tls));
        assertRefused("the client presented no certificate from a CA", null, tls);
        X509Bundle untrusted = KeyFiles.issued("stranger", KeyFiles.authority("elsewhere"));
        assertRefused("the client presented no certificate from a CA", untrusted, tls);
        X509Bundle fromCaWithSameName = KeyFiles.issued("stranger", KeyFiles.authority("authority"));
        assertRefused("the client's certificate is not signed by a CA", fromCaWithSameName, tls);
        assertRefused("the client's certificate is not valid now", KeyFiles.expired("old", ca), tls);
    }

    @Test
    void clientAuthCanBeWantOrNone() throws Exception {
        X509Bundle client = KeyFiles.issued("client", ca);
        assertEquals(1, acceptedCertificateCount(client, open("clientAuth", "WANT")));
        assertEquals(0, acceptedCertificateCount(null, open("clientAuth", "want")));
        assertEquals(0, acceptedCertificateCount(client, open("clientAuth", "none")));
        assertThrows(SettingException.class, () -> open("clientAuth", "please"));
    }

    @Test
    void aCertificateMayHaveToBeForTheClientsAddress() throws Exception {
        ServerTls tls = open("clientHostnameVerification", "true");
        X509Bundle forLoopback = KeyFiles.builder()
                .subject("CN=here")
                .addSanIpAddress(InetAddress.getLoopbackAddress())
                .buildIssuedBy(ca);
        assertEquals(1, acceptedCertificateCount(forLoopback, tls));
        assertThrows(SSLException.class, () -> acceptedCertificateCount(KeyFiles.issued("127.0.0.1", ca), tls));
        assertEquals(
                1,
                acceptedCertificateCount(
                        KeyFiles.issued("any", ca),
                        open("clientHostnameVerification", "true", "hostnameVerification", "false")));
    }

    @Test
    void theReverseDnsNameOfAClientIsAcceptedOnlyIfLookupsAreAllowed() throws Exception {
        X509Bundle withDnsName = KeyFiles.builder()
                .subject("CN=app")
                .addSanDnsName("app.example")
                .buildIssuedBy(ca);
        X509Bundle withIpAddress = KeyFiles.builder()
                .subject("CN=app")
                .addSanIpAddress(PEER.getAddress())
                .buildIssuedBy(ca);
        X509Bundle other =
                KeyFiles.builder().subject("CN=app").addSanDnsName("db.example").buildIssuedBy(ca);
        X509Bundle forged = KeyFiles.builder()
                .subject("CN=app")
                .addSanDnsName("app.example")
                .buildIssuedBy(KeyFiles.authority("authority"));
        ServerTls tls = open("clientHostnameVerification", "true", "allowReverseDnsLookup", "true");

        assertTrue(tls.mayBlockOnRemoteServers());
        assertEquals(1, acceptedCertificateCount(withDnsName, tls));
        assertEquals(1, acceptedCertificateCount(withIpAddress, tls));
        assertRefused("the client's certificate is for db.example, and not for 127.0.0.1", other, tls);
        assertRefused("the client's certificate is not signed by a CA", forged, tls);
        assertThrows(
                SSLException.class,
                () -> acceptedCertificateCount(withDnsName, open("clientHostnameVerification", "true")));
        assertEquals(1, acceptedCertificateCount(other, open("allowReverseDnsLookup", "true")));
    }

    @Test
    void aCertificateInTheCrlIsRefused() throws Exception {
        RevocationServer crlServer = RevocationServer.getInstance();
        crlServer.register(ca);
        X509Bundle good = KeyFiles.builder()
                .subject("CN=good")
                .addCrlDistributionPoint(crlServer.getCrlUri(ca))
                .buildIssuedBy(ca);
        X509Bundle revoked = KeyFiles.builder()
                .subject("CN=bad")
                .addCrlDistributionPoint(crlServer.getCrlUri(ca))
                .buildIssuedBy(ca);
        crlServer.revoke(revoked, Instant.now());
        ServerTls tls = open("crl", "true");
        assertTrue(tls.mayBlockOnRemoteServers());
        assertEquals(1, acceptedCertificateCount(good, tls));
        assertEquals("the client's certificate was revoked", refusal(revoked, tls));
        assertEquals(1, acceptedCertificateCount(revoked, open()));
    }

    @Test
    void aDisabledSuiteOrProtocolIsSkippedWhileAnotherRemains() throws Exception {
        String disabled = "TLS_RSA_WITH_AES_256_GCM_SHA384";
        String current = "TLS_AES_256_GCM_SHA384";
        ServerTls tls = open("ciphersuites", disabled + "," + current, "enabledProtocols", "TLSv1.1,TLSv1.3");
        assertEquals(List.of(current), List.of(tls.engine(PEER).getEnabledCipherSuites()));
        assertEquals(1, acceptedCertificateCount(KeyFiles.issued("client", ca), tls));
        ClientTls client = ClientTls.open(
                PluginUnderTest.settings(
                        ClientTls.settings("ssl."), Map.of("ssl.ciphersuites", disabled + "," + current)),
                "ssl.");
        assertEquals(List.of(current), List.of(client.engine("localhost", 2281).getEnabledCipherSuites()));

        assertInvalid("disables " + disabled, "ciphersuites", disabled);
        assertInvalid("disables " + disabled, "ciphersuites", disabled + "," + current, "enabledProtocols", "TLSv1.2");
        assertInvalid("does not support TLS_MISTYPED", "ciphersuites", "TLS_MISTYPED," + current);
    }

    private void assertInvalid(String cause, String... settings) {
        String message = String.valueOf(
                assertThrows(SettingException.class, () -> open(settings)).getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void versionsAndSuitesAreThoseThatAreNamed() throws Exception {
        assertEquals(List.of("TLSv1.3", "TLSv1.2"), List.of(open().engine(PEER).getEnabledProtocols()));
        SSLEngine older = open("enabledProtocols", "TLSv1.3, TLSv1.2").engine(PEER);
        assertEquals(List.of("TLSv1.3", "TLSv1.2"), List.of(older.getEnabledProtocols()));
        SSLEngine client = Handshake.client(ca, KeyFiles.issued("client", ca));
        client.setEnabledProtocols(new String[] {"TLSv1.2"});
        SSLEngine accepted = Handshake.client(ca, KeyFiles.issued("client", ca));
        accepted.setEnabledProtocols(new String[] {"TLSv1.2"});
        Handshake.run(accepted, open().engine(PEER));
        assertTrue(accepted.getSession().getCipherSuite().matches("TLS_ECDHE_.*_GCM_.*"));
        SSLException failure = assertThrows(
                SSLException.class,
                () -> Handshake.run(client, open("enabledProtocols", "TLSv1.3").engine(PEER)));
        assertTrue(
                HandshakeFailure.reason(failure).contains("set ssl.enabledProtocols=TLSv1.3,TLSv1.2"),
                failure.toString());

        assertThrows(SettingException.class, () -> open("protocol", "TLSv9"));
        assertThrows(SettingException.class, () -> open("ciphersuites", "TLS_NONE"));
        SettingException incompatible = assertThrows(
                SettingException.class,
                () -> open("enabledProtocols", "TLSv1.3", "ciphersuites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"));
        assertTrue(
                String.valueOf(incompatible.getMessage()).contains("no client could connect"),
                incompatible.getMessage());
        assertThrows(SettingException.class, () -> open("context.supplier.class", "com.example.Supplier"));
    }

    /** Like Kubernetes, writes the new files beside the old ones, and switches one symbolic link. */
    @Test
    void filesAreReloadedWhenTheirSymbolicLinkChanges() throws Exception {
        ServerTls tls = open("clientAuth", "none");
        assertEquals("CN=first", presentedSubject(tls));
        tls.refresh();
        assertEquals("CN=first", presentedSubject(tls));

        KeyFiles.secret(directory.resolve("second"), KeyFiles.issued("second", ca), ca);
        Files.createSymbolicLink(directory.resolve("next"), Path.of("second"));
        Files.move(directory.resolve("next"), directory.resolve("tls"), StandardCopyOption.ATOMIC_MOVE);
        tls.refresh();
        assertEquals("CN=second", presentedSubject(tls));
    }

    @Test
    void invalidKeyPairKeepsTheOldOneUntilFixed() throws Exception {
        ServerTls tls = open("clientAuth", "none");
        X509Bundle next = KeyFiles.issued("next", ca);
        Path files = directory.resolve("tls");
        Files.writeString(files.resolve("tls.crt"), next.getCertificatePathPEM());
        for (int attempt = 0; attempt < 3; attempt++) {
            tls.refresh();
            assertEquals("CN=first", presentedSubject(tls));
        }
        Files.writeString(files.resolve("tls.key"), next.getPrivateKeyPEM());
        tls.refresh();
        assertEquals("CN=next", presentedSubject(tls));

        for (String damaged : List.of("tls.crt", "tls.key", "ca.crt")) {
            Path file = files.resolve(damaged);
            String original = Files.readString(file);
            // Inserts Base64 padding, which must only appear at the end.
            Files.writeString(file, original.replaceFirst("-----\n", "-----\nAA==\n"));
            for (int attempt = 0; attempt < 3; attempt++) {
                tls.refresh();
                assertEquals("CN=next", presentedSubject(tls));
            }
            Files.writeString(file, original);
        }

        KeyFiles.secret(files, KeyFiles.expired("late", ca), ca);
        tls.refresh();
        assertEquals("CN=next", presentedSubject(tls));
        Files.delete(files.resolve("tls.crt"));
        tls.refresh();
        assertEquals("CN=next", presentedSubject(tls));
    }

    @Test
    void theJvmsRevocationSettingIsTheDefault() {
        System.setProperty("com.sun.net.ssl.checkRevocation", "true");
        try {
            assertTrue(open().mayBlockOnRemoteServers());
            assertFalse(open("crl", "false").mayBlockOnRemoteServers());
        } finally {
            System.clearProperty("com.sun.net.ssl.checkRevocation");
        }
    }

    @Test
    void aClientPresentsItsSeparateKeyStoreAndDetectsItsExpiry() throws Exception {
        Path clientKeyStore = directory.resolve("own");
        Map<String, String> given = Map.of(
                "ssl.keyStore.location", directory.resolve("tls").toString(),
                "ssl.trustStore.location", directory.resolve("tls").toString(),
                "ssl.client.keyStore.location", clientKeyStore.toString(),
                "ssl.hostnameVerification", "false");
        KeyFiles.secret(clientKeyStore, KeyFiles.issued("own", ca), ca);
        ClientTls client = ClientTls.open(PluginUnderTest.settings(ClientTls.settings("ssl."), given), "ssl.");
        SSLEngine server = open().engine(PEER);
        Handshake.run(client.engine("localhost", 1), server);

        assertEquals("CN=own", server.getSession().getPeerPrincipal().getName());
        assertTrue(client.validityProblem(Instant.now()).isEmpty());
        KeyFiles.secret(clientKeyStore, KeyFiles.expired("own", ca), ca);
        assertTrue(client.validityProblem(Instant.now()).orElseThrow().contains("CN=own expired"));
    }
}
