package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.ports.Ports;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs applications with the programs of the embedding and testing guides. */
@TestInstance(Lifecycle.PER_CLASS)
class EmbeddingIT {
    private static final Page PAGE = Page.of("docs/develop/embedding.md");
    private static final Path TESTS = Maven.source().resolve("docs/examples/tests");
    private static final String SHADED = "target/registry-1.0.0.jar";
    private static final Path MODULAR = Path.of("src/test/embedding");

    @TempDir
    static Path directory = Path.of("");

    private Maven maven = new Maven(directory);

    @BeforeAll
    void useTheShippedRepository() throws Exception {
        maven = Maven.withOurs(directory.resolve("repository"));
    }

    @Test
    void aPomAndATestInAnEmptyFolderSucceedBesideApachesClient() throws Exception {
        Path project = project("extensions");
        Distribution.copy(TESTS.resolve("HelloTest.java"), project.resolve("src/test/java/HelloTest.java"));

        String output = maven.run(0, project, "test");

        assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), output);
    }

    @Test
    void theTestServerWorksWithEveryFrameworkBesideConflictingLibraries() throws Exception {
        Path project = project("isolation");

        String output = maven.run(0, project, "test");

        assertTrue(output.contains("Tests run: 5, Failures: 0, Errors: 0, Skipped: 0"), output);
        assertTrue(output.contains("INFO io.zookit."), "the server logs through the project's SLF4J 1.7:\n" + output);
    }

    private static Path project(String name) throws Exception {
        Distribution.copy(Path.of("src/test", name), directory.resolve(name));
        return directory.resolve(name);
    }

    @Test
    void aSpringBootJarEmbedsAServer() throws Exception {
        Path project = project("boot");
        Distribution.copy(
                TESTS.resolve("ShopTest.java"), project.resolve("src/test/java/com/example/shop/ShopTest.java"));

        String output = maven.run(0, project, "package");

        assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), output);
        try (Running program = Running.start(project, Map.of(), List.of(java(), "-jar", "target/shop-1.0.0.jar"))) {
            assertServes(program);
        }
    }

    @Test
    void aShadedJarEmbedsAServerBesideConflictingLibraries() throws Exception {
        Path project = project("shaded");
        PAGE.writeAll(project);
        maven.run(0, project, "package");

        try (Running program = Running.start(project, Map.of(), List.of(java(), "-cp", SHADED, "Registry"))) {
            assertServes(program);
            assertTrue(program.text().contains("INFO io.zookit."), program.text());
            // Java warns in this form about native access and sun.misc.Unsafe.
            assertFalse(program.text().contains("has been called by io.zookit."), program.text());
        }
        assertTwoOfThreeMembersServe(project);
        // The relocated libraries write the same formats as those of the distribution.
        ToolRun.tool(directory, Map.of(), "verify", project.resolve("data-1").toString())
                .expect(0);
    }

    @Test
    void theEmbeddedJarHasNoClassOfAnotherProject() throws Exception {
        String version = System.getProperty("zookit.version");
        Path jar = Maven.source().resolve("assembly/embedded/target/zookit-embedded-" + version + ".jar");
        try (ZipFile entries = new ZipFile(jar.toFile())) {
            assertEquals(
                    List.of(),
                    entries.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.endsWith(".class") && !name.startsWith("io/zookit/"))
                            .toList());
        }
    }

    @Test
    void anOlderNettyIsNamedAsTheCauseOfAFailedStart() throws Exception {
        Path project = Files.createDirectories(directory.resolve("older-netty"));
        PAGE.writeAll(project);
        List<Path> jars = new ArrayList<>(Distribution.list(Distribution.built().lib()));
        for (Path plugin : Distribution.list(Distribution.built().plugins())) {
            jars.addAll(Distribution.list(plugin));
        }
        // Netty 4.1 lacks the API of the module netty-transport 4.2.
        String classPath = jars.stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("netty-transport-4.2"))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));

        ToolRun.of(project, Map.of(), List.of(java(), "-cp", classPath, "src/main/java/Registry.java"))
                .expect(1, "requires Netty 4.2");
    }

    private static void assertServes(Running program) throws Exception {
        String servers = program.awaitLine("clients on 127.0.0.1:[0-9]+").substring("clients on ".length());
        try (Client client = Client.connect(servers)) {
            client.zk().create("/a-", new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
        String status = FourLetterWords.send(Integer.parseInt(servers.substring(servers.indexOf(':') + 1)), "srvr");
        assertTrue(status.contains("-zookit-" + System.getProperty("zookit.version") + ","), status);
    }

    private static void assertTwoOfThreeMembersServe(Path project) throws Exception {
        List<String> lines = Stream.generate(
                        () -> "127.0.0.1:" + Ports.free() + ":" + Ports.free() + ";127.0.0.1:" + Ports.free())
                .limit(3)
                .toList();
        try (Running first = member(project, "1", lines);
                Running second = member(project, "2", lines)) {
            assertServes(first);
            assertServes(second);
        }
    }

    private static Running member(Path project, String id, List<String> lines) {
        Stream<String> command = Stream.of(java(), "-cp", SHADED, "Member", id);
        return Running.start(
                project, Map.of(), Stream.concat(command, lines.stream()).toList());
    }

    @Test
    void aModuleOfTestsHasAServerAndAnEnsembleOnTheModulePath() throws Exception {
        Path project = directory.resolve("modular");
        Distribution.copy(MODULAR, project);
        maven.run(0, project, "compile", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
        String modules = project.resolve("target/classes") + File.pathSeparator + project.resolve("target/dependency");

        try (Running program = Running.start(
                project,
                Map.of(),
                List.of(java(), "-p", modules, "-m", "com.example.inventory/com.example.inventory.Inventory"))) {
            assertEquals(0, program.exitCode(), program.text());
            assertTrue(program.text().contains("2 tests on the module path succeeded"), program.text());
        }
        try (Stream<Path> jars = Files.list(project.resolve("target/dependency"))) {
            assertTrue(
                    jars.noneMatch(jar -> jar.getFileName().toString().startsWith("zookeeper")), "a client of Apache");
        }
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin/java").toString();
    }
}
