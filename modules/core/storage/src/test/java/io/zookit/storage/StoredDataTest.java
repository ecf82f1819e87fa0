package io.zookit.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredDataTest {
    @Test
    void eachStorageHasItsFolder(@TempDir Path directory) throws IOException {
        for (String folder : new String[] {
            "version-2", "mapdb-2", "version-2-1", "mapdb-10", "mapdb-20260131", "mapdb-1", "mapdb-1.bak", "logs"
        }) {
            Files.createDirectory(directory.resolve(folder));
        }
        Files.createFile(directory.resolve("journal-1"));
        assertEquals(directory.resolve("version-2"), StoredData.folder(directory, "files"));
        assertEquals(directory.resolve("mapdb-1"), StoredData.folder(directory, "mapdb"));
        assertEquals(directory, StoredData.folder(directory, "journal"), "a file is no folder");
        assertEquals(directory, StoredData.folder(directory, "memory"));
    }
}
