package io.zookit.storagehost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageOwnershipTest {
    @TempDir
    Path directory;

    private void claim(String id) throws IOException {
        try (Storage storage = new MemoryProvider(id).storage(directory, directory)) {
            storage.open();
            StorageOwnership.claim(
                    Config.builder()
                            .dataDir(directory)
                            .set("plugin.storage", id)
                            .build(),
                    storage);
        }
    }

    private StorageOwnership read() throws IOException {
        return StorageOwnership.read(Config.builder().dataDir(directory).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "files", "memory"})
    void aStandardStorageWithoutADirectoryIsNotRecorded(String id) throws IOException {
        claim(id);
        assertFalse(Files.exists(directory.resolve(StorageOwnership.FILE)));
        assertEquals(Optional.empty(), read().owner());
    }

    @Test
    void theRecordNamesTheOwnerAndThePathsOfEveryStorage() throws IOException {
        claim("journal");
        claim("journal-b");

        assertEquals(
                List.of(
                        "owner=journal-b",
                        "paths.journal=journal/journal-log",
                        "paths.journal-b=journal-b/journal-b-log"),
                Files.readAllLines(directory.resolve(StorageOwnership.FILE)));
        assertEquals(Optional.of("journal-b"), read().owner());
        assertEquals(List.of("journal", "journal-b"), read().storages());
        assertEquals(List.of(directory.resolve("journal"), directory.resolve("journal-log")), read().paths("journal"));
    }

    @Test
    void onlyAStorageThatKeepsDataTakesOver() throws IOException {
        claim("journal");
        claim("memory");
        assertEquals(Optional.of("journal"), read().owner());
        claim("mapdb");
        assertEquals(Optional.empty(), read().owner());
        assertEquals(List.of("journal"), read().storages());
    }

    @Test
    void ownershipEndsWhenAllPathsAreGone() throws IOException {
        claim("journal");
        Files.move(directory.resolve("journal"), directory.resolve("old"));
        assertEquals(Optional.of("journal"), read().owner());
        Files.move(directory.resolve("journal-log"), directory.resolve("old-log"));
        assertEquals(Optional.empty(), read().owner());
    }

    @Test
    void undeclaredPathsAreRecognizedByTheirNames() throws IOException {
        for (String name : List.of("db", "db.wal", "db.until-5", "dbx", "version-2")) {
            Files.createDirectory(directory.resolve(name));
        }
        assertEquals(List.of(directory.resolve("db"), directory.resolve("db.wal")), read().paths("db"));
        assertEquals(List.of(directory.resolve("version-2")), read().paths("files"));
    }
}
