package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Builds auth-jwt, storage-encrypted and a distribution with them from the release archives alone, and operates it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExamplePluginsIT {
    private static final String SECRET = "confidential";
    private static final String PATH = "/" + SECRET;
    private static final long HOUR = 3_600;

    @TempDir
    static Path directory = Path.of("");

    private Distribution made;
    private TokenIssuer issuer;
    private List<String> settings;

    @BeforeAll
    void build() throws Exception {
        for (String suffix : List.of("", "-repository")) {
            ToolRun.of(
                            directory,
                            Map.of(),
                            List.of("tar", "-xzf", Maven.archive(suffix).toString()))
                    .expect(0);
        }
        Path kit = directory.resolve("zookit-" + System.getProperty("zookit.version"));
        Maven maven = Maven.empty(directory.resolve("m2"));
        for (String plugin : List.of("auth-jwt", "storage-encrypted")) {
            Path project = kit.resolve("examples").resolve(plugin);
            // The main build runs their tests.
            maven.run(0, project, "package", "-DskipTests");
            maven.install(project, "com.example", plugin, "1.0.0", "jar");
        }
        issuer = new TokenIssuer();
        settings = List.of(
                "plugin.transport=selector",
                "plugin.auth=world,jwt",
                "auth.jwt.issuer=" + issuer.url(),
                "auth.jwt.jwks=" + issuer.url(),
                "auth.jwt.audience=zookit",
                "auth.jwt.refreshSeconds=1",
                "auth.jwt.clockSkewSeconds=0",
                "preAllocSize=64",
                "storage.encrypted.keyFile=" + directory.resolve("keys"));
        Path project = directory.resolve("project");
        ZooCfg.write(project.resolve("conf"), Ports.free(), with("encrypted+mapdb"));
        Files.writeString(
                project.resolve("pom.xml"),
                String.join("\n", Page.of("docs/extend/custom-distributions.md").shown("pom.xml"))
                        .replace("file:///opt/zookit/", kit.toUri().toString()));
        Files.write(
                project.resolve("plugins.list"),
                List.of(
                        "transport-selector",
                        "consensus-single",
                        "consensus-zab",
                        "storage-mapdb",
                        "auth-world",
                        "session-buckets",
                        "com.example:auth-jwt:1.0.0",
                        "com.example:storage-encrypted:1.0.0"));
        maven.run(0, project, "package", "-Dzookit.runtime");
        made = new Distribution(project.resolve("target/my-zookit"));
    }

    @AfterAll
    void stopIssuer() {
        if (issuer != null) {
            issuer.close();
        }
    }

    private String[] with(String storage) {
        return Stream.concat(settings.stream(), Stream.of("plugin.storage=" + storage))
                .toArray(String[]::new);
    }

    private static void keys(String... letters) throws IOException {
        Files.write(
                directory.resolve("keys"),
                Stream.of(letters).map(letter -> letter.repeat(43) + "=").toList());
    }

    private ToolRun tool(Object... arguments) throws Exception {
        List<String> command = Stream.concat(Stream.of(made.directory().resolve("bin/zkTool.sh")), Stream.of(arguments))
                .map(String::valueOf)
                .toList();
        return ToolRun.of(
                directory, Map.of("ZK_AUTH", "jwt:" + Client.text(issuer.token("tool", "shop", HOUR))), command);
    }

    /** Returns whether the client may write, once it is connected. */
    private static boolean writes(Client client) throws Exception {
        AtomicBoolean allowed = new AtomicBoolean();
        Waiting.until(
                () -> {
                    try {
                        client.zk().setData(PATH, Client.bytes(SECRET), -1);
                        allowed.set(true);
                        return true;
                    } catch (KeeperException.NoAuthException denied) {
                        return true;
                    } catch (KeeperException.ConnectionLossException reconnecting) {
                        return false;
                    }
                },
                () -> "the client is connected");
        return allowed.get();
    }

    private static void assertNothingReadable(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(SECRET),
                        file::toString);
            }
        }
    }

    @Test
    void threeMembersServeThroughALeaderKillARenewalAndKeyRotations() throws Exception {
        keys("A");
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory.resolve("ensemble"), 3).with(with("encrypted+mapdb"))) {
            ensemble.members().forEach(member -> member.runs(made));
            Member leader = ensemble.startAll().awaitLeader();
            try (Client client = ensemble.clientWithout(leader)) {
                ZooKeeper zk = client.zk();
                zk.create(
                        PATH,
                        null,
                        Collections.singletonList(
                                new ACL(ZooDefs.Perms.ALL, new Id("jwt", "@system:serviceaccounts:shop"))),
                        CreateMode.PERSISTENT);
                zk.addAuthInfo("jwt", issuer.token("cart", "shop", 3));
                Waiting.until(() -> !writes(client), () -> "the token expires");
                zk.addAuthInfo("jwt", issuer.token("cart", "shop", HOUR));
                assertTrue(writes(client), "a group permits a write through a follower");
                zk.create("/own", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
                assertEquals(List.of(new ACL(ZooDefs.Perms.ALL, new Id("jwt", "cart"))), zk.getACL("/own", null));

                leader.kill();
                assertTrue(writes(client));
                leader.startAgain();
                ensemble.awaitAll();

                issuer.rotate();
                Waiting.until(() -> !writes(client), () -> "the signing key is withdrawn");
                zk.addAuthInfo("jwt", issuer.token("cart", "shop", HOUR));
                assertTrue(writes(client));

                keys("E", "A");
                restartAll(ensemble, client);
                fillLogFile(client);
                for (Member member : ensemble.members()) {
                    tool("purge", "--reclaim", member.configuration()).expect(0);
                }
                keys("E");
                restartAll(ensemble, client);

                Member wiped = ensemble.awaitFollower();
                wiped.kill();
                wiped.wipeKeepingId();
                wiped.startAgain();
                ensemble.awaitAll();
                assertTrue(writes(client));
                assertEquals(zk.getSessionId(), zk.exists("/own", false).getEphemeralOwner());
            }
            for (Member member : ensemble.members()) {
                member.end();
                tool("read", PATH, "--data", member.configuration()).expect(0, SECRET);
                assertNothingReadable(member.data());
            }
        }
    }

    @Test
    void anUnchangedCuratorClientUsesTheRotatingTokenOfItsGateway() throws Exception {
        Path token = projectToken("first");
        List<ConnectionState> states = new CopyOnWriteArrayList<>();
        try (Ensemble ensemble = Ensemble.ofOurs(directory.resolve("tokens"), 3)
                .with(with("mapdb"))
                .with("enforce.auth.enabled=true", "enforce.auth.schemes=jwt")) {
            ensemble.members().forEach(member -> member.runs(made));
            ensemble.startAll().awaitLeader();
            try (GatewayProcess gateway = new GatewayProcess(
                            directory, ensemble.connectString(), List.of(), "--token-file=" + token, "--share-token");
                    CuratorFramework curator = CuratorFrameworkFactory.builder()
                            .connectString(gateway.connectString())
                            .ensembleTracker(false)
                            .retryPolicy(new RetryNTimes(0, 0))
                            .build()) {
                curator.getConnectionStateListenable().addListener((client, state) -> states.add(state));
                curator.start();
                curator.create()
                        .withMode(CreateMode.EPHEMERAL)
                        .withACL(Collections.singletonList(new ACL(ZooDefs.Perms.ALL, new Id("jwt", "second"))))
                        .forPath(PATH, Client.bytes(SECRET));
                assertFalse(reads(curator));

                projectToken("second");
                Waiting.until(() -> reads(curator), () -> "the gateway sends the new token");

                gateway.awaitMetric("sessions", 1);
                ensemble.members().stream()
                        .filter(member -> gateway.metric("sessions{member=\"" + member.connectString() + "\"}") == 1)
                        .findFirst()
                        .orElseThrow()
                        .kill();
                assertTrue(reads(curator));
                gateway.awaitMetric("moves_total", 1);
                assertEquals(List.of(ConnectionState.CONNECTED), states);
                assertFalse(gateway.process().text().contains(Files.readString(token)));

                String shell =
                        Distribution.built().directory().resolve("bin/zkCli.sh").toString();
                ToolRun.of(
                                directory,
                                Map.of(),
                                List.of(
                                        shell,
                                        "--token-file",
                                        token.toString(),
                                        "-server",
                                        ensemble.connectString(),
                                        "get",
                                        PATH))
                        .expect(0, SECRET);
                ToolRun.tool(
                                directory,
                                Map.of("ZK_TOKEN_FILE", token.toString()),
                                "backup",
                                "--server",
                                ensemble.connectString(),
                                "tokens.zkb")
                        .expect(0);
            }
        }
    }

    /** Replaces the token file atomically, as Kubernetes does. */
    private Path projectToken(String user) throws Exception {
        Path next = Files.write(directory.resolve("token.next"), issuer.token(user, "shop", HOUR));
        return Files.move(next, directory.resolve("token"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean reads(CuratorFramework curator) throws Exception {
        try {
            return SECRET.equals(Client.text(curator.getData().forPath(PATH)));
        } catch (KeeperException.NoAuthException denied) {
            return false;
        }
    }

    private static void fillLogFile(Client client) throws Exception {
        client.zk().create("/filler", new byte[200_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void restartAll(Ensemble ensemble, Client client) throws Exception {
        for (Member member : ensemble.members()) {
            member.end();
            member.startAgain();
            ensemble.awaitAll();
            assertTrue(writes(client));
        }
    }

    @Test
    void theToolsWorkOnConvertedData() throws Exception {
        keys("A");
        Path home = directory.resolve("standalone");
        Path config = home.resolve("zoo.cfg");
        try (Member server = Member.standalone(made, home, with("mapdb"));
                Client client = Client.connect(server)) {
            client.zk().create("/earlier", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        ZooCfg.write(home, Ports.free(), with("encrypted+mapdb"));
        tool("convert", "mapdb:" + home.resolve("data"), config).expect(0, "without the codec encrypted remains in");
        tool("check-config", config).expect(0, "remains in " + home.resolve("data/data.until-"));
        assertRefused(home, "mapdb", "plugin.storage=encrypted+mapdb");
        try (Member server = Member.standalone(made, home, with("encrypted+mapdb"))) {
            try (Client client = Client.connect(server)) {
                assertNotNull(client.zk().exists("/earlier", false));
                client.zk().create(PATH, Client.bytes(SECRET), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.zk().delete(PATH, -1);
                // A query would index the closed file.
                fillLogFile(client);
            }

            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                tool("history", PATH, "--data", config).expect(0, SECRET);
                tool("undelete", PATH, "--yes", "--data", config).expect(0);
                assertEquals(SECRET, Client.text(client.zk().getData(PATH, false, null)));
            }
            tool("backup", "--server", server.connectString(), "all.zkb").expect(0);
            assertFalse(tool("check-config", config).expect(0).text().contains("limits.dataBytes"));
        }
        tool("verify", config).expect(0, "state: valid");
        assertNothingReadable(home.resolve("data"));
        keys("Q");
        assertRefused(home, "encrypted+mapdb", "Add the missing key");
        Files.delete(directory.resolve("keys"));
        assertRefused(home, "encrypted+mapdb", "cannot read the encryption keys");
        tool("check-config", config).expect(2, "cannot read the encryption keys");
    }

    private void assertRefused(Path home, String storage, String reason) throws Exception {
        try (Running server = Member.refused(made, home, with(storage))) {
            assertNotEquals(0, server.exitCode());
            assertTrue(server.text().contains(reason), server.text());
        }
    }
}
