package io.zookit.storagehost;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine keeps its data in memory, so it works without its files, like one that has them open. */
class EngineFilesTest {
    @TempDir
    Path directory;

    private final MemoryByteStorage engine = new MemoryByteStorage();
    private final MemoryByteStorage copy = new MemoryByteStorage();
    private final ExpectedLog records = new ExpectedLog();

    private Storage storage() {
        return new LockedStorage(
                engine, () -> copy, directory.resolve("data"), directory.resolve("log"), ServerClock.system());
    }

    private Storage openAndWrite() throws IOException {
        for (String file : List.of("data/db", "log/db", "log/wal")) {
            Files.createDirectories(directory.resolve(file).getParent());
            Files.createFile(directory.resolve(file));
        }
        engine.permanentFiles(List.of(directory.resolve("log/db")));
        Storage storage = storage();
        storage.open();
        records.write(storage.log(), 1, 3, 5_000);
        SampleSnapshot.write(storage, 2);
        storage.values().put("epoch", new byte[] {7});
        return storage;
    }

    @ParameterizedTest
    @ValueSource(strings = {"log/db", "data/db", "data"})
    void noWriteSucceedsAfterTheLossAndTheServerDoesNotStartEmpty(String deleted) throws IOException {
        try (Storage storage = openAndWrite()) {
            Directories.delete(directory.resolve(deleted));
            assertThrows(StorageException.class, () -> records.write(storage.log(), 4, 4, 5));
            assertThrows(StorageException.class, () -> storage.values().put("epoch", new byte[] {8}));
        }
        try (Storage restarted = storage()) {
            assertThrows(CorruptStorageException.class, restarted::open);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDataIsCopiedBeforeTheEngineCloses(boolean directoryIsReplaced) throws IOException {
        Storage storage = openAndWrite();
        Files.delete(directory.resolve("log/db"));
        if (directoryIsReplaced) {
            Files.move(directory.resolve("log"), directory.resolve("old"));
            Files.createDirectory(directory.resolve("log"));
        }
        storage.close();
        try (Storage rescued = copy.openFramed()) {
            records.assertIn(rescued.log());
            SampleSnapshot.assertIn(rescued.snapshots(), 2);
            assertArrayEquals(new byte[] {7}, rescued.values().get("epoch"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartWaitsForTheCopyAfterDataDirWasDeleted(boolean isCreatedAgain) throws IOException {
        try (Storage storage = openAndWrite()) {
            Files.delete(directory.resolve("log/db"));
            assertThrows(StorageException.class, () -> storage.values().put("epoch", new byte[] {8}));
            Directories.delete(directory);
            if (isCreatedAgain) {
                Files.createDirectory(directory);
            }
        }
        try (Storage restarted = storage()) {
            assertThrows(CorruptStorageException.class, restarted::open);
        }

        Path rescued = Directories.list(directory).stream()
                .filter(entry -> entry.getFileName().toString().startsWith("rescued-"))
                .findAny()
                .orElseThrow();
        for (String name : List.of("data", "log")) {
            Directories.delete(directory.resolve(name));
            Files.move(rescued.resolve(name), directory.resolve(name));
        }
        try (Storage restored = new LockedStorage(
                copy, () -> copy, directory.resolve("data"), directory.resolve("log"), ServerClock.system())) {
            restored.open();
            records.assertIn(restored.log());
        }
    }

    @Test
    void anEngineMayReplaceItsOtherFiles() throws IOException {
        try (Storage storage = openAndWrite()) {
            Files.delete(directory.resolve("log/wal"));
            Files.move(directory.resolve("data/db"), directory.resolve("data/next"));
            records.write(storage.log(), 4, 4, 5);
        }
        assertEquals(List.of(), copy.names());
    }

    @Test
    void aVolumeThatReturnsIsNotDamaged() throws IOException {
        Path log = directory.resolve("log");
        try (Storage storage = openAndWrite()) {
            Files.move(log, directory.resolve("unmounted"));
            Files.createDirectory(log);
            assertThrows(StorageException.class, () -> records.write(storage.log(), 4, 4, 5));
        }
        Files.move(directory.resolve("unmounted"), log, StandardCopyOption.REPLACE_EXISTING);
        try (Storage restarted = storage()) {
            assertDoesNotThrow(restarted::open);
        }
    }
}
