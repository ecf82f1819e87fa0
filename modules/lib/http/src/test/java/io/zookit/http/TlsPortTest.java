package io.zookit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.http.PluginPort.Place;
import io.zookit.spi.Setting;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Plugin ports with plaintext and TLS clients, with and without certificates. */
@Tag("slow")
class TlsPortTest {
    private static final TlsSettings TLS = new TlsSettings(
            "metricsProvider.ssl.",
            new Setting("ssl.needClientAuth", "false", "Whether one is needed.", List.of("own.need")),
            new Setting("ssl.wantClientAuth", "false", "Whether one is wanted."));

    @TempDir
    Path directory = Path.of("");

    private final List<PluginPort> ports = new ArrayList<>();
    private final TestContext context = new TestContext(TLS);
    private final Map<String, String> given = context.given();
    private final Map<String, DoubleSupplier> measured = context.measured();
    private final X509Bundle authority;

    TlsPortTest() throws Exception {
        authority = new CertificateBuilder()
                .ecp256()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    @BeforeEach
    void issueKeys() throws Exception {
        X509Bundle own = issue("server");
        Path file = directory.resolve("server.pem");
        Files.writeString(file, own.getCertificatePathPEM() + own.getPrivateKeyPEM());
        Path trusted = directory.resolve("ca.pem");
        Files.writeString(trusted, authority.getCertificatePEM());
        given.put("ssl.keyStore.location", file.toString());
        given.put("ssl.trustStore.location", trusted.toString());
    }

    private X509Bundle issue(String name) throws Exception {
        return new CertificateBuilder().ecp256().subject("CN=" + name).buildIssuedBy(authority);
    }

    @AfterEach
    void closePorts() {
        ports.forEach(PluginPort::close);
    }

    private PluginPort open(Encryption encryption) {
        PluginPort port = new PluginPort(
                new Place("127.0.0.1", 0, 60_000), encryption, TLS, context, LoggerFactory.getLogger(getClass()));
        ports.add(port);
        port.open(
                new PluginPort.Offer("pages", "/", "nothing"),
                request -> HttpAnswer.text(200, request.client().certificates().size() + " certificates"));
        return port;
    }

    private static String sendRequest(Socket connected) throws IOException {
        try (Socket socket = connected) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String plain(PluginPort port) throws IOException {
        InetSocketAddress address = addressOf(port);
        return sendRequest(new Socket(address.getAddress(), address.getPort()));
    }

    private static InetSocketAddress addressOf(PluginPort port) {
        InetSocketAddress address = port.address();
        if (address == null) {
            throw new AssertionError("the port is not open");
        }
        return address;
    }

    private String byTls(PluginPort port, KeyManager... keys) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {authority.toTrustManager()}, null);
        InetSocketAddress address = addressOf(port);
        return sendRequest(context.getSocketFactory().createSocket(address.getAddress(), address.getPort()));
    }

    @Test
    void aUnifiedPortAcceptsPlaintextAndTls() throws Exception {
        PluginPort port = open(Encryption.CHOICE);
        assertTrue(plain(port).endsWith("0 certificates"));
        assertTrue(byTls(port).endsWith("0 certificates"));
        assertEquals(1, port.plainClients());
        assertEquals(0, measured.get("outstanding_tls_handshake").getAsDouble());
        assertEquals(0, measured.get("unsuccessful_handshake").getAsDouble());
        assertTrue(measured.get("certificate_days_left").getAsDouble() > 0);
    }

    @Test
    void tlsOnlyPortRejectsPlainHttpWithAHint() throws Exception {
        PluginPort port = open(Encryption.ALWAYS);
        String answer = plain(port);
        assertTrue(answer.startsWith("HTTP/1.1 400 ") && answer.endsWith("use https\n"), answer);
        assertTrue(byTls(port).startsWith("HTTP/1.1 200 "));
    }

    @Test
    void aClientPresentsACertificateWhenRequired() throws Exception {
        given.put("ssl.needClientAuth", "true");
        PluginPort port = open(Encryption.ALWAYS);
        assertThrows(IOException.class, () -> byTls(port));
        // The client sees the failure before the server counts it.
        while (measured.get("unsuccessful_handshake").getAsDouble() < 1) {
            Thread.onSpinWait();
        }
        KeyManager[] keys = issue("client").toKeyManagerFactory().getKeyManagers();
        assertTrue(byTls(port, keys).endsWith("1 certificates"));
    }

    /** The JDK validates with the system clock, so the handshake succeeds, as a resumed one would. */
    @Test
    void aCertificateThatHasExpiredSinceItsValidationIsForbidden() throws Exception {
        TestClock clock = new TestClock(Instant.now());
        context.use(clock);
        given.put("ssl.needClientAuth", "true");
        PluginPort port = open(Encryption.ALWAYS);
        KeyManager[] keys = issue("client").toKeyManagerFactory().getKeyManagers();
        assertTrue(byTls(port, keys).startsWith("HTTP/1.1 200 "));

        clock.forward(Duration.ofDays(2));
        String response = byTls(port, keys);
        assertTrue(response.startsWith("HTTP/1.1 403 ") && response.contains("no longer valid"), response);
    }

    @Test
    void aLargeBodyIsTransferredOverTlsInBothDirections() throws Exception {
        PluginPort port = new PluginPort(
                new Place("127.0.0.1", 0, 60_000),
                Encryption.ALWAYS,
                TLS,
                context,
                LoggerFactory.getLogger(getClass()));
        ports.add(port);
        port.open(new PluginPort.Offer("pages", "/", "nothing"), HttpProtocolTest::echo);
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[] {authority.toTrustManager()}, null);
        String body = "0123456789".repeat(300_000);
        try (Socket socket = client.getSocketFactory()
                .createSocket(addressOf(port).getAddress(), addressOf(port).getPort())) {
            RawHttp.send(socket, "POST /echo HTTP/1.1\r\nHost: h\r\nContent-Length: 3000000\r\n\r\n" + body);
            assertTrue(RawHttp.receive(socket).endsWith("\r\n\r\n" + body));
        }
    }

    @Test
    void aPortWithoutUsableKeysStaysClosed() {
        given.remove("ssl.keyStore.location");
        assertNull(open(Encryption.CHOICE).address());
        assertTrue(Double.isNaN(measured.get("certificate_days_left").getAsDouble()));
    }
}
