package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.disk.RealDisk;
import io.zookit.spi.storage.CorruptStorageException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the values of a byte storage that does not implement them. */
class DefaultValuesTest {
    private final DiskByteStorage storage = new DiskByteStorage(new RealDisk(false));

    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void writeAValue() throws Exception {
        storage.open(directory, directory);
        storage.put("a", new byte[] {1});
    }

    private Path generation(int number) {
        return directory.resolve("value.61." + number);
    }

    @Test
    void theNewestValueWinsInABackupThatNeverDeletesFiles() throws Exception {
        byte[] first = Files.readAllBytes(generation(1));
        storage.put("a", new byte[] {2});
        Files.write(generation(1), first);

        assertArrayEquals(new byte[] {2}, storage.get("a"));
        assertNull(storage.get("A"));
    }

    @Test
    void aTornWriteLeavesTheOldValueUntilTheNextWrite() throws Exception {
        Files.write(generation(2), new byte[] {1, 2});
        assertArrayEquals(new byte[] {1}, storage.get("a"));

        storage.put("a", new byte[0]);

        assertArrayEquals(new byte[0], storage.get("a"));
        assertEquals(1, storage.names().size());
    }

    @Test
    void damageOfTheOnlyGenerationIsReported() throws Exception {
        Files.write(generation(1), new byte[6]);

        assertThrows(CorruptStorageException.class, () -> storage.get("a"));
    }
}
