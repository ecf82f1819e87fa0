package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Ports;
import io.zookit.assembly.fixture.Running;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The walk of docs/develop/embedding.md in an empty folder, with the files that the page shows; and the same servers on the module path. */
@TestInstance(Lifecycle.PER_CLASS)
class EmbeddingIT {
    private static final Page PAGE = Page.of("docs/develop/embedding.md");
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
        Path project = Files.createDirectories(directory.resolve("inventory"));
        Page guide = Page.of("docs/develop/test-servers.md");
        guide.write("pom.xml", project);
        guide.write("src/test/java/HelloTest.java", project);

        String output = maven.run(0, project, "test");

        assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), output);
    }

    @Test
    void theTestServerWorksWithEveryFrameworkBesideConflictingLibraries() throws Exception {
        Path project = directory.resolve("isolation");
        Distribution.copy(Path.of("src/test/isolation"), project);

        String output = maven.run(0, project, "test");

        assertTrue(output.contains("Tests run: 5, Failures: 0, Errors: 0, Skipped: 0"), output);
        assertTrue(output.contains("INFO io.zookit."), "the server logs through the project's SLF4J 1.7:\n" + output);
    }

    @Test
    void aProgramIsAServerWithTheVersionsOfTheBillOfMaterials() throws Exception {
        Path project = Files.createDirectories(directory.resolve("registry"));
        Files.write(project.resolve("pom.xml"), PAGE.shownWith("pom.xml", "zookit-bom"));
        PAGE.write("src/main/java/Registry.java", project);
        PAGE.write("src/main/java/Member.java", project);
        maven.run(0, project, "compile", "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies");

        try (Running program = Running.start(
                project, Map.of(), List.of(java(), "-cp", "target/classes:target/dependency/*", "Registry"))) {
            String ready = program.awaitLine("clients on 127.0.0.1:[0-9]+");
            try (Client client = Client.connect(ready.substring("clients on ".length()))) {
                assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
            }
        }
        assertTwoOfThreeMembersServe(project);
    }

    private static void assertTwoOfThreeMembersServe(Path project) throws Exception {
        List<String> lines = Stream.generate(
                        () -> "127.0.0.1:" + Ports.free() + ":" + Ports.free() + ";127.0.0.1:" + Ports.free())
                .limit(3)
                .toList();
        try (Running first = member(project, "1", lines);
                Running second = member(project, "2", lines)) {
            for (Running member : List.of(first, second)) {
                String ready = member.awaitLine("clients on 127.0.0.1:[0-9]+");
                try (Client client = Client.connect(ready.substring("clients on ".length()))) {
                    assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
                }
            }
        }
    }

    private static Running member(Path project, String id, List<String> lines) {
        Stream<String> command = Stream.of(java(), "-cp", "target/classes:target/dependency/*", "Member", id);
        return Running.start(
                project, Map.of(), Stream.concat(command, lines.stream()).toList());
    }

    @Test
    void aModuleOfTestsHasAServerAndAnEnsembleOnTheModulePath() throws Exception {
        Path project = directory.resolve("modular");
        Distribution.copy(MODULAR, project);
        maven.run(0, project, "compile", "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies");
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
