package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConfigurationTest {
    @TempDir
    Path directory;

    @Test
    void readsLatin1AndUtf8AndOverridesTheSystemProperties() throws IOException {
        for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
            Path file = Files.writeString(
                    directory.resolve("client.cfg"), "# caf\u00e9\nzookeeper.a=cl\u00e9 \n", encoding);
            assertEquals(
                    Map.of("zookeeper.a", "cl\u00e9", "b", "2"),
                    ClientConfiguration.read(file.toString(), Map.of("zookeeper.a", "1", "b", "2")));
        }
    }

    @Test
    void reportsAMissingFileAndAMalformedLine() throws IOException {
        Path file = directory.resolve("client.cfg");
        assertFails(file, "no such file");
        assertFails(Files.writeString(file, "a=1\nb=\\u12"), "client.cfg:2");
    }

    private static void assertFails(Path file, String expected) {
        String message = assertThrows(CommandException.class, () -> ClientConfiguration.read(file.toString(), Map.of()))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }
}
