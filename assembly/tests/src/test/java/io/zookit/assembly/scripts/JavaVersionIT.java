package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the scripts select Java on a host that also has an older one. */
@Tag("premerge")
class JavaVersionIT {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"1.8.0_402, version 1.8.0", "24.0.2, version 24.0.2", "'', an unknown version"})
    void anOlderJavaIsRefusedWithItsVersion(String version, String reported) throws Exception {
        Path old = install("packages/old", version);

        assertEquals(
                new ToolRun(
                        1,
                        "Error: Zookit needs Java 25 or later, but " + old + "/bin/java has " + reported
                                + ". Install Java 25, and set JAVA_HOME to its directory."),
                select(old.toString(), old));
    }

    @ParameterizedTest
    @CsvSource({"25", "25.0.3", "26-ea"})
    void aSupportedJavaHomeTakesPrecedence(String version) throws Exception {
        install("packages/java-25", "25");
        Path own = install("own", version);

        assertEquals(new ToolRun(0, own + "/bin/java"), select(own.toString(), install("default", "25")));
    }

    @Test
    void anInstalledPackageReplacesAnOlderDefault() throws Exception {
        Path old = install("packages/java-17", "17.0.9");
        String java = install("packages/java-25", "25") + "/bin/java";

        assertEquals(new ToolRun(0, java), select("", old));
        assertEquals(
                new ToolRun(
                        0,
                        "WARNING: JAVA_HOME=" + old + " is not Java 25 or later. Using " + java + " instead.\n" + java),
                select(old.toString(), old));
    }

    private Path install(String name, String version) throws IOException {
        Path home = directory.resolve(name);
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"" + version + "\"' >&2\n");
        assertTrue(java.toFile().setExecutable(true));
        return home;
    }

    private ToolRun select(String javaHome, Path onPath) throws InterruptedException {
        Map<String, String> environment =
                Map.of("JAVA_HOME", javaHome, "PATH", onPath + "/bin:" + System.getenv("PATH"));
        String script = "needs_no_java=yes . \"$0/zkEnv.sh\"; find_java \"$PWD/packages\"; echo \"$JAVA\"";
        String bin = Distribution.built().script().getParent().toString();
        try (Running run = Running.start(directory, environment, List.of("bash", "-c", script, bin))) {
            return new ToolRun(run.exitCode(), run.text().strip());
        }
    }
}
