package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code assembly/set-version.sh} on a copy of the source tree. */
class SetVersionIT {
    private static final String VERSION = System.getProperty("zookit.version");

    @TempDir
    Path checkout = Path.of("");

    private String shell(int exitCode, String script) throws InterruptedException {
        Map<String, String> environment = Map.of("SOURCE", Maven.source().toString());
        try (Running shell = Running.start(checkout, environment, List.of("bash", "-ec", script))) {
            assertEquals(exitCode, shell.exitCode(), shell.text());
            return shell.text();
        }
    }

    @Test
    void onlyZookitsOwnVersionChanges() throws Exception {
        assumeTrue(Files.exists(Maven.source().resolve(".git")), "the sources are not a git clone");
        shell(0, "(cd \"$SOURCE\" && git ls-files -z | tar --null -T - -cf -) | tar -xf -");
        String library = "<artifactId>library</artifactId><version>" + VERSION + "</version>";
        Files.writeString(checkout.resolve("deploy/library.md"), library);
        shell(0, "git init -q && git add .");

        shell(2, "assembly/set-version.sh v98");
        String remaining = shell(0, "assembly/set-version.sh 98.0.0-SNAPSHOT");

        assertTrue(remaining.contains("deploy/library.md:1:" + library), remaining);
        for (String file : List.of("pom.xml:", "ProductVersion.java:", "Chart.yaml:", ".kts:", "extend/plugins.md:")) {
            assertFalse(remaining.contains(file), remaining);
        }
        shell(0, "assembly/set-version.sh " + VERSION + " && git diff --exit-code");
    }
}
