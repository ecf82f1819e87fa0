package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gateway process: its options, identities, limits and choice of members. {@link GatewayFaultsIT} tests moves under load. */
class GatewayIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void discoversMembersAndRebalancesAfterARestart() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll();
                GatewayProcess gateway =
                        new GatewayProcess(directory, ensemble.member(1).connectString(), List.of())) {
            gateway.awaitMetric("members_available", 3);
            try (Client a = Client.connect(gateway.connectString());
                    Client b = Client.connect(gateway.connectString());
                    Client c = Client.connect(gateway.connectString())) {
                String atFirst = "sessions{member=\"" + ensemble.member(1).connectString();
                gateway.awaitMetric(atFirst, 1);
                ensemble.member(1).end();
                gateway.awaitMetric(atFirst, 0);
                ensemble.member(1).startAgain();
                gateway.awaitMetric(atFirst, 1);
                for (Client client : List.of(a, b, c)) {
                    assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
                    assertEquals(List.of(), client.arrivedSessionEvents());
                }
            }
            gateway.awaitMetric("connections", 0);
            assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
            assertEquals(200, gateway.page("/readyz").status());
            assertTrue(FourLetterWords.send(gateway.port(), "srvr").contains("Mode: "));
        }
    }

    @Test
    void clientsHaveTheGatewaysCertificateOnlyIfItIsShared() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        Path member = keys.secret("server", keys.issue("server"));
        String[] own = Keys.linesFor(keys.secret("gateway", keys.issue("gateway")));
        List<String> toMembers = List.of(
                "zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty",
                "zookeeper.client.secure=true",
                "zookeeper." + own[0],
                "zookeeper." + own[1]);
        int securePort = Ports.free();
        List<String> bothSides = Stream.concat(
                        toMembers.stream(), Stream.of(own[0], own[1], "secureClientPort=" + securePort))
                .toList();
        try (Member server = Member.standaloneWithTls(
                        Distribution.built(),
                        directory,
                        "ssl.keyStore.location=" + member,
                        "ssl.trustStore.location=" + member,
                        "ssl.clientAuth=want",
                        "gateway.trusted.1=x509:CN=gateway");
                GatewayProcess shared = new GatewayProcess(directory, server.connectString(), bothSides);
                GatewayProcess sidecar =
                        new GatewayProcess(directory, server.connectString(), toMembers, "--share-certificate");
                Client alice = Client.connect("127.0.0.1:" + securePort, 30_000, keys.client(keys.issue("alice")));
                Client anonymous = Client.connect(shared.connectString());
                Client application = Client.connect(sidecar.connectString())) {
            assertEquals(List.of("CN=alice"), subjects(alice));
            assertEquals(List.of(), subjects(anonymous));
            assertEquals(List.of("CN=gateway"), subjects(application));
            alice.zk().create("/large", new byte[900_000], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            assertEquals(900_000, alice.zk().getData("/large", false, null).length);
            assertTrue(FourLetterWords.send(shared.port(), "srvr").startsWith("srvr is not available"));
        }
    }

    private static List<String> subjects(Client client) throws Exception {
        return client.zk().whoAmI().stream()
                .filter(info -> info.getAuthScheme().equals("x509"))
                .map(info -> info.getUser())
                .toList();
    }

    @Test
    void usesApacheZooKeeperOnlyIfAllowed() throws Exception {
        try (Ensemble apache = Ensemble.of(directory, Member.Kind.APACHE)
                        .with("standaloneEnabled=false")
                        .startAll();
                GatewayProcess strict = new GatewayProcess(directory, apache.connectString(), List.of());
                GatewayProcess proxy = new GatewayProcess(
                        directory, apache.connectString(), List.of(), "--allow-plain-proxy", "--max-connections=1");
                Client client = Client.connect(proxy.connectString());
                Socket refused = request(strict, 0, null);
                Socket excess = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
            assertEquals(-1, refused.getInputStream().read());
            strict.process().awaitLine("requires --allow-plain-proxy");
            assertEquals(503, strict.page("/readyz").status());
            assertEquals(200, strict.page("/livez").status());
            assertEquals("imok", FourLetterWords.send(strict.port(), "ruok"));
            assertEquals(-1, excess.getInputStream().read());
            proxy.process().awaitLine("--max-connections is reached");
        }
    }

    @Test
    void clientsThatDoNotReadCannotExhaustTheMemory() throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try (Member server = Member.standalone(Distribution.built(), directory);
                GatewayProcess gateway = new GatewayProcess(directory, server.connectString(), List.of());
                Client client = Client.connect(gateway.connectString())) {
            client.zk().create("/large", new byte[1_000_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            try (Socket reader = request(gateway, 200, "/large")) {
                Waiting.until(() -> gateway.metric("buffered_bytes") > 1_000_000, gateway.process()::text);
                reader.getInputStream().skipNBytes(200_000_000);
            }
            assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
            for (int i = 0; i < 50; i++) {
                stalled.add(request(gateway, 200, "/large"));
            }
            // Timing decides whether the gateway or the server closes some of them. The limit is a quarter of the heap.
            Waiting.until(() -> gateway.metric("buffered_bytes") > 1_000_000, gateway.process()::text);
            for (int i = 0; i < 30; i++) {
                client.zk().setData("/", null, -1);
                assertTrue(gateway.metric("buffered_bytes") <= 24 << 20);
            }
            assertEquals(1_000_000, client.zk().exists("/large", false).getDataLength());
            assertEquals(List.of(), client.arrivedSessionEvents());
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    /** Sends a connect request and some reads of a znode, without reading the responses. */
    private static Socket request(GatewayProcess gateway, int reads, String path) throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(1 << 16);
        frames.putInt(28).putInt(0).putLong(0).putInt(30_000).putLong(0).putInt(0);
        for (int xid = 1; xid <= reads; xid++) {
            frames.putInt(13 + path.length()).putInt(xid).putInt(ZooDefs.OpCode.getData);
            frames.putInt(path.length()).put(Client.bytes(path)).put((byte) 0);
        }
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
        socket.setSoTimeout((int) Running.PATIENCE.toMillis());
        socket.getOutputStream().write(frames.array(), 0, frames.position());
        return socket;
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper.client.secur=true, Did you mean zookeeper.client.secure?",
        "'zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location=none.pem', cfg:2 zookeeper.ssl.trustStore.location",
        "secureClientPort=many, secureClientPort=many"
    })
    void rejectsAnInvalidConfiguration(String line, String message) throws Exception {
        Path file = Files.writeString(directory.resolve("gateway.cfg"), line);
        try (Running run =
                GatewayProcess.launch(directory, List.of("--servers=127.0.0.1:" + Ports.free(), "--config=" + file))) {
            assertEquals(2, run.exitCode(), run::text);
            assertTrue(run.text().contains(message), run::text);
        }
    }
}
