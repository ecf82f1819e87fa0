package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskFailureTest {
    private static final Path FILE = Path.of("log.1");

    @ParameterizedTest
    @CsvSource({"Input/output error, true", "I/O error, true", "Permission denied, false", ", false"})
    void onlyADeviceErrorDuringAReadIsDamage(String reason, boolean damage) {
        IOException cause = new IOException(reason);

        assertEquals(
                damage ? UnreadableStorageException.class : StorageException.class,
                DiskFailure.ofRead("read", FILE, cause).getClass());
        assertEquals(
                StorageException.class, DiskFailure.of("force", FILE, cause).getClass());
    }
}
