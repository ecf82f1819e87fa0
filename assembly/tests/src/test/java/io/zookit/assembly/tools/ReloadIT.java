package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.APIErrorException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code zkTool.sh reload}, locally and over the client port. */
@Timeout(600)
class ReloadIT {
    private static final String DIGEST_KEY = "DigestAuthenticationProvider.superDigest";
    private static final String SUPER = "super:secret";

    @TempDir
    Path directory = Path.of("");

    private static String superuser(String credentials) throws Exception {
        return DIGEST_KEY + "=" + DigestAuthenticationProvider.generateDigest(credentials);
    }

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(directory, Map.of("ZK_AUTH", "digest:" + SUPER), arguments);
    }

    /** Replaces the line of a key. */
    private static void set(Path file, String line) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.removeIf(other -> other.startsWith(line.substring(0, line.indexOf('=') + 1)));
        lines.add(line);
        Files.write(file, lines);
    }

    private static boolean mayCreate(Client client) throws Exception {
        return mayCreate(client, 0);
    }

    private static boolean mayCreate(Client client, int bytes) throws Exception {
        try {
            client.zk().create("/n", new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            return true;
        } catch (APIErrorException refused) {
            return false;
        }
    }

    @Test
    void theOwnerReloadsWithoutCredentialsOrAQuorumAsSystemdDoes() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            ensemble.start(1);
            Member member = ensemble.member(1);
            Path file = member.configuration();
            Map<String, String> environment = Map.of(
                    "ZOOCFGDIR",
                    file.getParent().toString(),
                    "ZOOCFG",
                    file.getFileName().toString());
            Waiting.until(() -> ToolRun.tool(directory, environment, "reload").exitCode() == 0, member::text);

            set(file, "maxClientCnxns=7");
            ToolRun.tool(directory, environment, "reload")
                    .expect(0, "applied: maxClientCnxns: 0 -> 7", "Reloaded 1 of 1");
            set(file, "maxClientCnxns=many");
            tool("reload", "--config", file.toString()).expect(2, "maxClientCnxns=many", "Nothing was changed.");
            set(file, "maxClientCnxns=8");
            set(file, "snapCount=1234");
            tool("reload", "--config", file.toString()).expect(1, "7 -> 8", "needs a restart: snapCount");
            ToolRun.tool(
                            directory,
                            Map.of("ZOOCFG", file.getFileName().toString(), "ZK_SERVER", ensemble.connectString()),
                            "reload",
                            "--config",
                            file.getParent().toString())
                    .expect(1, "needs a restart: snapCount");

            set(file, "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
            set(file, "metricsProvider.httpPort=none");
            tool("check-config", "--config-only", file.toString()).expect(2, "httpPort=none", "not start: 1 error");

            member.end();
            tool("reload", "--config", file.toString()).expect(2, "runs no server with this file");
        }
        String unit = Files.readString(Distribution.built().directory().resolve("deploy/zookit.service"));
        assertTrue(unit.contains("ExecReload=/opt/zookit/bin/zkTool.sh reload\n"));
    }

    @Test
    void aStandaloneServerReplacesItsSuperuser() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory, superuser(SUPER), "skipACL=yes")) {
            set(directory.resolve("zoo.cfg"), superuser("super:new"));
            ToolRun.tool(directory, Map.of(), "reload", "--server", server.connectString())
                    .expect(2, "Permission denied");
            ToolRun run = tool("reload", "--server", server.connectString()).expect(0, "applied: " + DIGEST_KEY);
            assertFalse(run.text().contains("super:"), run::text);
            tool("reload", "--server", server.connectString()).expect(2, "Permission denied");
            tool("reload", "--server", server.connectString(), "--auth", "digest:super:new")
                    .expect(0, "no changes");
        }
    }

    @Test
    void allMembersAreValidatedBeforeAnyChanges() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with(superuser(SUPER), "reconfigEnabled=true")
                .startAll()) {
            String servers = ensemble.member(1).connectString();
            for (Member member : ensemble.members()) {
                set(member.configuration(), "maxClientCnxns=" + (member.id() == 3 ? "many" : "50"));
            }
            tool("reload", "--server", servers)
                    .expect(2, "server 1: valid", "server 3: not reloaded", "Nothing was changed.");
            assertTrue(ensemble.member(1).word("conf").contains("maxClientCnxns=0"));

            set(ensemble.member(3).configuration(), "maxClientCnxns=50");
            tool("reload", "--server", servers, "--dry-run").expect(0, "would apply", "Validated 3 of 3");
            tool("reload", "--server", servers, "2").expect(0, "server 2: reloaded", "Reloaded 1 of 1");
            tool("reload", "--server", servers, "9").expect(2, "not a member");
            tool("reload", "--server", servers)
                    .expect(0, "server 1: reloaded", "server 2: no changes", "Reloaded 3 of 3");
            assertTrue(ensemble.member(3).word("conf").contains("maxClientCnxns=50"));

            // A reconfiguration rewrites the files, which must not count as a change.
            tool("member", "remove", "--server", servers, "3").expect(0);
            ensemble.member(3).kill();
            Waiting.until(
                    () -> ensemble.member(1).serves() && ensemble.member(2).serves(), ensemble::text);
            tool("reload", "--server", servers).expect(0, "server 1: no changes", "Reloaded 2 of 2");
        }
    }

    @Test
    void aDeadVotersDataLimitIsReportedAndCanBeLifted() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("limits.dataBytes=500000").startAll()) {
            Member leader = ensemble.awaitLeader();
            Member dead = ensemble.awaitFollower();
            Path file = leader.configuration();
            try (Client client = Client.connect(leader.connectString())) {
                assertFalse(mayCreate(client, 510_000));
                dead.kill();
                List<Member> survivors =
                        ensemble.members().stream().filter(each -> each != dead).toList();
                for (Member member : survivors) {
                    set(member.configuration(), "limits.dataBytes=5000000");
                    if (member != leader) {
                        tool("reload", "--config", member.configuration().toString());
                    }
                }
                Waiting.until(
                        () -> tool("reload", "--dry-run", "--config", file.toString())
                                .text()
                                .contains("which is down"),
                        ensemble::text);

                tool("reload", "--config", file.toString())
                        .expect(1, "in effect is 500000 bytes, that of server " + dead.id());
                assertFalse(mayCreate(client, 510_000));

                for (Member member : survivors) {
                    set(member.configuration(), "limits.ignoreDisconnectedVoters=true");
                    tool("reload", "--config", member.configuration().toString())
                            .expect(0);
                }
                Waiting.until(() -> mayCreate(client, 510_000), ensemble::text);
            }
        }
    }

    @Test
    void aMixedEnsembleIsReloadedPartlyAndPassesOnTheDataLimit() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, Member.Kind.APACHE, Member.Kind.OURS, Member.Kind.OURS)
                .with(superuser(SUPER))) {
            ensemble.start(2);
            ensemble.start(3);
            ensemble.awaitServes(2);
            ensemble.awaitServes(3);
            ensemble.start(1);
            ensemble.awaitAll();
            String apache = ensemble.member(1).connectString();
            try (Client client = Client.connect(apache);
                    var own = io.zookit.client.Client.connect(ClientOptions.of(apache))) {
                client.zk().create("/large", new byte[510_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                set(ensemble.member(2).configuration(), "limits.dataBytes=500000");
                set(ensemble.member(3).configuration(), "limits.dataBytes=500000");
                tool("reload", "--server", ensemble.connectString())
                        .expect(1, "server 1: not reloaded", "Reloaded 2 of 3");
                Waiting.until(() -> !mayCreate(client), ensemble::text);
                var create = own.create("/own", null, io.zookit.model.CreateMode.PERSISTENT);
                var refused = assertThrows(ClientException.class, () -> io.zookit.client.Client.await(create));
                assertEquals(ErrorCode.API_ERROR, refused.code());

                set(ensemble.member(2).configuration(), "limits.dataBytes=0");
                set(ensemble.member(3).configuration(), "limits.dataBytes=0");
                ensemble.member(1).kill();
                tool("reload", "--server", ensemble.connectString())
                        .expect(1, "Cannot connect to server 1", "500000 -> 0");
            }
            try (Client client = Client.connect(ensemble.member(2).connectString())) {
                Waiting.until(() -> mayCreate(client), ensemble::text);
            }
        }
    }
}
