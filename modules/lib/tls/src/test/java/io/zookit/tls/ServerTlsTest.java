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

    private final X509Bundle authority;

    ServerTlsTest() throws Exception {
        authority = KeyFiles.authority("authority");
    }

    @BeforeEach
    void writeTheSecret() throws Exception {
        KeyFiles.secret(directory.resolve("first"), KeyFiles.issued("first", authority), authority);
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

    private int certificatesOf(@Nullable X509Bundle client, ServerTls tls) throws Exception {
        return Handshake.run(Handshake.client(authority, client), tls.engine(PEER))
                .size();
    }

    private void assertRefused(String reason, @Nullable X509Bundle client, ServerTls tls) {
        String message = refusal(client, tls);
        assertTrue(message.startsWith(reason), message);
    }

    private String refusal(@Nullable X509Bundle client, ServerTls tls) {
        return HandshakeFailure.reason(assertThrows(SSLException.class, () -> certificatesOf(client, tls)));
    }

    private String nameShownBy(ServerTls tls) throws Exception {
        SSLEngine client = Handshake.client(authority, null);
        Handshake.run(client, tls.engine(PEER));
        return client.getSession().getPeerPrincipal().getName();
    }

    @Test
    void byDefaultEveryClientNeedsATrustedCertificate() throws Exception {
        ServerTls tls = open();
        assertEquals(1, certificatesOf(KeyFiles.issued("client", authority), tls));
        assertRefused("the client presented no certificate from a CA", null, tls);
        X509Bundle stranger = KeyFiles.issued("stranger", KeyFiles.authority("elsewhere"));
        assertRefused("the client presented no certificate from a CA", stranger, tls);
        X509Bundle namesake = KeyFiles.issued("stranger", KeyFiles.authority("authority"));
        assertRefused("the client's certificate is not signed by a CA", namesake, tls);
        assertRefused("the client's certificate is not valid now", KeyFiles.expired("old", authority), tls);
    }

    @Test
    void clientAuthCanBeWantOrNone() throws Exception {
        X509Bundle client = KeyFiles.issued("client", authority);
        assertEquals(1, certificatesOf(client, open("clientAuth", "WANT")));
        assertEquals(0, certificatesOf(null, open("clientAuth", "want")));
        assertEquals(0, certificatesOf(client, open("clientAuth", "none")));
        assertThrows(SettingException.class, () -> open("clientAuth", "please"));
    }

    @Test
    void aCertificateMayHaveToBeForTheClientsAddress() throws Exception {
        ServerTls tls = open("clientHostnameVerification", "true");
        X509Bundle here = KeyFiles.builder()
                .subject("CN=here")
                .addSanIpAddress(InetAddress.getLoopbackAddress())
                .buildIssuedBy(authority);
        assertEquals(1, certificatesOf(here, tls));
        assertThrows(SSLException.class, () -> certificatesOf(KeyFiles.issued("127.0.0.1", authority), tls));
        assertEquals(
                1,
                certificatesOf(
                        KeyFiles.issued("any", authority),
                        open("clientHostnameVerification", "true", "hostnameVerification", "false")));
    }

    @Test
    void theReverseDnsNameOfAClientIsAcceptedOnlyIfLookupsAreAllowed() throws Exception {
        X509Bundle named = KeyFiles.builder()
                .subject("CN=app")
                .addSanDnsName("app.example")
                .buildIssuedBy(authority);
        X509Bundle numbered = KeyFiles.builder()
                .subject("CN=app")
                .addSanIpAddress(PEER.getAddress())
                .buildIssuedBy(authority);
        X509Bundle other =
                KeyFiles.builder().subject("CN=app").addSanDnsName("db.example").buildIssuedBy(authority);
        X509Bundle forged = KeyFiles.builder()
                .subject("CN=app")
                .addSanDnsName("app.example")
                .buildIssuedBy(KeyFiles.authority("authority"));
        ServerTls tls = open("clientHostnameVerification", "true", "allowReverseDnsLookup", "true");

        assertTrue(tls.mayBlockOnRemoteServers());
        assertEquals(1, certificatesOf(named, tls));
        assertEquals(1, certificatesOf(numbered, tls));
        assertRefused("the client's certificate is for db.example, and not for 127.0.0.1", other, tls);
        assertRefused("the client's certificate is not signed by a CA", forged, tls);
        assertThrows(SSLException.class, () -> certificatesOf(named, open("clientHostnameVerification", "true")));
        assertEquals(1, certificatesOf(other, open("allowReverseDnsLookup", "true")));
    }

    @Test
    void aCertificateInTheCrlIsRefused() throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(authority);
        X509Bundle good = KeyFiles.builder()
                .subject("CN=good")
                .addCrlDistributionPoint(lists.getCrlUri(authority))
                .buildIssuedBy(authority);
        X509Bundle bad = KeyFiles.builder()
                .subject("CN=bad")
                .addCrlDistributionPoint(lists.getCrlUri(authority))
                .buildIssuedBy(authority);
        lists.revoke(bad, Instant.now());
        ServerTls tls = open("crl", "true");
        assertTrue(tls.mayBlockOnRemoteServers());
        assertEquals(1, certificatesOf(good, tls));
        assertEquals("the client's certificate was revoked", refusal(bad, tls));
        assertEquals(1, certificatesOf(bad, open()));
    }

    @Test
    void versionsAndSuitesAreThoseThatAreNamed() throws Exception {
        assertEquals(List.of("TLSv1.3", "TLSv1.2"), List.of(open().engine(PEER).getEnabledProtocols()));
        SSLEngine older = open("enabledProtocols", "TLSv1.3, TLSv1.2").engine(PEER);
        assertEquals(List.of("TLSv1.3", "TLSv1.2"), List.of(older.getEnabledProtocols()));
        SSLEngine client = Handshake.client(authority, KeyFiles.issued("client", authority));
        client.setEnabledProtocols(new String[] {"TLSv1.2"});
        SSLEngine accepted = Handshake.client(authority, KeyFiles.issued("client", authority));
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
        SettingException never = assertThrows(
                SettingException.class,
                () -> open("enabledProtocols", "TLSv1.3", "ciphersuites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"));
        assertTrue(String.valueOf(never.getMessage()).contains("no client could connect"), never.getMessage());
        assertThrows(SettingException.class, () -> open("context.supplier.class", "com.example.Supplier"));
    }

    /** Like Kubernetes, writes the new files beside the old ones, and switches one symbolic link. */
    @Test
    void filesAreReloadedWhenTheirSymbolicLinkChanges() throws Exception {
        ServerTls tls = open("clientAuth", "none");
        assertEquals("CN=first", nameShownBy(tls));
        tls.refresh();
        assertEquals("CN=first", nameShownBy(tls));

        KeyFiles.secret(directory.resolve("second"), KeyFiles.issued("second", authority), authority);
        Files.createSymbolicLink(directory.resolve("next"), Path.of("second"));
        Files.move(directory.resolve("next"), directory.resolve("tls"), StandardCopyOption.ATOMIC_MOVE);
        tls.refresh();
        assertEquals("CN=second", nameShownBy(tls));
    }

    @Test
    void invalidKeyPairKeepsTheOldOneUntilFixed() throws Exception {
        ServerTls tls = open("clientAuth", "none");
        X509Bundle next = KeyFiles.issued("next", authority);
        Path files = directory.resolve("tls");
        Files.writeString(files.resolve("tls.crt"), next.getCertificatePathPEM());
        for (int attempt = 0; attempt < 3; attempt++) {
            tls.refresh();
            assertEquals("CN=first", nameShownBy(tls));
        }
        Files.writeString(files.resolve("tls.key"), next.getPrivateKeyPEM());
        tls.refresh();
        assertEquals("CN=next", nameShownBy(tls));

        for (String damaged : List.of("tls.crt", "tls.key", "ca.crt")) {
            Path file = files.resolve(damaged);
            String whole = Files.readString(file);
            // Inserts Base64 padding, which must only appear at the end.
            Files.writeString(file, whole.replaceFirst("-----\n", "-----\nAA==\n"));
            for (int attempt = 0; attempt < 3; attempt++) {
                tls.refresh();
                assertEquals("CN=next", nameShownBy(tls));
            }
            Files.writeString(file, whole);
        }

        KeyFiles.secret(files, KeyFiles.expired("late", authority), authority);
        tls.refresh();
        assertEquals("CN=next", nameShownBy(tls));
        Files.delete(files.resolve("tls.crt"));
        tls.refresh();
        assertEquals("CN=next", nameShownBy(tls));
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
        Path own = directory.resolve("own");
        Map<String, String> given = Map.of(
                "ssl.keyStore.location", directory.resolve("tls").toString(),
                "ssl.trustStore.location", directory.resolve("tls").toString(),
                "ssl.client.keyStore.location", own.toString(),
                "ssl.hostnameVerification", "false");
        KeyFiles.secret(own, KeyFiles.issued("own", authority), authority);
        ClientTls client = ClientTls.open(PluginUnderTest.settings(ClientTls.settings("ssl."), given), "ssl.");
        SSLEngine server = open().engine(PEER);
        Handshake.run(client.engine("localhost", 1), server);

        assertEquals("CN=own", server.getSession().getPeerPrincipal().getName());
        assertTrue(client.validityProblem(Instant.now()).isEmpty());
        KeyFiles.secret(own, KeyFiles.expired("own", authority), authority);
        assertTrue(client.validityProblem(Instant.now()).orElseThrow().contains("CN=own expired"));
    }
}
