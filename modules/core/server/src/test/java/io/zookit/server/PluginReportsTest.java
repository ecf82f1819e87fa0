package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.StartException;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.OpCode;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a plugin reports to a running server: its readiness, its metrics, and credentials to verify again. */
class PluginReportsTest {
    @TempDir
    Path directory;

    private final AtomicBoolean reauthenticate = new AtomicBoolean();
    private WatchedServer watched;

    private ZookitServer start(Consumer<PluginContext> registration) {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", "1024")
                .set("4lw.commands.whitelist", "mntr")
                .set("plugin.auth", "world,my-login")
                .set("plugin.metrics", "probe")
                .build();
        return ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new LoginProvider(registration, reauthenticate::get), new Probe())));
    }

    private static String command(ZookitServer server, String command) throws IOException {
        try (Socket socket = new Socket(
                server.clientAddress().getAddress(), server.clientAddress().getPort())) {
            socket.setSoTimeout(RawClient.PATIENCE_MILLIS);
            socket.getOutputStream().write(RawClient.word(command));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static MemberStatus status(ZookitServer server) throws IOException {
        return MemberStatus.parse(command(server, MemberStatus.COMMAND)).orElseThrow();
    }

    @Test
    void aFailingCheckFailsTheProbeButClientsAreServed() throws IOException {
        AtomicReference<Optional<String>> failure = new AtomicReference<>(Optional.of("no\nkeys"));
        try (ZookitServer server = start(context -> context.readinessCheck(failure::get));
                RawClient client = RawClient.open(server.clientAddress())) {
            assertFalse(watched.readiness().good());
            assertTrue(watched.readiness().reason().endsWith("is not ready: no?keys"), watched.readiness()::reason);
            assertTrue(watched.life().good());
            assertTrue(status(server).raises(Alarm.PLUGIN_NOT_READY));
            assertEquals(0, client.getData("/", false).error());
            failure.set(null);
            assertFalse(watched.readiness().good());
            failure.set(Optional.empty());
            assertTrue(watched.readiness().good());
            assertFalse(status(server).raises(Alarm.PLUGIN_NOT_READY));
        }
    }

    @Test
    void aWarningAppearsInTheStatusOfAReadyServer() throws IOException {
        try (ZookitServer server = start(context -> context.warningCheck(() -> Optional.of("old\nkeys")))) {
            assertTrue(watched.readiness().good());
            assertEquals("old?keys", status(server).details().pluginWarnings());
        }
    }

    @Test
    void theChangeCountFollowsSessionsButNotTheirRequests() {
        try (ZookitServer server = start(context -> {})) {
            long started = watched.changeCount().orElseThrow();
            try (RawClient client = RawClient.open(server.clientAddress())) {
                assertEquals(0, client.create("/a", "", 0).error());
                assertEquals(0, client.getData("/a", false).error());
                assertEquals(started + 1, watched.changeCount().orElseThrow());
            }
            assertTimeoutPreemptively(Duration.ofMillis(RawClient.PATIENCE_MILLIS), () -> {
                while (watched.changeCount().orElseThrow() != started + 2) {
                    assertTrue(watched.readiness().good());
                }
            });
        }
    }

    @Test
    void metricsAppearUnderThePluginsName() throws IOException {
        try (ZookitServer server = start(context -> {
            context.counter("logins_total", "Logins.", () -> 3);
            context.gauge("absent", "Has no value.", () -> Double.NaN);
            context.gauge("broken", "Throws.", () -> Double.parseDouble("?"));
        })) {
            String name = "plugin_auth_my_login_logins_total";
            assertEquals(
                    List.of(new Metric(name, Metric.Type.COUNTER, "Logins.", List.of(new Sample(name, 3)))),
                    watched.metrics().stream()
                            .filter(metric -> metric.name().startsWith("plugin_auth_"))
                            .toList());
            assertTrue(command(server, "mntr").contains("zk_" + name + "\t3\n"));
        }
    }

    @Test
    void anInvalidOrRepeatedMetricNameStopsTheStartup() {
        for (List<String> names : List.of(List.of("Two words"), List.of("same", "same"))) {
            assertThrows(
                    StartException.class,
                    () -> start(context -> names.forEach(name -> context.gauge(name, "A gauge.", () -> 0))));
        }
    }

    @Test
    void onlyAConnectionWhoseCredentialsMustBeVerifiedAgainIsClosed() {
        try (ZookitServer server = start(context -> {});
                RawClient client = RawClient.open(server.clientAddress());
                RawClient other = RawClient.open(server.clientAddress())) {
            client.send(writer -> {
                writer.writeInt(Xid.AUTH);
                writer.writeInt(OpCode.AUTH.code());
                writer.writeInt(0);
                writer.writeString("login");
                writer.writeString("token");
            });
            assertEquals(0, client.read().error());
            assertEquals(0, client.getData("/", false).error());
            reauthenticate.set(true);
            client.send(writer -> {
                writer.writeInt(Xid.PING);
                writer.writeInt(OpCode.PING.code());
            });
            assertTrue(client.isClosedByServer());
            assertEquals(0, other.getData("/", false).error());
        }
    }

    private final class Probe implements MetricsExporterProvider {
        @Override
        public String id() {
            return "probe";
        }

        @Override
        public MetricsExporter create(PluginContext context) {
            return new MetricsExporter() {
                @Override
                public void start(WatchedServer server) {
                    watched = server;
                }

                @Override
                public void close() {}
            };
        }
    }

    private record LoginProvider(Consumer<PluginContext> registration, BooleanSupplier reauthenticate)
            implements AuthSchemeProvider {
        @Override
        public String id() {
            return "my-login";
        }

        @Override
        public AuthScheme create(PluginContext context) {
            registration.accept(context);
            return new Login(reauthenticate);
        }
    }

    /** Accepts all credentials without an identity. */
    private record Login(BooleanSupplier reauthenticateWhen) implements AuthScheme, AuthExchange {
        @Override
        public String scheme() {
            return "login";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return this;
        }

        @Override
        public AuthStep step(byte[] credentials) {
            return new AuthStep.Identities(List.of());
        }

        @Override
        public boolean valid(String id) {
            return false;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return false;
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }
}
