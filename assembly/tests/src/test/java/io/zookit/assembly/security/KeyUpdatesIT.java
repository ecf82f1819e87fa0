package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.security.KeyUpdatePeer.Outcome;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On every TLS port, a peer requests key updates and does not read the responses. */
@Timeout(300)
class KeyUpdatesIT {
    private static final String JVM = "-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    private final int secure = Ports.free();
    private final int quorum = Ports.free();
    private final int election = Ports.free();
    private final int admin = Ports.free();
    private final int metrics = Ports.free();
    private final int secureGateway = Ports.free();

    @TempDir
    Path directory = Path.of("");

    @Test
    void thePeerIsStoppedAndOtherClientsAreServed() throws Exception {
        assumeTrue(Epoll.isAvailable(), "the peer needs a socket option that only epoll supports");
        Keys keys = new Keys(directory.resolve("keys"));
        Path secret = keys.secret("server", keys.issue("server"));
        String[] stores = Keys.linesFor(secret);
        SSLContext tls = SSLContext.getInstance("TLSv1.3");
        tls.init(keys.issue("peer").toKeyManagerFactory().getKeyManagers(), new TrustManager[] {keys.trust()}, null);
        try (Member server = start(secret);
                GatewayProcess gateway = new GatewayProcess(
                        directory,
                        Map.of("GATEWAY_JVMFLAGS", JVM),
                        server.connectString(),
                        List.of(stores[0], stores[1], "ssl.clientAuth=none", "secureClientPort=" + secureGateway));
                Client direct = Client.connect("127.0.0.1:" + secure, 30_000, keys.client(keys.issue("direct")));
                Client relayed = Client.connect("127.0.0.1:" + secureGateway, 30_000, keys.client())) {
            // Netty's handler limits its pending responses.
            for (int port : List.of(secure, server.clientPort(), admin, metrics, secureGateway)) {
                try (KeyUpdatePeer peer = new KeyUpdatePeer(tls, port)) {
                    assertEquals(Outcome.DISCONNECTED, peer.requestUpdates(Running.PATIENCE), "port " + port);
                    assertServed(direct, relayed);
                }
            }
            // The quorum port disconnects the peer, and the election port stops reading.
            for (int port : List.of(quorum, election)) {
                try (KeyUpdatePeer peer = new KeyUpdatePeer(tls, port)) {
                    assertNotEquals(Outcome.UNLIMITED, peer.requestUpdates(Duration.ofMillis(500)), "port " + port);
                    assertServed(direct, relayed);
                }
            }
            assertTrue(get(tls, admin, "/commands/ruok").startsWith("HTTP/1.1 200"));
            assertTrue(get(tls, metrics, "/metrics").startsWith("HTTP/1.1 200"));
            String logs = server.process().text() + gateway.process().text();
            assertFalse(logs.contains("OutOf"), logs);
        }
    }

    /** Starts an ensemble of one member, whose client port also accepts TLS. */
    private Member start(Path secret) throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("data")).resolve("myid"), "1");
        Files.createFile(directory.resolve("data/initialize"));
        return Member.standalone(
                Distribution.built(),
                directory,
                Map.of("SERVER_JVMFLAGS", JVM),
                "standaloneEnabled=false",
                "server.1=127.0.0.1:" + quorum + ":" + election,
                "sslQuorum=true",
                "ssl.quorum.keyStore.location=" + secret,
                "ssl.quorum.trustStore.location=" + secret,
                "client.portUnification=true",
                // The peer has no session, and must not be disconnected for that reason.
                "nio.sessionlessCnxnTimeout=300000",
                "secureClientPortAddress=127.0.0.1",
                "secureClientPort=" + secure,
                "ssl.keyStore.location=" + secret,
                "ssl.trustStore.location=" + secret,
                "admin.serverAddress=127.0.0.1",
                "admin.serverPort=" + admin,
                "admin.forceHttps=true",
                "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                "metricsProvider.httpHost=127.0.0.1",
                "metricsProvider.httpsPort=" + metrics,
                "metricsProvider.ssl.keyStore.location=" + secret,
                "metricsProvider.ssl.trustStore.location=" + secret);
    }

    private static void assertServed(Client... clients) throws Exception {
        for (Client client : clients) {
            assertNotNull(client.zk().setData("/", Client.bytes("served"), -1));
        }
    }

    private static String get(SSLContext tls, int port, String path) throws IOException {
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
