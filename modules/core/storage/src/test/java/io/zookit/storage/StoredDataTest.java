package io.zookit.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    @Test
    void onlyLogsAndSnapshotsHaveAZxid() {
        for (String name :
                List.of("log.aB", "log.00000000000000ab", "snapshot.ab", "snapshot.ab.gz", "snapshot.ab.snappy")) {
            assertEquals(0xab, StoredData.zxidOf(name), name);
        }
        for (String name : List.of(
                "log.00",
                "log.",
                "log.1.gz",
                "log.+1",
                "log.000000000000000ab",
                "snapshot.gz",
                "snapshot.-2",
                "value.1")) {
            assertEquals(-1, StoredData.zxidOf(name), name);
        }
    }
}
