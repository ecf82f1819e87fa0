package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Maven repository that {@code plugin new} declares. */
class PluginNewTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    Path directory = Path.of("");

    /** Has characters that XML and URLs escape, and a word that the templates rename. */
    private Path distribution() {
        return directory.resolve("R&D kit/storage-journal");
    }

    private int generate(String kind, String... options) {
        String project = directory.resolve("project").toString();
        return TestTools.commandLine(Map.of(
                        "zookit.plugins", distribution().resolve("plugins").toString()))
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(Stream.concat(
                                Stream.of("plugin", "new", kind, "mine", "--directory", project), Stream.of(options))
                        .toArray(String[]::new));
    }

    private URI declared() throws Exception {
        List<String> pom = Files.readAllLines(directory.resolve("project/pom.xml"));
        assertTrue(pom.size() <= 25, pom::toString);
        assertTrue(pom.stream().noneMatch(line -> line.contains("file:") || line.contains("../")), pom::toString);
        assertTrue(Files.exists(directory.resolve("project/" + ProjectTemplate.PARENT_POM)));
        String option = Files.readString(directory.resolve("project/.mvn/maven.config"));
        return URI.create(option.strip().replace("-Dzookit.repository=", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth", "metrics", "session", "storage", "transport"})
    void declaresTheRepositoryOfTheDistribution(String kind) throws Exception {
        Path repository = Files.createDirectories(distribution().resolve("repository"));

        assertEquals(0, generate(kind), output::toString);

        assertEquals(repository, Path.of(declared()));
        assertFalse(output.toString().contains("unpack"), output::toString);
    }

    @Test
    void namesTheCompanionArchiveIfItIsNotUnpacked() throws Exception {
        assertEquals(0, generate("auth"), output::toString);

        assertEquals(distribution().resolve("repository"), Path.of(declared()));
        assertTrue(output.toString().contains("unpack the companion archive"), output::toString);
    }

    @Test
    void acceptsAUrl() throws Exception {
        assertEquals(0, generate("auth", "--repository", "https://maven.example.com/zookit"), output::toString);

        assertEquals(URI.create("https://maven.example.com/zookit"), declared());
    }

    @Test
    void rejectsADirectoryWithoutArtifactsAndWritesNothing() {
        assertEquals(2, generate("auth", "--repository", directory.toString()), output::toString);

        assertTrue(output.toString().contains("contains io/zookit"), output::toString);
        assertFalse(Files.exists(directory.resolve("project")));
    }
}
