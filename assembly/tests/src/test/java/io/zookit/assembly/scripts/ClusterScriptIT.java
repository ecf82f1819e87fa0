package io.zookit.assembly.scripts;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.ConsoleLogin;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a local ensemble with zkCluster.sh. */
@Tag("premerge")
class ClusterScriptIT {
    private static final int SERVERS = 3;

    @TempDir
    Path directory = Path.of("");

    /** Daemons are not child processes of the test, so this stops those that a failed test has left. */
    @AfterEach
    void endLeftDaemons() throws IOException {
        for (int number = 0; number <= SERVERS; number++) {
            Path file = home().resolve(number == 0 ? "gateway/gateway.pid" : number + "/server.pid");
            if (Files.exists(file)) {
                ProcessHandle.of(Long.parseLong(Files.readString(file))).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    private Path home() {
        return directory.resolve("a cluster\\of three");
    }

    @Test
    void threeServersOnOneMachineByOneCommandSurviveTheLossOfOne() throws Exception {
        int port = Ports.freeSequence(4 * SERVERS + 1);
        String started = run(
                0,
                "start",
                "--client-port",
                Integer.toString(port),
                "--quorum-port",
                Integer.toString(port + SERVERS),
                "--election-port",
                Integer.toString(port + 2 * SERVERS),
                "--admin-port",
                Integer.toString(port + 3 * SERVERS));
        String connectString = "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(port, port + 1, port + 2);
        assertTrue(started.contains("connect to " + connectString), started);
        assertEquals(1, count("server [123] .* leader", started), started);
        assertEquals(2, count("server [123] .* follower", started), started);
        for (int number = 1; number <= SERVERS; number++) {
            int admin = port + 3 * SERVERS + number - 1;
            String url = "http://127.0.0.1:" + admin + "/console";
            assertTrue(started.contains("console " + number + "  " + url), started);
            assertTrue(HttpPage.get(admin, "/").body().contains("Zookit console"));
            assertTrue(Files.readString(home().resolve(number + "/logs/server.log"))
                    .contains("Web console at " + url));
        }

        try (Client client = Client.connect(connectString)) {
            client.zk().create("/kept", bytes("yes"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        assertPrintedCredentialsWork(started, port + 3 * SERVERS);

        String leader = leader(started);
        assertTrue(run(0, "kill", leader).contains("server " + leader + ": killed"));
        Waiting.until(() -> !leader(run(-1, "status")).isEmpty(), () -> "another server leads");
        String status = run(0, "status");
        assertTrue(status.contains("does not serve clients"), status);
        assertEquals(2, count("console [123] ", status), status);

        String gatewayPort = Integer.toString(port + 4 * SERVERS);
        String back = run(0, "start", "--gateway-port", gatewayPort);
        assertTrue(back.contains("connect to 127.0.0.1:" + gatewayPort), back);
        assertTrue(run(2, "start", "--gateway-port", Integer.toString(port)).contains("run stop first"));
        assertEquals(2, count("server [123]: already running", back), back);
        assertEquals(2, count("server [123] .* follower", back), back);
        try (Client client = Client.connect("127.0.0.1:" + (port + Integer.parseInt(leader) - 1))) {
            client.zk().sync("/kept", null, null);
            assertEquals("yes", text(client.zk().getData("/kept", false, null)));
        }
        String again = run(0, "restart", leader);
        assertEquals(1, count("server " + leader + ": .*STOPPED", again), again);
        try (Client client = Client.connect("127.0.0.1:" + gatewayPort)) {
            assertEquals("yes", text(client.zk().getData("/kept", false, null)));
        }
        assertTrue(run(0, "stop", "--client-port", Integer.toString(port)).contains("gateway: stopped"));
        assertFalse(Files.exists(home().resolve("1/server.pid")));
        assertTrue(run(2, "start", "--servers", "4").contains("were created with --servers 3"));
        run(1, "status");
    }

    @Test
    void invalidUsageIsReportedAndChangesNothing() throws Exception {
        assertTrue(run(2).contains("A command is required"));
        assertTrue(run(2, "begin").contains("Unknown command: begin"));
        assertTrue(run(2, "status").contains("contains no servers: run start to create them"));
        assertTrue(run(2, "start", "--servers", "many").contains("--servers needs a number"));
        assertTrue(run(2, "start", "--servers", "1").contains("An ensemble needs at least 2 servers"));
        assertTrue(run(2, "start", "now").contains("now is neither an option nor the number of a server"));
        assertTrue(run(2, "start", "--gateway-port", "70000").contains("needs a port number"));
        assertFalse(Files.exists(home()));
    }

    private void assertPrintedCredentialsWork(String printed, int adminPort) throws Exception {
        Matcher login = Pattern.compile("(?s)as (\\w+) with the password (\\w+).*(export [^\n]*)")
                .matcher(printed);
        assertTrue(login.find(), printed);
        String commands = login.group(3)
                + "; zkCli.sh delete /kept; zkTool.sh undelete /kept --yes; zkTool.sh owner /kept; zkTool.sh session list; zkTool.sh top";
        String path = Distribution.built().directory().resolve("bin") + ":" + System.getenv("PATH");
        ToolRun.of(directory, Map.of("PATH", path), List.of("bash", "-ec", commands))
                .expect(0);
        assertTrue(new ConsoleLogin(adminPort, login.group(1) + ":" + login.group(2))
                .get("diagnostics?view=sessions")
                .contains("digest:super"));
    }

    private static String leader(String status) {
        Matcher line = Pattern.compile("server ([123]) .* leader").matcher(status);
        return line.find() ? line.group(1) : "";
    }

    private static int count(String regex, String text) {
        return (int) Pattern.compile(regex).matcher(text).results().count();
    }

    /** Runs the script for this directory. An expected exit code of -1 accepts any. */
    private String run(int expected, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Distribution.built().directory().resolve("bin/zkCluster.sh").toString());
        command.addAll(List.of(arguments));
        if (arguments.length > 0) {
            command.addAll(List.of("--dir", home().toString()));
        }
        try (Running script = Running.start(directory, Map.of(), command)) {
            int code = script.exitCode();
            if (expected >= 0) {
                assertEquals(expected, code, script::text);
            }
            return script.text();
        }
    }
}
