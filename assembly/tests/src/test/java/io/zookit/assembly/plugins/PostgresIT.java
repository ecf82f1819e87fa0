package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import io.zookit.postgresserver.DatabaseProxy;
import io.zookit.postgresserver.PostgresProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs servers and tools on a real PostgreSQL, with faults of the server, the database and the network between them. */
@Timeout(600)
class PostgresIT {
    private static final String WAITING = "Waiting until another process";
    private static final String LAPSED = "The lease of the database has ended";

    @TempDir
    static Path shared = Path.of("");

    private static Distribution kit = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @BeforeAll
    static void installThePlugin() throws Exception {
        assumeTrue(PostgresProcess.isInstalled(), PostgresProcess.MISSING);
        kit = Distribution.built().copyTo(shared.resolve("kit"));
        tool("plugin", "install", Maven.optionalPlugin("storage-postgres")).expect(0);
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable resource : started) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T own(T resource) {
        started.push(resource);
        return resource;
    }

    private static ToolRun tool(Object... arguments) throws Exception {
        ToolRun run = ToolRun.tool(
                kit,
                shared,
                Map.of(),
                Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        assertFalse(run.text().contains(PostgresProcess.PASSWORD), run.text());
        return run;
    }

    /** Returns the lines for the database behind a port. The password is in the URL, where a message could reveal it. */
    private static String[] lines(int databasePort, String... more) {
        Stream<String> lines = Stream.of(
                "plugin.storage=postgres",
                "storage.postgres.url=" + PostgresProcess.url(databasePort) + "?password=" + PostgresProcess.PASSWORD,
                "storage.postgres.name=test",
                "storage.postgres.leaseMillis=2000",
                "4lw.commands.whitelist=*");
        return Stream.concat(lines, Stream.of(more)).toArray(String[]::new);
    }

    private Member server(String name, String... lines) throws Exception {
        return own(Member.standalone(kit, directory.resolve(name), lines));
    }

    private Running launch(Path configuration) {
        return own(zkServer("start-foreground", configuration));
    }

    private static Running zkServer(String command, Path configuration) {
        return Running.start(
                configuration.getParent(),
                Map.of(),
                List.of(kit.directory().resolve("bin/zkServer.sh").toString(), command, configuration.toString()));
    }

    private static int probe(int port, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .build();
            return http.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    private static void create(Member server, String path) throws Exception {
        try (Client client = server.connect()) {
            client.zk().create(path, Client.bytes("value"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static void assertChildren(Member server, String... names) throws Exception {
        try (Client client = server.connect()) {
            List<String> children = client.zk().getChildren("/", false);
            assertEquals(
                    List.of(names),
                    children.stream()
                            .filter(name -> !name.startsWith("zoo"))
                            .sorted()
                            .toList());
        }
    }

    @Test
    void aKilledServerNeedsNoLocalFile() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        Member server = server("a", lines(database.port(), "snapCount=50"));
        LockHolders load = own(new LockHolders(server.connectString()));
        for (int round = 0; round < 2; round++) {
            load.awaitMore();
            server.kill();
            server.wipe();
            server.startAgain();
        }
        load.verify();
        assertTrue(server.text().contains("postgresql://127.0.0.1:" + database.port() + "/postgres (name test)"));
        assertFalse(server.text().contains(PostgresProcess.PASSWORD));
    }

    @Test
    void aSecondServerTakesOverFromAFrozenOne() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        Member first = server("a", lines(database.port()));
        int port = Ports.free();
        int admin = Ports.free();
        Path configuration =
                ZooCfg.write(directory.resolve("b"), port, lines(database.port(), "admin.serverPort=" + admin));
        Running second = launch(configuration);
        second.awaitLine(WAITING);
        Waiting.until(() -> isAlive(port), second::text);
        assertEquals(200, probe(admin, "/livez"));
        assertEquals(503, probe(admin, "/readyz"));
        tool("status", "--server", first.connectString() + ",127.0.0.1:" + port).expect(0, "a standby takes over");
        try (Running status = zkServer("status", configuration)) {
            assertEquals(1, status.exitCode(), status::text);
            assertTrue(status.text().contains("not currently serving requests: standby"), status::text);
        }

        // A frozen process still accepts connections, on which a client would wait for half of its session timeout.
        Link link = own(Link.to(first.clientPort()));
        LockHolders load = own(new LockHolders(link.connectString() + ",127.0.0.1:" + port));
        load.awaitMore();
        Client stale = own(Client.connect(first.connectString(), 40_000));
        first.pause();
        second.awaitLine(Member.READY);
        link.cut();
        load.awaitMore();
        assertEquals(200, probe(admin, "/readyz"));

        CompletableFuture<Code> read = new CompletableFuture<>();
        stale.zk().getChildren("/written", false, (code, _, _, _) -> read.complete(Code.get(code)), null);
        first.resume();
        assertEquals(Code.CONNECTIONLOSS, read.get());
        assertEquals(1, first.process().exitCode());
        assertTrue(first.text().contains("has taken over"), first.text());
        load.verify();
    }

    private static boolean isAlive(int port) {
        try {
            return FourLetterWords.send(port, "ruok").equals("imok");
        } catch (IOException notListeningYet) {
            return false;
        }
    }

    @Test
    void theServerOutlastsACrashOfTheDatabaseAndWaitsForItAtStartup() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        int admin = Ports.free();
        Member server = server("a", lines(database.port(), "admin.serverPort=" + admin));
        LockHolders load = own(new LockHolders(server.connectString()));
        load.awaitMore();
        database.kill();
        server.process().awaitLine(LAPSED);
        assertTrue(server.word("srvr").contains("not currently serving"));
        assertEquals(200, probe(admin, "/livez"));
        assertEquals(503, probe(admin, "/readyz"));
        tool("status", "--server", server.connectString()).expect(2, "has no lease of its database");
        database.start();
        load.awaitMore();

        database.kill();
        server.end();
        server.startAgain();
        server.process().awaitLine("Cannot use postgresql.*Retrying");
        database.start();
        load.verify();
    }

    @Test
    void aConnectionThatBreaksDuringACommitLosesNothing() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        DatabaseProxy proxy = own(new DatabaseProxy(database.port()));
        Member server = server("a", lines(proxy.port()));
        LockHolders load = own(new LockHolders(server.connectString()));
        for (int round = 0; round < 10; round++) {
            proxy.cutNextWrite(round % 2 == 0 ? DatabaseProxy.Cut.BEFORE_REQUEST : DatabaseProxy.Cut.AFTER_REQUEST);
            Waiting.until(proxy::hasCut, server::text);
            load.awaitMore();
        }
        proxy.freeze();
        load.verify();
        tool("verify", server.configuration()).expect(0, "state: valid");
        server.end();
        server.restart();
        load.assertWritten(own(server.connect()).zk());
    }

    @Test
    void aFullDatabaseSuspendsTheServer() throws Exception {
        assumeTrue(PostgresProcess.hasSmallDisks(), "this system does not allow a mount namespace");
        PostgresProcess database = own(new PostgresProcess(128));
        Member server = server("a", lines(database.port()));
        LockHolders load = own(new LockHolders(server.connectString()));
        load.awaitMore();
        database.fillDisk();
        server.process().awaitLine("No space left on device");
        server.process().awaitLine(LAPSED);
        database.freeDisk();
        database.start();
        load.verify();
        server.end();
        server.restart();
        load.assertWritten(own(server.connect()).zk());
    }

    @Test
    void aDatabaseThatHasLostWritesNeedsAnOperator() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        Member server = server("a", lines(database.port()));
        create(server, "/kept");
        database.kill();
        database.backUp();
        database.start();
        server.process().awaitLine("Reconnected to");
        create(server, "/lost");
        database.kill();
        database.restore();
        database.start();
        assertEquals(1, server.process().exitCode());
        assertTrue(server.text().contains("has lost acknowledged writes"), server.text());

        server.wipe();
        server.startAgain();
        assertEquals(3, server.process().exitCode());
        assertTrue(server.process().text().contains("zkTool.sh salvage"), server.text());
        assertFalse(server.process().text().contains("--restored"), server.text());
        tool("verify", server.configuration()).expect(1, "has lost acknowledged writes", "backup of the database");
        tool("salvage", "--yes", server.configuration()).expect(0, "The old data is kept in copy 1 of postgresql://");
        server.startAgain();
        server.process().awaitLine(Member.READY);
        assertChildren(server, "kept");
    }

    @Test
    void theToolsWorkOrSayWhyNot() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        Member local = server("a");
        create(local, "/a");
        local.end();
        Path mapdb = Files.copy(local.configuration(), directory.resolve("mapdb.cfg"));
        Path postgres = ZooCfg.write(directory.resolve("a"), local.clientPort(), lines(database.port()));
        local.startAgain();
        assertEquals(3, local.process().exitCode());
        assertTrue(local.process().text().contains("zkTool.sh convert"), local.text());
        tool("convert", mapdb, postgres).expect(0, "now in postgresql://", "data.until-");
        assertEquals(3, launch(mapdb).exitCode(), "without plugin.storage, the server must not start empty");

        local.startAgain();
        local.process().awaitLine(Member.READY);
        create(local, "/b");
        // A tool on another machine has no local directory.
        Path elsewhere = ZooCfg.write(directory.resolve("b"), Ports.free(), lines(database.port()));
        Path backup = directory.resolve("backup");
        tool("backup", backup, "--server", local.connectString()).expect(0);
        create(local, "/c");
        assertNull(ToolRun.column(
                        tool("status", "--json", "--server", local.connectString())
                                .expect(0)
                                .json(),
                        "disk_headroom_bytes")
                .getFirst());
        tool("status", "--server", local.connectString()).expect(0, "/postgres (name test)");
        tool("check-config", elsewhere).expect(0, "/postgres (name test)", "zkTool.sh backup");
        tool("verify", elsewhere).expect(0, "state: valid");
        for (Path configuration : List.of(postgres, elsewhere)) {
            tool("history", "/b", "--data", configuration).expect(0, "create");
        }
        tool("purge", postgres).expect(0, "left: snapshots");
        tool("purge", elsewhere).expect(3, "is in use by a server");
        tool("restore", backup, "--data", elsewhere, "--set-aside").expect(3, "is in use by a server");
        local.end();

        tool("purge", elsewhere).expect(0, "left: snapshots");
        tool("convert", postgres, elsewhere).expect(3, "the same data");
        tool("restore", backup, "--data", elsewhere).expect(3, "--set-aside");
        tool("restore", backup, "--data", elsewhere, "--set-aside").expect(0, "The old data is kept in copy 2 of");
        local.startAgain();
        local.process().awaitLine(Member.READY);
        assertChildren(local, "a", "b");
        String copies = "SELECT count(DISTINCT split_part(blob, '/', 1)) FROM zookit_parts";
        assertEquals("2", database.sql(copies));
        tool("purge", elsewhere, "--set-aside").expect(0, "Deleted");
        assertEquals("1", database.sql(copies));
        create(local, "/d");
        local.end();

        tool("convert", postgres, mapdb).expect(0);
        launch(mapdb).awaitLine(Member.READY);
        assertNotNull(own(local.connect()).zk().exists("/d", false));
    }

