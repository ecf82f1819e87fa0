package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/extend/writing-a-storage-plugin.md and docs/extend/custom-distributions.md in empty directories. It builds
 * and tests a third-party storage plugin, and then a distribution that contains it, from the files that the pages show.
 */
@TestInstance(Lifecycle.PER_CLASS)
class OwnDistributionIT {
    private static final Page PAGE = Page.of("docs/extend/custom-distributions.md");

    @TempDir
    static Path directory = Path.of("");

    private Maven maven = new Maven(directory);

    @BeforeAll
    void aPluginIsBuiltAndProvedOutsideOfOurTree() throws Exception {
        maven = Maven.withOurs(directory.resolve("repository"));
        tool(Distribution.built(), "plugin", "new", "storage", "journal");
        Path plugin = directory.resolve("storage-journal");
        String built = maven.run(0, plugin, "verify");
        for (String test : List.of("JournalStorageTest", "JournalFilesTest", "PackagingIT", "ServedIT")) {
            assertTrue(built.contains("Running com.example.zookit.journal." + test), built);
        }
        maven.install(plugin, "com.example", "storage-journal", "1.0.0", "jar");
    }

    private static String tool(Distribution kit, String... arguments) throws InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(kit.directory().resolve("bin/zkTool.sh").toString()));
        command.addAll(List.of(arguments));
        try (Running tool = Running.start(directory, Map.of(), command)) {
            assertEquals(0, tool.exitCode(), tool.text());
            return tool.text();
        }
    }

    @Test
    void anInstalledPluginIsReplacedAsAWholeByItsNextBuild() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        String first = tool(kit, "plugin", "install", "storage-journal");
        assertTrue(first.contains("installed storage journal: com.example.zookit.journal@1.0.0"), first);
        assertTrue(first.contains("to use it, select it with plugin.storage in zoo.cfg"), first);
        Path installed = kit.plugins().resolve("storage-journal");
        Files.writeString(installed.resolve("left-behind"), "");

        try (Member server = Member.standalone(kit, directory.resolve("running"), "plugin.storage=journal")) {
            String second = tool(kit, "plugin", "install", "storage-journal");
            assertTrue(second.contains("replaced storage journal: com.example.zookit.journal@1.0.0"), second);
            assertEquals(List.of("storage-journal-1.0.0.jar"), names(installed));
            // The running server keeps using the older build, which it has open.
            try (Client client = Client.connect(server)) {
                client.zk().create("/a", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                assertTrue(client.zk().exists("/a", false) != null, "the next build has the data");
                client.zk().delete("/a", -1);
                tool(
                        kit,
                        "undelete",
                        "/a",
                        "--yes",
                        "--data",
                        server.data().toString(),
                        "--server",
                        server.connectString());
                assertNotNull(client.zk().exists("/a", false), "a generated storage has a history");
            }
        }
        assertTrue(tool(kit, "plugin", "list").contains("in plugins/storage-journal"), "the list of plugins");
    }

    @Test
    void anAuthPluginUnderANewNameIsBuiltAndTested() throws Exception {
        tool(Distribution.built(), "plugin", "new", "auth", "badge", "--group", "org.acme");
        String built = maven.run(0, directory.resolve("auth-badge"), "verify");
        assertTrue(built.contains("Running org.acme.zookit.badge.BadgeSchemeTest"), built);
    }

    @Test
    void aPomAndAListMakeADistributionThatNeedsNoJava() throws Exception {
        Path project = project("my-zookit", PAGE.shown("plugins.list"));
        maven.run(0, project, "package", "-Dzookit.runtime");

        Path unpacked = Files.createDirectories(directory.resolve("unpacked"));
        Path archive = project.resolve("target/my-zookit.tar.gz");
        try (Running tar = Running.start(unpacked, Map.of(), List.of("tar", "-xzf", archive.toString()))) {
            assertEquals(0, tar.exitCode(), tar.text());
        }
        Distribution made = new Distribution(unpacked.resolve("my-zookit"));
        assertEquals(
                List.of("auth-world", "consensus-single", "session-buckets", "storage-journal", "transport-netty"),
                names(made.plugins()));
        assertEquals(
                names(Distribution.built().plugins().resolve("transport-netty")),
                names(made.plugins().resolve("transport-netty")));
        assertEquals(List.of("storage-journal-1.0.0.jar"), names(made.plugins().resolve("storage-journal")));
        String release = Files.readString(made.directory().resolve("runtime/release"));
        assertFalse(release.contains("jdk.compiler"), () -> "the runtime is not trimmed: " + release);
        assertFalse(Files.exists(made.directory().resolve("classes.jsa")), "a class archive is valid for one path");
        assertServes(made);
    }

    /** Maven refuses the first list, and {@code zkAssemble.sh} the second. {@link AssembleIT} has the other errors of the script. */
    @Test
    void aWrongListFailsWithTheReasonAndMakesNothing() throws Exception {
        List<String> right = PAGE.shown("plugins.list");
        assertRefused("unknown", right, "storage-journal", "storage-jurnal", "com.example:storage-jurnal:1.0.0");
        assertRefused("kind-missing", right, "session-buckets", "", "plugin.session=buckets (default): no such plugin");
    }

    private void assertRefused(String name, List<String> list, String word, String other, String reason)
            throws Exception {
        List<String> wrong =
                list.stream().map(line -> line.replace(word, other)).toList();
        Path project = project(name, wrong);
        String output = maven.run(1, project, "package", "-Dzookit.name=made");
        assertTrue(output.contains(reason), () -> reason + " is not in:\n" + output);
        assertTrue(output.contains("plugins.list"), output);
        assertFalse(Files.exists(project.resolve("target/made")), "a refused distribution was left");
        assertFalse(Files.exists(project.resolve("target/made.tar.gz")), "an archive of it was left");
    }

    private static Path project(String name, List<String> list) throws IOException {
        Path project = Files.createDirectories(directory.resolve("projects").resolve(name));
        Files.write(project.resolve("pom.xml"), PAGE.shown("pom.xml"));
        Files.write(project.resolve("plugins.list"), list);
        Files.createDirectories(project.resolve("conf"));
        Files.write(project.resolve("conf/zoo.cfg"), PAGE.shown("conf/zoo.cfg"));
        return project;
    }

    /** Asserts that the server starts with only its bundled Java runtime, and stores its data with the plugin. */
    private static void assertServes(Distribution made) throws Exception {
        Path home = directory.resolve("server");
        int port = Ports.free();
        Path configuration = ZooCfg.write(home, port, "plugin.storage=journal", "plugin.auth=world");
        Path tools = directory.resolve("tools");
        copyPrograms(tools);
        Map<String, String> noJava = Map.of("PATH", tools.toString(), "JAVA_HOME", "", "ZOO_LOG_DIR", home + "/logs");
        List<String> command = List.of("bash", made.script().toString(), "start-foreground", configuration.toString());
        try (Running server = Running.start(home, noJava, command)) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                client.zk()
                        .create(
                                "/hello",
                                "world".getBytes(StandardCharsets.UTF_8),
                                Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT);
            }
            assertTrue(server.text().contains("com.example.zookit.journal"), server.text());
        }
    }

    /** Fills a directory with all programs that the scripts may use, except java. */
    private static void copyPrograms(Path tools) throws IOException {
        Files.createDirectories(tools);
        for (String program : List.of(
                "bash",
                "basename",
                "dirname",
                "readlink",
                "sed",
                "head",
                "tail",
                "cat",
                "mkdir",
                "find",
                "id",
                "tr",
                "grep",
                "sleep")) {
            for (String place : System.getenv("PATH").split(":")) {
                Path file = Path.of(place, program);
                if (Files.isExecutable(file) && !Files.exists(tools.resolve(program))) {
                    Files.copy(file, tools.resolve(program), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private static List<String> names(Path directory) {
        return Distribution.list(directory).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }
}
