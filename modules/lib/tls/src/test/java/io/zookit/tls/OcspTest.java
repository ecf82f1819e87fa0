package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates whose revocation the CA reports through OCSP. */
class OcspTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void aRevokedCertificateIsRefused() throws Exception {
        X509Bundle authority = KeyFiles.authority("authority");
        KeyFiles.secret(directory, KeyFiles.issued("server", authority), authority);
        ServerTls server = ServerTls.open(
                PluginUnderTest.settings(
                        ServerTls.settings("ssl."),
                        Map.of(
                                "ssl.keyStore.location", directory.toString(),
                                "ssl.trustStore.location", directory.toString(),
                                "ssl.ocsp", "true")),
                ServerClock.system());
        X509Bundle silent;
        try (OcspResponder responder = new OcspResponder(authority)) {
            silent = responder.issue("silent");
            X509Bundle good = responder.issue("good");
            assertEquals(good.getCertificate(), connect(server, authority, good));
            X509Bundle gone = responder.issue("gone");
            responder.revoke(gone);
            SSLException refused = assertThrows(SSLException.class, () -> connect(server, authority, gone));
            assertEquals("the client's certificate was revoked", HandshakeFailure.reason(refused));
        }
        SSLException unknown = assertThrows(SSLException.class, () -> connect(server, authority, silent));
        assertEquals(
                "cannot determine whether the client's certificate was revoked; see docs/operate/tls.md#revocation",
                HandshakeFailure.reason(unknown).replaceFirst(" \\(.*", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevocationAppliesToAPeerThatCouldResumeItsSession(boolean serverChecks) throws Exception {
        X509Bundle authority = KeyFiles.authority("authority");
        try (OcspResponder responder = new OcspResponder(authority)) {
            X509Bundle both = responder.issue("both");
            KeyFiles.secret(directory, both, authority);
            ServerTls server = ServerTls.open(settings(ServerTls.settings("ssl."), serverChecks), ServerClock.system());
            ClientTls client = ClientTls.open(settings(ClientTls.settings("ssl."), !serverChecks), "ssl.");
            Handshake.run(client.engine("localhost", 1), server.engine(KeyFiles.ANYWHERE));

            responder.revoke(both);

            SSLException refused = assertThrows(
                    SSLException.class,
                    () -> Handshake.run(client.engine("localhost", 1), server.engine(KeyFiles.ANYWHERE)));
            assertTrue(HandshakeFailure.reason(refused).endsWith("was revoked"));
        }
    }

    private Settings settings(List<Setting> declared, boolean checks) {
        return PluginUnderTest.settings(
                declared,
                Map.of(
                        "ssl.keyStore.location",
                        directory.toString(),
                        "ssl.trustStore.location",
                        directory.toString(),
                        "ssl.hostnameVerification",
                        "false",
                        "ssl.ocsp",
                        Boolean.toString(checks)));
    }

    private static Object connect(ServerTls server, X509Bundle authority, X509Bundle client) throws Exception {
        return Handshake.run(Handshake.client(authority, client), server.engine(KeyFiles.ANYWHERE))
                .get(0);
    }
}
