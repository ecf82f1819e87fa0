package io.zookit.assembly.tools;

import static io.zookit.assembly.fixture.ToolRun.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Member.Kind;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** {@code zkTool.sh status} and the admin command {@code ensemble_status}, with only {@code srvr} whitelisted. */
@Timeout(300)
class StatusIT {
    private static final String DEFAULT_WHITELIST = "4lw.commands.whitelist=srvr";

    @TempDir
    Path directory = Path.of("");

    private Map<String, String> environment = Map.of();

    private ToolRun status(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("status"));
        all.addAll(List.of(arguments));
        return ToolRun.tool(directory, environment, all.toArray(String[]::new));
    }

    private Map<String, Object> awaitStates(String server, String... states) throws Exception {
        AtomicReference<ToolRun> last = new AtomicReference<>();
        Waiting.until(
                () -> {
                    last.set(status("--server", server, "--json"));
                    return column(last.get().json(), "state").equals(List.of(states));
                },
                () -> List.of(states) + " in " + last.get());
        return last.get().json();
    }

    private static Map<String, Object> admin(int port) {
        return new Yaml().load(HttpPage.get(port, "/commands/ensemble_status").body());
    }

    @Test
    void oneAddressShowsFrozenKilledAndLeaderlessMembers() throws Exception {
        int adminPort = Ports.free();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with(DEFAULT_WHITELIST)) {
            ensemble.start(1, "admin.enableServer=true", "admin.serverPort=" + adminPort);
            ensemble.start(2);
            ensemble.awaitAll();
            ensemble.start(3);
            ensemble.awaitAll();
            // A member that has joined by a snapshot compares digests only from the next transaction on.
            for (Member member : ensemble.members()) {
                Client.connect(member.connectString()).close();
            }
            String first = ensemble.member(1).connectString();
            Map<String, Object> healthy = awaitStates(first, "serving", "serving", "serving");
            assertEquals(1, healthy.get("fault_tolerance"));
            assertEquals(ensemble.awaitLeader().id(), healthy.get("leader"));
            assertEquals(healthy.get("leader"), Documents.at(healthy, "elections", 0, "leader"));
            assertEquals(List.of("ok", "ok", "ok"), column(healthy, "digest"));
            for (String field :
                    List.of("zxid", "lag", "version", "clients", "heap_headroom_bytes", "disk_headroom_bytes")) {
                assertFalse(column(healthy, field).contains(null), field);
            }

            ensemble.member(3).pause();
            status("--server", first).expect(1, "Server 3 is unreachable", "tolerates no further failure");
            ensemble.member(3).kill();
            status("--server", first).expect(1, "Server 3 is down");

            ensemble.member(2).kill();
            status("--server", first).expect(2, "UNAVAILABLE");
            // The diagnosis starts as "electing", so two reports agree only once it is final.
            Waiting.until(
                    () -> String.valueOf(admin(adminPort).get("problems")).contains("No quorum"),
                    () -> "a missing quorum in " + admin(adminPort));
            Map<String, Object> outage = awaitStates(first, "leaderless", "down", "down");
            assertNull(outage.get("fault_tolerance"));
            assertNull(Documents.list(outage, "elections").get(0).get("duration_millis"));
            Map<String, Object> fromServer = admin(adminPort);
            for (String field : List.of("health", "summary", "problems", "elections")) {
                assertEquals(outage.get(field), fromServer.get(field), field);
            }

            ensemble.member(1).kill();
            status("--server", first).expect(3, "No server responded");
        }
    }

    @Test
    void apacheMembersReportWhatTheyCanAndAcceptMembershipChanges() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, Kind.APACHE, Kind.APACHE, Kind.OURS)
                .with(DEFAULT_WHITELIST, "reconfigEnabled=true", "skipACL=yes")) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.awaitAll();
            ensemble.start(3);
            Map<String, Object> status = awaitStates(ensemble.connectString(), "serving", "serving", "serving");
            assertEquals(List.of(1, 2, 3), column(status, "id"));
            assertEquals(ensemble.awaitLeader().id(), status.get("leader"));
            assertEquals("healthy", status.get("health"));
            assertFalse(column(status, "version").get(0).toString().contains("zookit"));

            String servers = ensemble.connectString();
            String line = "server.4=127.0.0.1:%d:%d:observer;127.0.0.1:%d"
                    .formatted(Ports.free(), Ports.free(), Ports.free());
            ToolRun.tool(directory, environment, "member", "add", "--server", servers, line)
                    .expect(0, "Added server 4");
            ToolRun.tool(directory, environment, "member", "remove", "--server", servers, "4")
                    .expect(0, "Removed server 4");
            ToolRun.tool(directory, environment, "move-leader", "--server", servers, "3")
                    .expect(1, "not supported");
        }
    }

    @Test
    void tlsOnlyMembersAreFoundAndWithholdDetailsFromAnonymousCallers() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        Path secret = keys.secret("server", keys.issue("server"));
        int adminPort = Ports.free();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with(Keys.linesFor(secret))) {
            for (Member member : ensemble.members()) {
                List<String> lines = ensemble.lines(member);
                lines.addAll(List.of(
                        DEFAULT_WHITELIST,
                        "dataDir=" + Files.createDirectories(member.data()),
                        "secureClientPortAddress=127.0.0.1",
                        "secureClientPort=" + member.clientPort(),
                        "admin.enableServer=" + (member.id() == 1),
                        "admin.serverPort=" + adminPort));
                if (member.id() == 3) {
                    lines.addAll(List.of("enforce.auth.enabled=true", "enforce.auth.schemes=x509"));
                }
                Files.writeString(member.data().resolve("myid"), Integer.toString(member.id()));
                Files.write(member.configuration(), lines);
                member.startAgain();
            }
            environment = Map.of(
                    "CLIENT_JVMFLAGS",
                    "-Dzookeeper.client.secure=true -Dzookeeper.ssl.keyStore.location=" + secret
                            + " -Dzookeeper.ssl.trustStore.location=" + secret);
            String first = ensemble.member(1).connectString();
            Map<String, Object> status = awaitStates(first, "serving", "serving", "serving");
            assertTrue(column(status, "disk_headroom_bytes").get(1) instanceof Number);
            assertNull(column(status, "disk_headroom_bytes").get(2));

            Waiting.until(
                    () -> column(admin(adminPort), "state").equals(column(status, "state")),
                    () -> admin(adminPort).toString());
            assertEquals(status.get("leader"), admin(adminPort).get("leader"));
            Waiting.until(
                    () -> admin(adminPort).toString().contains("in enforce.auth.schemes (server 3)"),
                    () -> admin(adminPort).toString());
            assertEquals("degraded", admin(adminPort).get("health"));

            environment = Map.of();
            status("--server", first).expect(3, "TLS");
        }
    }
}
