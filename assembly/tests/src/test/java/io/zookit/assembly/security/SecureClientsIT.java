package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.io.Writer;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("premerge")
class SecureClientsIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private final Keys keys;
    private final Path files;

    SecureClientsIT(@TempDir Path files) throws Exception {
        this.files = files;
        this.keys = new Keys(files);
    }

    private static Client connect(Member server, ZKClientConfig settings) throws Exception {
        Client client = Client.begin(server.connectString(), settings);
        client.await(KeeperState.SyncConnected);
        return client;
    }

    private static String[] with(String[] lines, String... more) {
        String[] all = Arrays.copyOf(lines, lines.length + more.length);
        System.arraycopy(more, 0, all, lines.length, more.length);
        return all;
    }

    @Test
    void aClientsIdentityIsTheSubjectOfItsCertificate() throws Exception {
        String[] lines = with(
                Keys.linesFor(keys.secret("server", keys.issue("server"))),
                "X509AuthenticationProvider.superUser=CN=admin");
        try (Member server = Member.standaloneWithTls(distribution, directory.resolve("server"), lines);
                Client alice = connect(server, keys.client(keys.issue("alice")));
                Client bob = connect(server, keys.client(keys.issue("bob")));
                Client admin = connect(server, keys.client(keys.issue("admin")))) {
            alice.zk().create("/mine", bytes("secret"), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            assertEquals(
                    "'x509,'CN=alice",
                    alice.zk()
                            .getACL("/mine", new Stat())
                            .get(0)
                            .getId()
                            .toString()
                            .trim());
            assertThrows(KeeperException.NoAuthException.class, () -> bob.zk().getData("/mine", false, null));
            assertEquals("secret", text(admin.zk().getData("/mine", false, null)));

            byte[] large = new byte[900_000];
            alice.zk().setData("/mine", large, -1);
            assertEquals(large.length, alice.zk().getData("/mine", false, null).length);
        }
    }

    @Test
    void untrustedClientIsRejectedAndTheReasonLogged() throws Exception {
        // A client presents its certificate only if the server names its CA, so both CAs have the same name.
        Keys elsewhere = new Keys(directory.resolve("elsewhere").resolve(files.getFileName()));
        X509Bundle stranger = elsewhere.issue("stranger");
        try (Member server = Member.standaloneWithTls(
                distribution, directory.resolve("server"), keys.linesForStores(keys.issue("server")))) {
            assertRefused(server, keys.client(), "the client presented no certificate from a CA");
            assertRefused(server, keys.client(stranger), "the client's certificate is not signed by a CA");
            assertRefused(server, keys.client(keys.issueExpired("late")), "the client's certificate is not valid now");
            assertRefused(server, elsewhere.client(), "the client rejected this server's certificate");
            String log = server.process().text();
            assertFalse(log.contains("changeit"), log);
        }
    }

    @Test
    void aCertificateWithoutASubjectIsLoggedAsTheCauseOfARejection() throws Exception {
        String[] lines = with(
                keys.linesForStores(keys.issue("server")), "enforce.auth.enabled=true", "enforce.auth.schemes=x509");
        try (Member server = Member.standaloneWithTls(distribution, directory.resolve("server"), lines);
                Client client = Client.begin(server.connectString(), keys.client(keys.issueWithoutSubject()))) {
            assertThrows(KeeperException.class, () -> client.zk().exists("/", false));
            server.process().awaitLine("must authenticate .* Its certificate has no subject");
        }
    }

    private static void assertRefused(Member server, ZKClientConfig settings, String reason) throws Exception {
        try (Client client = Client.begin(server.connectString(), settings)) {
            server.process().awaitLine("No TLS with .*" + reason);
            assertFalse(client.zk().getState().isConnected());
        }
    }

    /** Apache's command line reads the settings from a file, and Curator receives them directly. */
    @Test
    void curatorAndApachesCommandLineConnectToo() throws Exception {
        ZKClientConfig settings = keys.client(keys.issue("app"));
        try (Member server = Member.standaloneWithTls(
                distribution,
                directory.resolve("server"),
                Keys.linesFor(keys.secret("server", keys.issue("server"))))) {
            try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                    .connectString(server.connectString())
                    .retryPolicy(new RetryOneTime(1000))
                    .zkClientConfig(settings)
                    .build()) {
                curator.start();
                curator.create().creatingParentsIfNeeded().forPath("/app/a", bytes("by TLS"));
                assertEquals("by TLS", text(curator.getData().forPath("/app/a")));
            }
            Properties all = new Properties();
            for (String name : List.of(
                    ZKClientConfig.SECURE_CLIENT,
                    ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
                    "zookeeper.ssl.keyStore.location",
                    "zookeeper.ssl.keyStore.password",
                    "zookeeper.ssl.trustStore.location",
                    "zookeeper.ssl.trustStore.password")) {
                all.setProperty(name, settings.getProperty(name));
            }
            Path file = directory.resolve("client.properties");
            try (Writer out = Files.newBufferedWriter(file)) {
                all.store(out, null);
            }
            List<String> command = List.of(
                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "org.apache.zookeeper.ZooKeeperMain",
                    "-server",
                    server.connectString(),
                    "-client-configuration",
                    file.toString(),
                    "get",
                    "/app/a");
            try (Running zkCli = Running.start(directory, Map.of(), command)) {
                assertEquals(0, zkCli.exitCode(), zkCli.text());
                assertTrue(zkCli.text().contains("by TLS"), zkCli.text());
            }
        }
    }

    /** Allows a migration from plaintext to TLS while clients stay connected. */
    @Test
    void onePortAcceptsPlaintextAndTlsClients() throws Exception {
        String[] lines = with(
                Keys.linesFor(keys.secret("server", keys.issue("server"))),
                "client.portUnification=true",
                "ssl.clientAuth=want");
        try (Member server = Member.standalone(distribution, directory.resolve("server"), lines);
                Client plain = Client.connect(server);
                Client secure = connect(server, keys.client())) {
            plain.zk().create("/a", bytes("plain"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertEquals("plain", text(secure.zk().getData("/a", false, null)));
            assertTrue(FourLetterWords.send(server.clientPort(), "srvr").contains("Mode: standalone"));
            assertTrue(wordByTls(server.clientPort(), "srvr").contains("Mode: standalone"));
        }
    }

    @Test
    void aRenewedCertificateTakesEffectWithoutARestart() throws Exception {
        Path first = keys.secret("first", keys.issue("first"));
        Path mounted = Files.createSymbolicLink(directory.resolve("tls"), first);
        try (Member server =
                        Member.standaloneWithTls(distribution, directory.resolve("server"), Keys.linesFor(mounted));
                Client before = connect(server, keys.client(keys.issue("client")))) {
            before.zk().create("/a", bytes("a"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            Path second = keys.secret("second", keys.issue("second"));
            Files.createSymbolicLink(directory.resolve("next"), second);
            Files.move(directory.resolve("next"), mounted, StandardCopyOption.ATOMIC_MOVE);
            server.process().awaitLine("new connections use the certificate of CN=second");
            try (Client after = connect(server, keys.client(keys.issue("client")))) {
                assertEquals("a", text(after.zk().getData("/a", false, null)));
            }
            Files.writeString(second.resolve("tls.key"), keys.issue("other").getPrivateKeyPEM());
            server.process().awaitLine("still using .*CN=second, .*: .*do not belong together");
            assertEquals("a", text(before.zk().getData("/a", false, null)));
            assertEquals(List.of(), before.arrivedNodeEvents());
            assertTrue(before.zk().getState().isConnected());
        }
    }

    @Test
    void aServerWithoutUsableKeysDoesNotStart() throws Exception {
        try (Running server = Member.refused(
                distribution,
                directory.resolve("server"),
                "secureClientPort=" + Ports.free(),
                "ssl.keyStore.location=/none.pem")) {
            assertEquals(2, server.exitCode(), server.text());
            assertTrue(
                    server.text().contains("ssl.keyStore.location=/none.pem: there is no file /none.pem"),
                    server.text());
        }
    }

    private String wordByTls(int port, String word) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {keys.trust()}, null);
        try (Socket plain = new Socket("127.0.0.1", port);
                SSLSocket socket =
                        (SSLSocket) context.getSocketFactory().createSocket(plain, "127.0.0.1", port, true)) {
            socket.setSoTimeout((int) Running.PATIENCE.toMillis());
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
