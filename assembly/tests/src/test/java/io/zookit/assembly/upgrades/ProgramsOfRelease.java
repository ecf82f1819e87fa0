package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the promise of {@code docs/public-api.md}. The templates, examples and listings in the manual of an earlier release are compiled
 * against that release, and run on this one.
 */
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ProgramsOfRelease {
    /** The kind and the name of each template, as the guides generate it. */
    private static final List<String> TEMPLATES = List.of(
            "auth-token",
            "authorization-paths",
            "metrics-graphite",
            "protocol-counter",
            "session-patient",
            "storage-journal",
            "transport-selector");

    private static final byte[] DATA = Client.bytes("kept");

    @TempDir
    static Path directory = Path.of("");

    private Distribution release = Distribution.built();

    abstract Release release();

    @BeforeAll
    @Timeout(900)
    void generateTheProjects() throws Exception {
        release = release().distribution();
        for (String template : TEMPLATES) {
            String[] kindAndName = template.split("-", 2);
            ToolRun.tool(release, directory, Map.of(), "plugin", "new", kindAndName[0], kindAndName[1])
                    .expect(0);
        }
    }

    @Test
    void pluginsOfEveryKindServeClients() throws Exception {
        Distribution kit = withReleasedPlugins();
        byte[] key = Client.bytes("s3cret");
        String keyHash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
        try (ServerSocket graphite = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Member server = Member.standalone(
                        kit,
                        directory.resolve("server"),
                        "plugin.transport=selector",
                        "plugin.session=patient",
                        "plugin.protocol=counter",
                        "plugin.storage=encrypted+journal",
                        "storage.encrypted.keyFile="
                                + Files.writeString(directory.resolve("keys"), "A".repeat(43) + "="),
                        "plugin.auth=world,token,key",
                        "auth.token.file=" + Files.writeString(directory.resolve("tokens"), "open-sesame=alice"),
                        "auth.key.sha256=" + keyHash,
                        "plugin.authorization=paths",
                        "authorization.paths.scheme=token",
                        "plugin.metrics=graphite",
                        "metrics.graphite.everyMillis=100",
                        "metrics.graphite.address=127.0.0.1:" + graphite.getLocalPort())) {
            try (Client client = Client.connect(server)) {
                client.zk().create("/home", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.zk().addAuthInfo("key", key);
                client.zk().create("/keyed", DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                client.zk().addAuthInfo("token", Client.bytes("open-sesame"));
                client.zk().create("/home/alice", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                assertDoesNotThrow(() -> client.zk().getData("/extensions/counter-1", false, null));
            }
            graphite.setSoTimeout((int) Running.PATIENCE.toMillis());
            try (Socket report = graphite.accept()) {
                String metrics = Client.text(report.getInputStream().readAllBytes());
                assertTrue(metrics.contains("zookeeper.znode_count "), metrics);
            }

            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                assertThrows(NoAuthException.class, () -> client.zk().getData("/keyed", false, null));
                assertThrows(NoAuthException.class, () -> client.zk().getData("/home/alice", false, null));
                client.zk().addAuthInfo("token", Client.bytes("open-sesame"));
                assertArrayEquals(DATA, client.zk().getData("/home/alice", false, null));
            }
        }
    }

    /** Also takes the release's {@code consensus-single}, which the manual names as the model of a consensus plugin. */
    private Distribution withReleasedPlugins() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        List<Path> projects =
                new ArrayList<>(TEMPLATES.stream().map(directory::resolve).toList());
        projects.add(release.directory().resolve("docs/examples/auth-key"));
        projects.add(release.directory().resolve("examples/storage-encrypted"));
        for (Path project : projects) {
            String name = project.getFileName().toString();
            PluginCompiler.build(
                    directory.resolve("build-" + name),
                    release,
                    project,
                    kit.plugins().resolve(name));
        }
        Distribution.delete(kit.plugins().resolve("consensus-single"));
        Distribution.copy(
                release.plugins().resolve("consensus-single"), kit.plugins().resolve("consensus-single"));
        return kit;
    }

    @Test
    void embeddedServersServeTheClientAndTheRecipes() throws Exception {
        Path project = directory.resolve("programs");
        page("develop/embedding.md").writeAll(project);
        Files.copy(release.directory().resolve("docs/examples/Recipes.java"), project.resolve("Recipes.java"));
        Files.writeString(project.resolve("Listings.java"), clientListings());
        compile(project, jars(release.lib()));
        String classPath =
                project + File.pathSeparator + jars(Distribution.built().lib());
        for (String plugin : List.of(
                "transport-netty",
                "consensus-single",
                "storage-mapdb",
                "session-buckets",
                "auth-world",
                "auth-digest",
                "auth-ip",
                "auth-super")) {
            classPath +=
                    File.pathSeparator + jars(Distribution.built().plugins().resolve(plugin));
        }

        try (Running server = Running.start(project, Map.of(), java(classPath, "Registry"))) {
            String address = server.awaitLine("^clients on ").substring("clients on ".length());
            try (Client client = Client.connect(address)) {
                client.zk().create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.zk().create("/jobs", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            ToolRun.of(project, Map.of(), java(classPath, "Recipes", address))
                    .expect(0, "configuration: limit=2", "ben leads", "both began and ended together");
            ToolRun.of(project, Map.of(), java(classPath, "Listings", address))
                    .expect(0, "wrote with a token: true", "changed: /jobs");
        }
    }

    /** Returns a program with the listings of the client's guides, and the variables that they assume. */
    private String clientListings() throws IOException {
        String program = """
                import static java.nio.charset.StandardCharsets.UTF_8;
                import io.zookit.client.*;
                import io.zookit.model.*;
                import io.zookit.recipes.*;
                import java.util.concurrent.CompletableFuture;

                public class Listings {
                    static class Storage {
                        void write(String report, long token) {
                            System.out.println("wrote with a token: " + (token > 0));
                        }
                    }

                    static class Cache {
                        final CompletableFuture<WatchEvent> first = new CompletableFuture<>();

                        void apply(WatchEvent change) {
                            first.complete(change);
                        }
                    }

                    public static void main(String[] args) throws Exception {
                        String password = "secret";
                        String report = "report";
                        Storage storage = new Storage();
                        Cache cache = new Cache();
                        org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger("listings");
                        %s
                        %s
                        try (Client client = Client.connect(ClientOptions.of(args[0]))) {
                            %s
                            System.out.println("changed: " + cache.first.get().path());
                        }
                    }
                }
                """.formatted(
                        page("develop/java-client.md").block("try (Client"),
                        page("develop/recipes.md").block("try (Client"),
                        page("develop/change-streams.md").block("ChangeStream"));
        return program.replace("\"localhost:2181", "args[0] + \"").replace("\"zk1:2181,zk2:2181\"", "args[0]");
    }

    /** Tests are compiled again whenever their dependencies change, so they need only source compatibility. */
    @Test
    void testsCompileWithTheContractsAndTestServersOfThisRelease() throws Exception {
        StringBuilder classPath = new StringBuilder(jars(Distribution.built().lib()));
        for (String module : List.of("tck", "junit", "local-server", "test-server")) {
            classPath
                    .append(File.pathSeparator)
                    .append(Maven.source().resolve("modules/testing/" + module + "/target/classes"));
        }
        classPath.append(File.pathSeparator).append(System.getProperty("java.class.path"));
        Path project = directory.resolve("tests");
        for (String template : TEMPLATES) {
            Distribution.copy(directory.resolve(template).resolve("src"), project.resolve(template));
            Files.delete(project.resolve(template).resolve("main/java/module-info.java"));
        }
        // The changelog has this upgrade step for the template of 1.4.0.
        Path graphite = project.resolve("metrics-graphite/main/java/com/example/zookit/graphite/GraphiteProvider.java");
        Files.writeString(
                graphite,
                Files.readString(graphite).replaceFirst("@Override\\s+public boolean monitoringOnly[^}]*}", ""));
        Files.copy(
                release.directory().resolve("docs/examples/tests/HelloTest.java"), project.resolve("HelloTest.java"));
        compile(project, classPath.toString());
        assertTrue(Files.exists(project.resolve("com/example/zookit/journal/JournalStorageTest.class")));
    }

    private Page page(String name) {
        return new Page(release.directory().resolve("docs").resolve(name));
    }

    /** Compiles all sources below a directory into that directory. */
    private static void compile(Path project, String classPath) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", project.toString()));
        try (Stream<Path> files = Files.walk(project)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        PluginCompiler.tool("javac", arguments);
    }

    private static String jars(Path folder) {
        return Distribution.list(folder).stream()
                .map(Path::toString)
                .filter(file -> file.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> java(String classPath, String... classAndArguments) {
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        return Stream.concat(Stream.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath), Stream.of(classAndArguments))
                .toList();
    }
}
