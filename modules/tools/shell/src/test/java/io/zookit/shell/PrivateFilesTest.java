package io.zookit.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class PrivateFilesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        // mode of an existing file, named through a link, mode afterwards
        "         , false, rw-------",
        "         , true,  rw-------",
        "rw-r--r--, false, rw-------",
        "rwxr-xr-x, true,  rwx------",
        "rw-r-----, false, rw-r-----"
    })
    void otherUsersCannotReadTheOutputOfGet(String before, boolean isLinked, String after) throws IOException {
        Path file = directory.resolve("value");
        if (before != null) {
            Files.setPosixFilePermissions(
                    Files.writeString(file, "a longer text"), PosixFilePermissions.fromString(before));
        }
        Path target = isLinked ? Files.createSymbolicLink(directory.resolve("link"), file) : file;
        TextFormats.write(
                "secret".getBytes(UTF_8),
                target.toString(),
                new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));

        assertEquals("secret", Files.readString(file));
        assertEquals(after, PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void anExistingHistoryKeepsItsLines() throws IOException {
        Path history = Files.writeString(directory.resolve("history"), "ls /\n");
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
        PrivateFiles.prepare(history);

        assertEquals("ls /\n", Files.readString(history));
        assertTrue(PosixFilePermissions.toString(Files.getPosixFilePermissions(history))
                .endsWith("------"));
    }
}
