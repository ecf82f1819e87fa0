package io.zookit.assembly.migration;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Znodes;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A shadow of an ensemble of Apache ZooKeeper. */
@Timeout(600)
class ShadowIT {
    private static final String HISTORY = "/history/znodes?path=/secret";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @MethodSource("io.zookit.apacheserver.ApacheProcess#versions")
    void shadowVerifiesWithoutWritingAndReportsAPlantedDifference(String version) throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, APACHE)
                        .ofVersion(version)
                        .with("reconfigEnabled=true", "skipACL=yes")
                        .started("-Dfile.encoding=UTF-8")
                        .startAll()
                        .filled("/before", 50);
                Shadow shadow = new Shadow(directory).withJvmFlags("-Dzookeeper.skipACL=yes");
                Client client = ensemble.client()) {
            Member leader = ensemble.awaitLeader();
            shadow.start(
                    leader.configuration(),
                    "plugin.storage=files",
                    "DigestAuthenticationProvider.superDigest="
                            + DigestAuthenticationProvider.generateDigest("admin:secret"));
            shadow.run("start", leader.connectString()).expect(1, "is running");
            Znodes.authenticate(client.zk());
            Znodes.fill(client.zk(), "/during", 50, 2);
            client.zk().create("/secret", new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            create(client, "/planted", "@abba@");
            create(client, "/deleted", "value");
            client.zk().delete("/deleted", -1);
            shadow.awaitSame(leader);
            assertIsolated(shadow, leader);
            shadow.run("report").expect(0, "Digest mismatches: 0", "ZK_SERVER_HEAP=256", "cannot verify");

            String place = shadow.directory().toString();
            ToolRun.tool(directory, Map.of(), "--config", place, "undelete", "/deleted", "--yes")
                    .expect(2, "--server");
            ToolRun.tool(
                            directory,
                            Map.of(),
                            "--config",
                            place,
                            "undelete",
                            "/deleted",
                            "--yes",
                            "--server",
                            leader.connectString())
                    .expect(0, "1 znode");

            shadow.run("stop").expect(0);
            assertFalse(shadow.log().contains(" ERROR "), shadow::log);
            // Both values have the same Adler-32 checksum, so only the digest can reveal the change.
            replaceInLog(shadow, "@abba@", "@baab@");
            shadow.run("start").expect(0);
            create(client, "/after", "");
            shadow.awaitSame(leader);
            shadow.run("report").expect(1, "Digest mismatches: 1", "still differs", "NOT_READY");
        }
    }

    private static void assertIsolated(Shadow shadow, Member leader) throws Exception {
        long zxid = Shadow.zxid(leader.word("srvr"));
        try (Client reader = Client.connect(shadow.connectString())) {
            reader.zk().sync("/");
            assertEquals("@abba@", Client.text(reader.zk().getData("/planted", false, null)));
            assertThrows(
                    KeeperException.NoAuthException.class, () -> reader.zk().getData("/secret", false, null));
            assertThrows(KeeperException.NotReadOnlyException.class, () -> create(reader, "/refused", ""));
            assertThrows(
                    KeeperException.NotReadOnlyException.class,
                    () -> reader.zk().create("/refused", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
            Znodes.authenticate(reader.zk());
            assertEquals(0, reader.zk().getData("/secret", false, null).length);
        }
        try (InputStream page = URI.create("http://127.0.0.1:" + shadow.adminPort() + "/console/")
                .toURL()
                .openStream()) {
            assertTrue(Client.text(page.readAllBytes()).contains("<html"));
        }
        assertEquals(401, status(shadow, HISTORY, "ip"), "being local proves nothing");
        assertEquals(403, status(shadow, HISTORY, "digest ann:secret"));
        assertEquals(200, status(shadow, HISTORY, "digest admin:secret"));
        assertEquals(403, status(shadow, "/commands/snapshot", "digest ann:secret"));
        assertEquals(zxid, Shadow.zxid(leader.word("srvr")));
        String metrics = leader.word("mntr");
        assertTrue(
                metrics.contains("zk_synced_followers\t2\n") && metrics.contains("zk_synced_observers\t1\n"), metrics);
    }

    private static int status(Shadow shadow, String route, String authorization) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + shadow.adminPort() + route);
        HttpURLConnection request = (HttpURLConnection) page.toURL().openConnection();
        request.setRequestProperty("Authorization", authorization);
        try {
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }

    @Test
    void shadowInheritsQuorumTlsAndSasl() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String login = "-Djava.security.auth.login.config=" + Files.writeString(directory.resolve("jaas.conf"), """
        QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_member="together"; };
        QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="member" password="together"; };
        """);
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE)
                        .with(
                                "sslQuorum=true",
                                "quorum.auth.enableSasl=true",
                                "quorum.auth.learnerRequireSasl=true",
                                "quorum.auth.serverRequireSasl=true")
                        .with(keys.linesForMembers(keys.issue("member")))
                        .started(login, "-Dzookeeper.fips-mode=false")
                        .startAll();
                Client client = ensemble.client();
                Shadow shadow = new Shadow(directory)) {
            create(client, "/above-the-data-limit", "x".repeat(900_000));
            Path file = ensemble.member(1).configuration();
            Path environment = file.resolveSibling("java.env");
            Files.writeString(environment, "exit 1\n");
            shadow.run("start", file.toString()).expect(1, "could not be read completely");
            // The member's Java is irrelevant to the shadow.
            Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"11.0.2\"\n");
            Path java = Files.createFile(
                    Files.createDirectories(directory.resolve("bin")).resolve("java"));
            assertTrue(java.toFile().setExecutable(true));
            Files.writeString(
                    environment, "JAVA_HOME='" + directory + "'\nSERVER_JVMFLAGS='-Xms64g -Xmx1m " + login + "'\n");
            Files.writeString(file, "authProvider.1=com.example.Tokens\n", StandardOpenOption.APPEND);
            shadow.start(file).expect(0, "leader.closeSocketAsync");
            shadow.run("report").expect(1, "com.example.Tokens", "Increase the heap", "NOT_READY");
            shadow.run("stop", "--dir", file.getParent().toString()).expect(2, "not the directory of a shadow");
            shadow.run("stop").expect(0);
            Files.move(shadow.directory(), directory.resolve("moved"));
            shadow.run("start", "--dir", "moved").expect(2, "has been moved");
        }
    }

    private static void create(Client client, String path, String value) throws Exception {
        client.zk().create(path, Client.bytes(value), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void replaceInLog(Shadow shadow, String value, String other) throws IOException {
        for (Path file : Distribution.list(shadow.directory().resolve("data/version-2"))) {
            if (file.getFileName().toString().startsWith("log.")) {
                Files.writeString(
                        file,
                        Files.readString(file, StandardCharsets.ISO_8859_1).replace(value, other),
                        StandardCharsets.ISO_8859_1);
            }
        }
    }
}
