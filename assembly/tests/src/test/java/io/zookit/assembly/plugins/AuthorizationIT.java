package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.ports.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs authorization-file, and checks its policy on the routes outside the client protocol. */
@Timeout(600)
class AuthorizationIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ALICE = "alice:secret";
    private static final String SUPER = "super:secret";
    private static final byte[] DATA = Client.bytes("confidential");

    @TempDir
    static Path shared = Path.of("");

    private static Distribution kit = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void installThePlugin() throws Exception {
        kit = Distribution.built().copyTo(shared.resolve("kit"));
        tool("", "plugin", "install", Maven.optionalPlugin("authorization-file").toString())
                .expect(0);
    }

    private static ToolRun tool(String credentials, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(kit.directory().resolve("bin/zkTool.sh").toString()));
        command.addAll(List.of(arguments));
        return ToolRun.of(
                shared, credentials.isEmpty() ? Map.of() : Map.of("ZK_AUTH", "digest:" + credentials), command);
    }

    /** Writes a policy that reserves {@code /a} for Alice, and returns the line of {@code zoo.cfg} that names it. */
    private String policy(String... more) throws Exception {
        String rules = "/a cdrwa digest:" + DigestAuthenticationProvider.generateDigest(ALICE) + "\n"
                + String.join("\n", more);
        return "authorization.file.location=" + Files.writeString(directory.resolve("policy.txt"), rules);
    }

    private static int status(int port, String path, String credentials) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "digest " + credentials)
                .build();
        return HTTP.send(request, BodyHandlers.discarding()).statusCode();
    }

    @Test
    void thePolicyAppliesToTheConsoleSnapshotsTheHistoryAndTheTools() throws Exception {
        int admin = Ports.free();
        try (Member server = Member.standalone(
                        kit,
                        directory,
                        "plugin.authorization=file",
                        policy("/ cdrwa world:anyone"),
                        "admin.serverPort=" + admin,
                        "DigestAuthenticationProvider.superDigest="
                                + DigestAuthenticationProvider.generateDigest(SUPER));
                Client alice = Client.connect(server)) {
            alice.zk().addAuthInfo("digest", Client.bytes(ALICE));
            alice.zk().create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            alice.zk().create("/a/b", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            for (String route : List.of("znode", "children", "count")) {
                HttpPage page = HttpPage.get(admin, "/console/api/" + route + "?path=/a");
                assertEquals(403, page.status(), route);
                assertTrue(page.body().contains("the policy of the authorization plugin file"), page::body);
            }
            alice.zk().create("/own", DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            HttpPage own = HttpPage.get(admin, "/console/api/znode?path=/own");
            assertTrue(own.body().contains("the ACL of /own does not allow"), own::body);
            alice.zk().delete("/own", -1);
            for (String route : List.of("export?path=/", "search?path=/&values=true&text=confid")) {
                HttpPage page = HttpPage.get(admin, "/console/api/" + route);
                assertFalse(
                        page.status() == 0
                                || page.body().contains("/a/b")
                                || page.body().contains("confidential"),
                        page::body);
            }
            assertEquals(403, status(admin, "/commands/snapshot", "alice:guess"));
            assertEquals(200, status(admin, "/commands/snapshot", ALICE));
            String top = HttpPage.get(admin, "/commands/top").body();
            assertTrue(top.contains("/...") && !top.contains("/a/b"), top);
            ToolRun backup = tool(
                    "alice:guess",
                    "backup",
                    "--server",
                    server.connectString(),
                    directory.resolve("denied.zkb").toString());
            assertTrue(backup.exitCode() != 0 && backup.text().contains("permission denied"), backup.text());

            policy("/ r nonsense");
            tool(SUPER, "reload", "--server", server.connectString()).expect(2, "policy.txt, line 2: expected");
            ToolRun check =
                    tool("", "check-config", directory.resolve("zoo.cfg").toString());
            assertTrue(check.exitCode() != 0 && check.text().contains("policy.txt, line 2: expected"), check.text());

            // From now on Alice has no permission outside her subtree.
            policy();
            tool(SUPER, "reload", "--server", server.connectString()).expect(0, "the policy of authorization/file");
            assertEquals(403, status(admin, "/commands/snapshot", ALICE));
            assertEquals(200, status(admin, "/history/changes?path=/a", SUPER));
            alice.zk().delete("/a/b", -1);
            tool(
                            ALICE,
                            "undelete",
                            "/a/b",
                            "--data",
                            directory.resolve("zoo.cfg").toString(),
                            "--yes")
                    .expect(0, "1 znode");
            assertEquals("confidential", Client.text(alice.zk().getData("/a/b", false, null)));
        }
    }

    @Test
    void theGeneratedPluginPassesItsContracts() throws Exception {
        tool("", "plugin", "new", "authorization", "teams").expect(0);

        String built =
                Maven.withOurs(shared.resolve("repository")).run(0, shared.resolve("authorization-teams"), "verify");

        for (String test : List.of("TeamsAuthorizerTest", "PackagingIT", "ServedIT")) {
            assertTrue(built.contains("Running com.example.zookit.teams." + test), built);
        }
    }

    @Test
    void aFollowerEnforcesThePolicyUnderAnApacheLeader() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, Member.Kind.OURS, Member.Kind.APACHE)) {
            ensemble.member(1).runs(kit);
            ensemble.start(1, "plugin.authorization=file", policy("/ r world:anyone"));
            ensemble.start(2);
            ensemble.awaitAll();
            assertEquals(Member.Kind.APACHE, ensemble.awaitLeader().kind());
            try (Client client = ensemble.member(1).connect()) {
                assertThrows(
                        NoAuthException.class,
                        () -> client.zk().create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                client.zk().addAuthInfo("digest", Client.bytes(ALICE));
                client.zk().create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                assertThrows(
                        NoAuthException.class,
                        () -> client.zk().multi(List.of(Op.delete("/a", -1), Op.setData("/", DATA, -1))));
                assertEquals("confidential", Client.text(client.zk().getData("/a", false, null)));
            }
        }
    }
}
