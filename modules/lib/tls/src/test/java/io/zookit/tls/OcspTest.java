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
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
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
        String files = directory.toString();
        Map<String, String> values =
                Map.of("ssl.keyStore.location", files, "ssl.trustStore.location", files, "ssl.ocsp", "true");
        ServerTls server = ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), values), ServerClock.system(), "ssl.");
        X509Bundle unverifiable;
        try (OcspResponder responder = new OcspResponder(authority)) {
            unverifiable = responder.issue("unverifiable");
            X509Bundle good = responder.issue("good");
            assertEquals(good.getCertificate(), connect(server, authority, good));
            X509Bundle revoked = responder.issue("revoked");
            responder.revoke(revoked);
            SSLException refused = assertThrows(SSLException.class, () -> connect(server, authority, revoked));
            assertEquals("the client's certificate was revoked", HandshakeFailure.reason(refused));
        }
        // The responder has stopped, and this certificate has not been checked before.
        SSLException unknown = assertThrows(SSLException.class, () -> connect(server, authority, unverifiable));
        assertEquals(
                "cannot determine whether the client's certificate was revoked; see docs/operate/certificates.md#revocation-lists",
                HandshakeFailure.reason(unknown).replaceFirst(" \\(.*", ""));
    }

    /** The control for the next test: with the same setup but no revocation checks, the second handshake resumes the session. */
    @Test
    void aSessionIsResumedWithoutRevocationChecks() throws Exception {
        X509Bundle authority = KeyFiles.authority("authority");
        KeyFiles.secret(directory, KeyFiles.issued("shared", authority), authority);
        ServerTls server = ServerTls.open(settings(ServerTls.settings("ssl."), false), ServerClock.system(), "ssl.");
        ClientTls client = ClientTls.open(settings(ClientTls.settings("ssl."), false), "ssl.");
        handshake(client, server).putValue("marker", "first session");
        assertEquals("first session", handshake(client, server).getValue("marker"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevocationAppliesToAPeerThatCouldResumeItsSession(boolean serverChecks) throws Exception {
        X509Bundle authority = KeyFiles.authority("authority");
        try (OcspResponder responder = new OcspResponder(authority)) {
            X509Bundle shared = responder.issue("shared");
            KeyFiles.secret(directory, shared, authority);
            ServerTls server =
                    ServerTls.open(settings(ServerTls.settings("ssl."), serverChecks), ServerClock.system(), "ssl.");
            ClientTls client = ClientTls.open(settings(ClientTls.settings("ssl."), !serverChecks), "ssl.");
            handshake(client, server);

            responder.revoke(shared);

            SSLException refused = assertThrows(SSLException.class, () -> handshake(client, server));
            assertTrue(HandshakeFailure.reason(refused).endsWith("was revoked"));
        }
    }

    private static SSLSession handshake(ClientTls client, ServerTls server) throws SSLException {
        SSLEngine engine = client.engine("localhost", 1);
        Handshake.run(engine, server.engine(KeyFiles.ANYWHERE));
        return engine.getSession();
    }

    private Settings settings(List<Setting> declared, boolean ocsp) {
        return PluginUnderTest.settings(
                declared,
                Map.of(
                        "ssl.keyStore.location", directory.toString(),
                        "ssl.trustStore.location", directory.toString(),
                        "ssl.hostnameVerification", "false",
                        "ssl.ocsp", Boolean.toString(ocsp)));
    }

    private static Object connect(ServerTls server, X509Bundle authority, X509Bundle client) throws Exception {
        return Handshake.run(Handshake.client(authority, client), server.engine(KeyFiles.ANYWHERE))
                .get(0);
    }
}
