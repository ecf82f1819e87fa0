package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeQuirksTest {
    private static final Path DIRECTORY = Path.of("data");

    private final VolumeQuirks quirks = new VolumeQuirks();

    @Test
    void unsupportedDirectorySyncIsTolerated() {
        for (String reason : List.of("Invalid argument", "Operation not supported", "Function not implemented")) {
            assertDoesNotThrow(() -> quirks.directorySyncFailed(DIRECTORY, new IOException(reason)));
        }
    }

    @Test
    void otherFailuresOfADirectorySyncAreErrors() {
        for (IOException failure : List.of(
                new IOException("Input/output error"),
                new IOException("No space left on device"),
                new IOException(),
                new NoSuchFileException("Invalid argument"))) {
            assertSame(failure, assertThrows(IOException.class, () -> quirks.directorySyncFailed(DIRECTORY, failure)));
        }
    }

    @Test
    void volumeWithoutASizeIsNotFull() {
        assertEquals(Long.MAX_VALUE, quirks.usableBytes(DIRECTORY, 0, 0));
        assertEquals(0, quirks.usableBytes(DIRECTORY, 0, 1 << 20));
        assertEquals(5, quirks.usableBytes(DIRECTORY, 5, 0));
    }
}
