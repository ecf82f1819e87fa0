package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a generated project with the Gradle build of docs/extend/plugins.md, which runs the contracts and the extensions on JUnit 6. */
class GradleBuildIT {
    private static final Page GUIDE = Page.of("docs/extend/plugins.md");
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @TempDir
    static Path directory = Path.of("");

    private final Distribution kit =
            new Distribution(directory.resolve("zookit-" + System.getProperty("zookit.version")));

    @BeforeAll
    static void unpackTheReleaseArchives() throws Exception {
        assumeTrue(Running.program("gradle").isPresent(), "gradle is not installed");
        assumeFalse(System.getProperty("zookit.mode").equals("offline=true"), "Gradle must download libraries");
        for (Path archive : List.of(Maven.archive(""), Maven.archive("-repository"))) {
            type(directory, Map.of(), "tar -xzf '" + archive + "'");
        }
        // No process may outlive a build.
        Files.writeString(
                Files.createDirectory(directory.resolve("gradle")).resolve("gradle.properties"),
                "org.gradle.daemon=false\norg.gradle.jvmargs=-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1\n");
    }

    private static void type(Path folder, Map<String, String> environment, String script) throws InterruptedException {
        try (Running shell = Running.start(folder, environment, List.of("bash", "-ec", script))) {
            assertEquals(0, shell.exitCode(PATIENCE), shell.text());
        }
    }

    private void type(Path folder, String script) throws InterruptedException {
        type(
                folder,
                Map.of(
                        "KIT", kit.directory().toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "GRADLE_USER_HOME", directory.resolve("gradle").toString()),
                script);
    }

    private static void addLibraryWithoutModuleName(Path project) throws IOException {
        Files.writeString(
                project.resolve("build.gradle.kts"),
                "dependencies { implementation(\"javax.inject:javax.inject:1\") }\n",
                StandardOpenOption.APPEND);
        Path module = project.resolve("src/main/java/module-info.java");
        Files.writeString(module, Files.readString(module).replaceFirst("}\\s*$", "requires javax.inject; }"));
    }

    private void assertPasses(Path project, String... tests) throws Exception {
        List<String> commands = GUIDE.block("cp \"$KIT\"/docs/examples/build.gradle.kts")
                .lines()
                .toList();
        type(project, commands.getFirst());
        addLibraryWithoutModuleName(project);
        type(project, commands.getLast());
        List<Path> reports = Distribution.list(project.resolve("target/test-results/test"));
        for (String test : tests) {
            Path report = reports.stream()
                    .filter(file -> file.toString().endsWith(test + ".xml"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(test + " has not run: " + reports));
            assertTrue(Files.readString(report).contains("skipped=\"0\" failures=\"0\" errors=\"0\""), test);
        }
    }

    @Test
    void aStoragePluginPassesOnJunit6AndHasItsVersionInAServer() throws Exception {
        type(directory, "\"$KIT\"/bin/zkTool.sh plugin new storage journal");
        Path project = directory.resolve("storage-journal");
        Path examples = kit.directory().resolve("docs/examples/tests");
        Distribution.copy(examples.resolve("DebugTest.java"), project.resolve("src/test/java/DebugTest.java"));
        Files.writeString(project.resolve("src/test/java/Junit6Test.java"), """
                import static org.junit.jupiter.api.Assertions.*;

                import io.zookit.junit.ZookitEnsemble;
                import org.junit.jupiter.api.Test;
                import org.junit.jupiter.api.extension.RegisterExtension;

                class Junit6Test {
                    @RegisterExtension
                    static final ZookitEnsemble ZOOKIT = ZookitEnsemble.of(3);

                    @Test
                    void anEnsembleElectsALeader() {
                        assertTrue(Test.class.getPackage().getImplementationVersion().startsWith("6."));
                        assertEquals(2, ZOOKIT.followers().size());
                    }
                }
                """);

        assertPasses(
                project,
                "JournalStorageTest",
                "JournalFilesTest",
                "PackagingIT",
                "ServedIT",
                "DebugTest",
                "Junit6Test");

        type(project, GUIDE.block("\"$KIT\"/bin/zkTool.sh plugin install"));
        try (Member server = Member.standalone(kit, directory.resolve("server"), "plugin.storage=journal")) {
            String log = server.process().text();
            assertTrue(log.contains("storage journal: com.example.zookit.journal@1.0.0"), log);
        }
    }
}
