package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.DirectorySync;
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
            assertTrue(DirectorySync.isUnsupported(new IOException(reason)));
        }
    }

    @Test
    void otherFailuresOfADirectorySyncAreErrors() {
        for (IOException failure : List.of(
                new IOException("Input/output error"),
                new IOException("No space left on device"),
                new IOException(),
                new NoSuchFileException("Invalid argument"))) {
            assertFalse(DirectorySync.isUnsupported(failure), failure::toString);
        }
        assertThrows(NoSuchFileException.class, () -> new RealDisk(false).forceDirectory(DIRECTORY));
    }

    @Test
    void volumeWithoutASizeIsNotFull() {
        assertEquals(Long.MAX_VALUE, quirks.usableBytes(DIRECTORY, 0, 0));
        assertEquals(0, quirks.usableBytes(DIRECTORY, 0, 1 << 20));
        assertEquals(5, quirks.usableBytes(DIRECTORY, 5, 0));
    }
}
