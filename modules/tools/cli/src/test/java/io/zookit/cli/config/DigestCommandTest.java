package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.cli.TestTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestCommandTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void theConfigurationSelectsTheAlgorithm() throws IOException {
        assertEquals("0 super:8xpdEK3TJ+Wjdm++YhvP/sOI9aY=", run("digest:super:a:b", configuration("")));
        assertEquals(
                "0 super:syDSQo1iVSBSTRgN+me+vN/soPNGQ8ypHCICY38prlg=",
                run("digest:super:a:b", configuration("DigestAuthenticationProvider.digestAlg=SHA-256")));
    }

    @Test
    void invalidInputPrintsNoId() throws IOException {
        assertEquals("2", run("", configuration("")));
        assertEquals("2", run("super:secret", configuration("")));
        assertEquals("2", run("token:super:secret", configuration("")));
        assertEquals("2", run("digest:super:secret", directory.resolve("missing.cfg")));
        assertEquals("2", run("digest:super:secret", configuration("DigestAuthenticationProvider.digestAlg=none")));
    }

    private Path configuration(String text) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), text);
    }

    /** Returns the exit code and the standard output. */
    private static String run(String credentials, Path file) {
        StringWriter out = new StringWriter();
        int code = TestTools.commandLine(Map.of("ZK_AUTH", credentials))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("digest", file.toString());
        return (code + " " + out).strip();
    }
}
