package io.zookit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.http.PluginPort.Place;
import io.zookit.spi.Setting;
import io.zookit.tck.TestClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A port that cannot be opened when the server starts. */
@Timeout(60)
class PluginPortTest {
    private static final TlsSettings TLS = new TlsSettings(
            "metricsProvider.ssl.",
            new Setting("ssl.needClientAuth", "false", "Whether one is needed.", List.of("own.need")),
            new Setting("ssl.wantClientAuth", "false", "Whether one is wanted."));

    private final TestContext context = new TestContext(TLS);
    private final RecordingLogger log = new RecordingLogger();

    private PluginPort open(int number, Encryption encryption) {
        PluginPort port = new PluginPort(new Place("127.0.0.1", number, 60_000), encryption, TLS, context, log, 1);
        port.open(
                new PluginPort.Offer("pages", "/here", "set own.port"),
                request -> HttpAnswer.text(200, request.path()));
        return port;
    }

    private void awaitTries(int count) {
        // Each attempt first requests the port's threads.
        while (context.threadRequests("http") < count) {
            Thread.onSpinWait();
        }
    }

    private static InetSocketAddress awaitAddress(PluginPort port) {
        Optional<InetSocketAddress> address = Optional.empty();
        while (address.isEmpty()) {
            Thread.onSpinWait();
            address = Optional.ofNullable(port.address());
        }
        return address.get();
    }

    @Test
    void busyPortOpensOnceFreeAndBothEventsAreLoggedOnce() throws Exception {
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        int number = taken.getLocalPort();
        try (PluginPort port = open(number, Encryption.NONE)) {
            awaitTries(4);
            assertNull(port.address());
            taken.close();
            assertEquals(number, awaitAddress(port).getPort());
            // The first thread makes the attempts.
            context.threads().get(0).join();
            assertEquals(2, log.lines().size(), log.lines()::toString);
            String failure = log.lines().get(0);
            assertTrue(
                    failure.startsWith("WARN Cannot serve pages; retrying: 127.0.0.1:" + number)
                            && failure.endsWith("; set own.port"),
                    failure);
            assertEquals(
                    "INFO Serving pages on /127.0.0.1:" + number + "/here",
                    log.lines().get(1));
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), number)) {
                client.getOutputStream()
                        .write("GET /x HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
                String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(answer.startsWith("HTTP/1.1 200 ") && answer.endsWith("/x"), answer);
            }
        }
    }

    @Test
    void portThatIsBusyForAMinuteIsLeftToItsOwner() throws Exception {
        TestClock clock = new TestClock(Instant.EPOCH);
        context.use(clock);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PluginPort port = open(taken.getLocalPort(), Encryption.NONE)) {
            clock.forward(Duration.ofSeconds(59));
            awaitTries(context.threadRequests("http") + 2);
            clock.forward(Duration.ofSeconds(1));
            context.threads().get(0).join();
            assertNull(port.address());
            assertEquals(2, log.lines().size(), log.lines()::toString);
            assertTrue(
                    log.lines().get(1).startsWith("WARN Cannot serve pages until this server is restarted: 127.0.0.1:"),
                    log.lines()::toString);
        }
    }

    @Test
    void portOpensOnceItsKeysExist(@TempDir Path directory) throws Exception {
        X509Bundle own = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Path file = directory.resolve("server.pem");
        context.given().put("ssl.keyStore.location", file.toString());
        try (PluginPort port = open(0, Encryption.ALWAYS)) {
            assertNull(port.address());
            String failure = log.lines().get(0);
            assertTrue(
                    failure.startsWith("WARN Cannot serve pages; retrying: ") && failure.contains(file.toString()),
                    failure);
            Path whole = directory.resolve("whole");
            Files.writeString(whole, own.getCertificatePathPEM() + own.getPrivateKeyPEM());
            Files.move(whole, file);
            assertTrue(awaitAddress(port).getPort() > 0);
        }
    }

    @Test
    void settingsThatAreWrongAreNotTriedAgain() {
        try (PluginPort port = open(0, Encryption.ALWAYS)) {
            assertNull(port.address());
            assertEquals(List.of(), context.threads());
            assertTrue(
                    log.lines().get(0).startsWith("WARN Cannot serve pages: ssl.keyStore.location"),
                    log.lines()::toString);
        }
    }

    @Test
    void aPortThatIsClosedBeforeItOpensStaysClosed() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PluginPort port = open(taken.getLocalPort(), Encryption.NONE);
            awaitTries(2);
            port.close();
            for (Thread thread : context.threads()) {
                thread.join();
                assertFalse(thread.isAlive());
            }
            assertNull(port.address());
        }
    }
}
