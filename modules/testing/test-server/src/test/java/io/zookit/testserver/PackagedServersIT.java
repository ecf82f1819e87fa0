package io.zookit.testserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packaged servers with Apache ZooKeeper's client. */
@SuppressWarnings("try")
class PackagedServersIT {
    private final List<String> properties = new ArrayList<>();

    @TempDir
    Path directory = Path.of("");

    private void setProperty(String name, String value) {
        properties.add(name);
        System.setProperty(name, value);
    }

    @AfterEach
    void clearProperties() {
        properties.forEach(System::clearProperty);
        Configuration.setConfiguration(null);
    }

    @Test
    void aPluginOnTheClassPathCanBeSelected() throws Exception {
        try (ZookitTestServer server =
                        new ZookitTestServer(ServerSettings.defaults().set("plugin.authorization", "vault"));
                Session session = new Session(server.connectString())) {
            session.create("/open", CreateMode.PERSISTENT);

            assertThrows(KeeperException.NoAuthException.class, () -> session.create("/vault", CreateMode.PERSISTENT));
        }
    }

    @Test
    void theServerReportsItsVersion() throws Exception {
        try (ZookitTestServer server = new ZookitTestServer();
                Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.getOutputStream().write("srvr".getBytes(UTF_8));

            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);

            assertTrue(response.matches("(?s).*zookit-\\d+\\.\\d+.*"), response);
        }
    }

    @Test
    void aSessionSurvivesARestartAndALostConnectionUntilItIsExpired() throws Exception {
        try (ZookitTestServer server = new ZookitTestServer();
                Session owner = new Session(server.connectString())) {
            owner.create("/mine", CreateMode.EPHEMERAL);

            server.restart();
            owner.await(KeeperState.SyncConnected);
            assertEquals(1, server.cutConnections());
            owner.await(KeeperState.SyncConnected);
            assertNotNull(owner.zk.exists("/mine", false));

            server.expireSession(owner.zk.getSessionId());
            try (Session other = new Session(server.connectString())) {
                assertNull(other.zk.exists("/mine", false));
            }
            assertThrows(IllegalArgumentException.class, () -> server.expireSession(1));
        }
    }

    @Test
    void aDataDirectoryOutlivesItsServer() throws Exception {
        ServerSettings settings = ServerSettings.defaults().dataDirectory(directory);
        try (ZookitTestServer first = new ZookitTestServer(settings);
                Session session = new Session(first.connectString())) {
            session.create("/kept", CreateMode.PERSISTENT);
        }

        try (ZookitTestServer second = new ZookitTestServer(settings);
                Session session = new Session(second.connectString())) {
            assertNotNull(session.zk.exists("/kept", false));
        }
    }

    @Test
    void systemPropertiesApplyUnlessTheKeyIsSet() throws Exception {
        setProperty("zookeeper.extendedTypesEnabled", "true");
        setProperty("zookeeper.skipACL", "yes");
        setProperty("zookeeper.admin.enableServer", "false");
        setProperty("zookeeper.serverCnxnFactory", "org.apache.zookeeper.server.NIOServerCnxnFactory");
        setProperty("zookeeper.sasl.client", "false");

        try (ZookitTestServer server =
                        new ZookitTestServer(ServerSettings.defaults().set("skipACL", "no"));
                Session session = new Session(server.connectString())) {
            session.zk.create("/ttl", new byte[0], Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 600_000);

            assertThrows(KeeperException.NoAuthException.class, () -> session.zk.setData("/ttl", new byte[1], -1));
        }
    }

    @Test
    void aSystemPropertyReplacesATestDefault() {
        setProperty("zookeeper.plugin.storage", "absent");

        String message =
                assertThrows(IllegalStateException.class, ZookitTestServer::new).getMessage();

        assertTrue(message.contains("zookeeper.plugin.storage"), message);
    }

    @Test
    void aJaasFileEnablesSasl() throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="secret"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="secret"; };
                """);
        setProperty("java.security.auth.login.config", jaas.toString());
        setProperty("zookeeper.authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        setProperty("zookeeper.fips-mode", "false");
        Configuration.setConfiguration(null);

        try (ZookitTestServer server = new ZookitTestServer();
                Session session = new Session(server.connectString())) {
            session.zk.create("/bob", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

            assertEquals(
                    "'sasl,'bob\n",
                    session.zk.getACL("/bob", null).get(0).getId().toString());
        }
    }

    @Test
    void aJaasFileOfTheApplicationDoesNotPreventStartup() throws Exception {
        Path jaas = Files.writeString(
                directory.resolve("jaas.conf"), "KafkaClient { com.example.LoginModule required; };\n");
        setProperty("java.security.auth.login.config", jaas.toString());
        Configuration.setConfiguration(null);

        try (ZookitTestServer server = new ZookitTestServer();
                Session session = new Session(server.connectString())) {
            assertNotNull(session.zk.exists("/", false));
        }
    }

    @Test
    void tlsPropertiesEnableTls() throws Exception {
        X509Bundle certificate = new CertificateBuilder()
                .subject("CN=localhost")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Path keys = Files.writeString(
                directory.resolve("server.pem"), certificate.getPrivateKeyPEM() + certificate.getCertificatePEM());
        setProperty("zookeeper.ssl.keyStore.location", keys.toString());
        setProperty("zookeeper.ssl.clientAuth", "none");
        setProperty("zookeeper.client.portUnification", "true");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {certificate.toTrustManager()}, null);

        try (ZookitTestServer server = new ZookitTestServer();
                Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", server.port())) {
            socket.getOutputStream().write("srvr".getBytes(UTF_8));

            assertEquals("Zookeeper", new String(socket.getInputStream().readNBytes(9), UTF_8));
        }
    }

    @Test
    void failuresNameTheCauseAndKeepTheContextClassLoader() {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        ZookitTestServer first = new ZookitTestServer();
        try (first) {
            ServerSettings taken = ServerSettings.defaults().port(first.port());

            String message = assertThrows(IllegalStateException.class, () -> new ZookitTestServer(taken))
                    .getMessage();

            assertTrue(message.contains(Integer.toString(first.port())), message);
            assertThrows(IllegalArgumentException.class, () -> new ZookitTestEnsemble(3, taken));
            assertThrows(IllegalArgumentException.class, () -> new ZookitTestEnsemble(1));
        }
        first.close();
        assertThrows(IllegalStateException.class, first::start);
        assertSame(before, Thread.currentThread().getContextClassLoader());
    }

    @Test
    void anEnsembleReplacesItsLeaderAndHeals() throws Exception {
        setProperty("zookeeper.extendedTypesEnabled", "true");
        try (ZookitTestEnsemble ensemble = new ZookitTestEnsemble(3)) {
            ZookitTestEnsemble.Member old = ensemble.leader();
            old.cut();
            assertTrue(old.isCut() && old.isRunning() && !old.isLeader(), old::toString);
            assertNotEquals(old.id(), ensemble.leader().id());
            ZookitTestEnsemble.Member follower = ensemble.followers().get(0);
            try (Session session = new Session(follower.connectString())) {
                session.zk.create(
                        "/ttl", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 600_000);
                session.create("/mine", CreateMode.EPHEMERAL);
                assertEquals(1, ensemble.cutConnections());
                ensemble.expireSession(session.zk.getSessionId());
            }

            old.join();
            old.restart();
            follower.stop();
            ensemble.heal();

            assertEquals(2, ensemble.followers().size());
            try (Session session = new Session(ensemble.connectString())) {
                assertNotNull(session.zk.exists("/ttl", false));
                assertNull(session.zk.exists("/mine", false));
            }
        }
    }

    @Test
    void fourLetterCommandsAreAllowedUnlessRestricted() throws Exception {
        try (ZookitTestServer server = new ZookitTestServer()) {
            assertEquals("imok", command(server, "ruok"));
            assertTrue(command(server, "stat").contains("Mode: standalone"));
            setProperty("zookeeper.4lw.commands.whitelist", "stat");
            server.restart();
            assertTrue(command(server, "ruok").contains("not in the whitelist"));
        }
    }

    private static String command(ZookitTestServer server, String command) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.getOutputStream().write(command.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