    @Test
    void aCodecWorksOnADatabase() throws Exception {
        PostgresProcess database = own(new PostgresProcess(0));
        tool("plugin", "install", Maven.optionalPlugin("storage-encrypted")).expect(0);
        Path keys = Files.writeString(directory.resolve("keys"), "A".repeat(43) + "=");
        String[] lines = lines(database.port(), "storage.encrypted.keyFile=" + keys);
        lines[0] = "plugin.storage=encrypted+postgres";
        Member server = server("a", lines);
        create(server, "/confidential");
        server.end();
        server.restart();
        server.kill();
        server.wipe();
        server.startAgain();
        server.process().awaitLine(Member.READY);
        assertChildren(server, "confidential");
        assertEquals(
                "0", database.sql("SELECT count(*) FROM zookit_parts WHERE position('confidential' IN bytes) > 0"));
    }

    @Test
    void aMemberOfAnEnsembleRefusesTheStorage() throws Exception {
        String peers = "server.%d=127.0.0.1:%d:%d";
        Path configuration = ZooCfg.write(
                directory,
                Ports.free(),
                lines(
                        Ports.free(),
                        peers.formatted(1, Ports.free(), Ports.free()),
                        peers.formatted(2, Ports.free(), Ports.free())));
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("myid"), "1");
        Running member = launch(configuration);
        assertEquals(2, member.exitCode());
        assertTrue(member.text().contains("no independent copies"), member.text());
    }
}
