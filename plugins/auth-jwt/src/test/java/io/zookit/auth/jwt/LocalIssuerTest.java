package io.zookit.auth.jwt;

import static io.zookit.auth.jwt.Tokens.EC_KEY;
import static io.zookit.auth.jwt.Tokens.RSA_KEY;
import static io.zookit.auth.jwt.Tokens.sign;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.JWK;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests against an issuer on loopback that, like the Kubernetes API server, has its own CA and requires a bearer token. */
@Tag("slow")
class LocalIssuerTest {
    private static final String PASSWORD = "password";
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 0);
    private static final PeerFacts PEER = new PeerFacts(ADDRESS, ADDRESS, List.of());

    @TempDir
    static Path directory;

    private static SSLContext issuerTls;

    private final TestClock clock = new TestClock(Tokens.NOW);
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String jwksBody = Tokens.jwks(RSA_KEY);
    private volatile Runnable beforeResponse = () -> {};
    private HttpsServer issuer;
    private Map<String, String> settings;
    private JwtScheme scheme;

    @BeforeAll
    static void createCertificate() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of(
                ("-genkeypair -keyalg EC -dname CN=issuer -ext san=ip:127.0.0.1 -keystore store -storepass " + PASSWORD)
                        .split(" ")));
        assertEquals(
                0,
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor());
        KeyStore store = KeyStore.getInstance(directory.resolve("store").toFile(), PASSWORD.toCharArray());
        Files.write(
                directory.resolve("ca"),
                List.of(
                        "-----BEGIN CERTIFICATE-----",
                        Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded()),
                        "-----END CERTIFICATE-----"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        issuerTls = SSLContext.getInstance("TLS");
        issuerTls.init(keys.getKeyManagers(), null, null);
    }

    @BeforeEach
    void startIssuer() throws IOException {
        issuer = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        issuer.setHttpsConfigurator(new HttpsConfigurator(issuerTls));
        issuer.createContext("/jwks", exchange -> {
            requests.incrementAndGet();
            beforeResponse.run();
            byte[] body = jwksBody.getBytes(UTF_8);
            exchange.sendResponseHeaders(
                    "Bearer test-token".equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 200 : 403,
                    body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        issuer.start();
        settings = Tokens.settings("https://127.0.0.1:" + issuer.getAddress().getPort() + "/jwks");
        settings.put("refreshSeconds", "86400");
        settings.put("fetchTimeoutMillis", "60000");
        settings.put("caFile", directory.resolve("ca").toString());
        settings.put(
                "bearerFile",
                Files.writeString(directory.resolve("bearer"), "test-token\n").toString());
    }

    @AfterEach
    void stop() {
        if (scheme != null) {
            scheme.close();
        }
        issuer.stop(0);
    }

    private JwtScheme create() {
        scheme = (JwtScheme) PluginUnderTest.create(new JwtSchemeProvider(), settings, clock);
        return scheme;
    }

    private AuthStep.Identities login(JWK key) throws Exception {
        return (AuthStep.Identities) scheme.begin(PEER).step(sign(key, Tokens.of("alice")));
    }

    @Test
    void aTokenIsValidBetweenItsTimes() throws Exception {
        create().start();
        byte[] early = sign(RSA_KEY, Tokens.of("alice").notBeforeTime(Tokens.after(31)));
        assertThrows(AuthUnavailableException.class, () -> scheme.begin(PEER).step(early));
        AuthStep.Identities alice = login(RSA_KEY);
        clock.forward(Duration.ofSeconds(629));
        assertTrue(alice.lasts().getAsBoolean());
        clock.forward(Duration.ofSeconds(1));
        assertFalse(alice.lasts().getAsBoolean());
    }

    @Test
    void aNewKeyIsFetchedWhenATokenNeedsIt() throws Exception {
        create().start();
        AuthStep.Identities old = login(RSA_KEY);
        jwksBody = Tokens.jwks(EC_KEY);
        assertEquals(List.of("alice"), login(EC_KEY).ids());
        assertTrue(old.lasts().getAsBoolean());
        assertEquals(2, requests.get());
    }

    @Test
    void aLoginWaitsForTheReadThatAnotherLoginHasStarted() throws Exception {
        create().start();
        jwksBody = Tokens.jwks(EC_KEY);
        FutureTask<AuthStep.Identities> second = new FutureTask<>(() -> login(EC_KEY));
        beforeResponse = () -> {
            // Setting the clock back extends the wait, so that the test does not depend on the speed of the response.
            clock.forward(Duration.ofMinutes(-1));
            Thread thread = new Thread(second);
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }
        };
        assertEquals(List.of("alice"), login(EC_KEY).ids());
        assertEquals(List.of("alice"), second.get().ids());
        assertEquals(2, requests.get());
    }

    @Test
    void theLogExplainsATokenThatGrantsNothing() throws Exception {
        create().start();
        List<String> lines = new ArrayList<>();
        scheme = new JwtScheme(scheme.rules(), scheme.keys(), clock, new IgnoredTokenLog(clock, lines::add));
        login(EC_KEY);
        login(EC_KEY);
        clock.forward(Duration.ofHours(1));
        login(RSA_KEY);
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).endsWith("does not publish its key \"ec\""), lines::toString);
        assertTrue(lines.get(1).contains("it expired at "), lines::toString);
    }

    @Test
    void duringAnOutageKnownKeysWorkAndOtherClientsRetry() throws Exception {
        create().start();
        jwksBody = "<html>";
        for (int i = 0; i < 3; i++) {
            assertThrows(AuthUnavailableException.class, () -> login(EC_KEY));
        }
        assertEquals(2, requests.get(), "failed fetches are rate-limited");
        assertEquals(List.of("alice"), login(RSA_KEY).ids());
        jwksBody = Tokens.jwks(RSA_KEY, EC_KEY);
        clock.forward(Duration.ofSeconds(1));
        assertEquals(List.of("alice"), login(EC_KEY).ids());
    }

    @Test
    void theServerIsNotReadyUntilTheIssuerResponds() throws Exception {
        jwksBody = "<html>";
        create().start();
        assertFalse(scheme.keys().readinessFailure().isEmpty());
        // Stops the periodic reads, which would compete with the one below.
        scheme.close();
        jwksBody = Tokens.jwks(RSA_KEY);
        clock.forward(Duration.ofSeconds(1));
        scheme.keys().refresh();
        assertTrue(scheme.keys().readinessFailure().isEmpty());
    }

    @Test
    void aReadEndsAtItsTimeout() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, ADDRESS.getAddress())) {
            settings.put("jwks", "http://127.0.0.1:" + silent.getLocalPort());
            settings.put("fetchTimeoutMillis", "1");
            create().keys().refresh();
            assertEquals(1, scheme.keys().failures());
        }
    }

    @Test
    void aSlowResponseIsDiscarded() {
        for (int excess = 0; excess < 2; excess++) {
            Duration delay = Duration.ofMillis(60_000 + excess);
            issuer.createContext("/slow" + excess, exchange -> {
                clock.forward(delay);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(jwksBody.getBytes(UTF_8));
                exchange.close();
            });
            settings.put("jwks", "https://127.0.0.1:" + issuer.getAddress().getPort() + "/slow" + excess);
            create().keys().refresh();
            assertEquals(excess, scheme.keys().failures(), "only the response after the timeout fails");
        }
    }

    @Test
    void aRedirectWithoutTlsIsNotFollowed() throws IOException {
        HttpServer plain = HttpServer.create(ADDRESS, 0);
        plain.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        plain.start();
        try {
            settings.put("jwks", "http://127.0.0.1:" + plain.getAddress().getPort());
            create().keys().refresh();
            assertEquals(1, scheme.keys().failures());
            assertEquals(1, requests.get());
        } finally {
            plain.stop(0);
        }
    }

    @Test
    void anUntrustedIssuerSuppliesNoKeys() throws Exception {
        settings.remove("caFile");
        create().start();
        assertThrows(AuthUnavailableException.class, () -> login(RSA_KEY));
        assertEquals(0, requests.get());
    }

    @Test
    void unsafeOrIncompleteSettingsStopTheStartup() {
        settings.put("jwks", directory.resolve("missing").toString());
        assertThrows(NoSuchFileException.class, create()::start);
        for (String jwks : List.of("", "http://localhost.invalid/jwks", "http://localhost@issuer.invalid/")) {
            settings.put("jwks", jwks);
            assertThrows(SettingException.class, this::create);
        }
    }
}
