package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Chromium;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.client.ClientOptions;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Distributions that omit parts, and what the standard one does not load. */
class OptionalPartsIT {
    private static final String SUPER_DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";
    private static final String NO_DIAGNOSTICS =
            "cannot respond, because its distribution omits the module diagnostics";
    private static final List<String> PLUGINS = List.of(
            "transport-netty",
            "consensus-single",
            "storage-mapdb",
            "session-buckets",
            "auth-world",
            "auth-ip",
            "auth-digest",
            "auth-super");

    private static Distribution classic;
    private static Member server;
    private static int adminPort;

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void startClassicServerWithConsole(@TempDir Path shared) throws Exception {
        List<String> lines = Files.readAllLines(Maven.source().resolve("assembly/plugins/classic.list"));
        assemble(Distribution.built(), shared, lines).expect(0);
        classic = new Distribution(shared.resolve("made"));
        Distribution.copy(
                Distribution.built().plugins().resolve("console"),
                classic.plugins().resolve("console"));
        adminPort = Ports.free();
        server = Member.standalone(
                classic,
                shared.resolve("server"),
                "admin.serverPort=" + adminPort,
                "autopurge.purgeInterval=1",
                "history.retentionHours=1",
                "DigestAuthenticationProvider.superDigest=" + SUPER_DIGEST,
                "management.console.users=" + SUPER_DIGEST);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void classicLacksOnlyTheJarsOfTheAdditionsAndServesClients() throws Exception {
        List<String> absent = new ArrayList<>(names(Distribution.built().lib()));
        absent.removeAll(names(classic.lib()));
        assertEquals(List.of("zookit-diagnostics", "zookit-history", "zookit-session-moves"), absent);
        assertServes(server.connectString(), "/direct");
        assertServesMovingClient(server);
        assertTrue(
                server.process().text().contains("without the optional modules [session-moves, diagnostics, history]"));
        assertFalse(server.process().text().contains("WARN"), server.process()::text);
    }

    @Test
    void aListMustOmitWhatItsSourceLacks() throws Exception {
        assemble(classic, directory, PLUGINS).expect(2, "lacks lib/zookit-history-*.jar", "add the line -history");
    }

    @Test
    void diagnosticsCommandsNameTheOmittedModule() throws Exception {
        String address = "127.0.0.1:" + server.clientPort();
        tool(classic, "top", "--server", address).expect(1, NO_DIAGNOSTICS);
        tool(classic, "slow", "--server", address).expect(1, NO_DIAGNOSTICS);
        tool(classic, "session", "close", "--server", address, "0x1").expect(1, NO_DIAGNOSTICS);
        tool(classic, "owner", "--server", address, "/").expect(1, NO_DIAGNOSTICS);
        HttpPage top = HttpPage.get(adminPort, "/commands/top");
        assertTrue(top.body().contains(NO_DIAGNOSTICS), top::body);
    }

    @Test
    void historyCommandsNameTheOmittedModuleAndPurgeWorks() throws Exception {
        String option = "--server=127.0.0.1:" + server.clientPort();
        tool(classic, "history", option).expect(2, "needs the module history");
        ToolRun remote = tool(Distribution.built(), "undelete", option, "/app")
                .expect(3, "its distribution omits the module history");
        assertFalse(remote.text().contains("Repeat the command"), remote::text);
        tool(classic, "purge", option).expect(0, "left: snapshots");
    }

    @Test
    void theConsoleNamesTheOmittedModules() throws Exception {
        Optional<Path> program = Chromium.installed();
        assumeTrue(program.isPresent(), "There is no chromium on the path");
        try (Chromium browser = Chromium.start(program.get(), directory)) {
            browser.open("http://localhost:" + adminPort + "/console#/history/zookeeper");
            browser.awaitText("#history", "requires the login");
            browser.click("#login", "Log in");
            browser.type("super");
            browser.press("Tab");
            browser.type("test");
            browser.press("Enter");
            browser.awaitText("#history", "needs the module history");
            for (String view : List.of("sessions", "load", "slow")) {
                browser.value("location.hash = '#/" + view + "'");
                browser.awaitText("#" + view, NO_DIAGNOSTICS);
            }
        }
    }

    @Test
    void aTrustedGatewayNeedsSessionMoves() throws Exception {
        String message = "this key needs the module session-moves";
        try (Running refused = Member.refused(classic, directory, "gateway.trusted.1=ip:127.0.0.1")) {
            new ToolRun(refused.exitCode(), refused.text()).expect(2, message);
        }
        tool(
                        classic,
                        "check-config",
                        "--config-only",
                        directory.resolve("zoo.cfg").toString())
                .expect(2, message);
    }

    /** {@code GatewayIT} expects the same in front of Apache ZooKeeper. */
    @Test
    void aGatewayUsesAServerWithoutSessionMovesOnlyIfAllowed() throws Exception {
        String address = "127.0.0.1:" + server.clientPort();
        try (GatewayProcess strict = new GatewayProcess(directory, address, List.of())) {
            strict.process().awaitLine("requires --allow-plain-proxy");
            assertEquals(503, strict.page("/readyz").status());
        }
        try (GatewayProcess proxy = new GatewayProcess(directory, address, List.of(), "--allow-plain-proxy")) {
            assertServes(proxy.connectString(), "/proxied");
        }
    }

    @Test
    void aServerWithoutToolsAndDocumentsStartsServesAndStops() throws Exception {
        List<String> lines = new ArrayList<>(PLUGINS);
        lines.addAll(List.of("-tools", "-docs", "-deploy"));
        assemble(Distribution.built(), directory, lines).expect(0);
        Distribution made = new Distribution(directory.resolve("made"));
        assertEquals(List.of("LICENSE", "NOTICE", "bin", "conf", "lib", "plugins"), names(made.directory()));
        for (String file :
                List.of("lib/zookit-cli", "lib/zookit-client", "lib/picocli", "lib/jline-reader", "bin/zkTool.sh")) {
            Path path = made.directory().resolve(file);
            assertFalse(names(path.getParent()).contains(path.getFileName().toString()), file);
        }
        int port = Ports.free();
        Path file = ZooCfg.write(directory, port);
        try {
            script(made, "start", file).expect(0, "STARTED");
            assertServes("127.0.0.1:" + port, "/app");
            script(made, "status", file).expect(0, "Mode: standalone");
        } finally {
            script(made, "stop", file).expect(0, "STOPPED");
        }
        script(made, "version", file).expect(0, "Zookit");
        Files.writeString(file, "secureClientPort=" + port);
        script(made, "status", file).expect(1, "needs the tools");
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        for (String main : List.of("org.apache.zookeeper.ZooKeeperMain", "org.apache.zookeeper.server.PurgeTxnLog")) {
            ToolRun.of(
                            directory,
                            Map.of(),
                            List.of(java, "-cp", made.lib() + "/*", main, directory.toString(), "-n", "3"))
                    .expect(2, "needs the tools");
        }
    }

    @Test
    @Tag("premerge")
    void aStandaloneServerLoadsNoClassOfTheEnsemble() throws Exception {
        Path log = directory.resolve("classes.log");
        // Java loads all classes of a linked archive at startup, whether or not they are used.
        Map<String, String> environment =
                Map.of("JVMFLAGS", "-Xlog:class+load:file=" + log + ":none", "ZOO_CLASS_ARCHIVE", "none");
        try (Member standalone = Member.standalone(
                Distribution.built(),
                directory,
                environment,
                "admin.serverPort=0",
                "DigestAuthenticationProvider.superDigest=" + SUPER_DIGEST,
                "4lw.commands.whitelist=*")) {
            assertServes(standalone.connectString(), "/app");
            assertServesMovingClient(standalone);
            for (String word : List.of("srvr", "mntr", "conf")) {
                assertFalse(FourLetterWords.send(standalone.clientPort(), word).isEmpty(), word);
            }
            tool(Distribution.built(), "reload", "--server", "127.0.0.1:" + standalone.clientPort())
                    .expect(0);
        }
        List<String> loaded = Files.readAllLines(log);
        assertTrue(loaded.stream().anyMatch(line -> line.startsWith("io.zookit.pipeline.")));
        assertEquals(
                List.of(),
                loaded.stream()
                        .filter(line -> line.matches("io\\.zookit\\.(member|zab|replication)\\..*"))
                        .toList());
    }

    private static void assertServes(String address, String path) throws Exception {
        try (Client client = Client.connect(address)) {
            client.zk().create(path, Client.bytes("value"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertEquals("value", Client.text(client.zk().getData(path, false, null)));
        }
    }

    private static void assertServesMovingClient(Member target) throws Exception {
        ClientOptions options = ClientOptions.of("127.0.0.1:" + target.clientPort())
                .withProperties(Map.of(ClientOptions.MOVE_SESSION, "true"));
        try (var client = io.zookit.client.Client.connect(options)) {
            assertEquals(
                    "/moving",
                    client.create("/moving", null, io.zookit.model.CreateMode.EPHEMERAL)
                            .get(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
    }

    /** Returns the names of a directory's files, without the versions of jars. */
    private static List<String> names(Path directory) {
        return Distribution.list(directory).stream()
                .map(file -> file.getFileName().toString().replaceFirst("-[0-9].*\\.jar", ""))
                .toList();
    }

    private static ToolRun assemble(Distribution source, Path directory, List<String> lines) throws Exception {
        Path list = Files.write(directory.resolve("my.list"), lines);
        return ToolRun.of(
                directory,
                Map.of(),
                Stream.of(source.directory().resolve("bin/zkAssemble.sh"), list, directory.resolve("made"))
                        .map(Path::toString)
                        .toList());
    }

    private ToolRun tool(Distribution distribution, String... arguments) throws Exception {
        return ToolRun.tool(distribution, directory, Map.of("ZK_AUTH", "digest:super:test"), arguments);
    }

    private ToolRun script(Distribution distribution, String verb, Path file) throws Exception {
        return ToolRun.of(
                directory,
                Map.of("ZOO_CLASS_ARCHIVE", "none"),
                List.of(distribution.script().toString(), verb, file.toString()));
    }
}
