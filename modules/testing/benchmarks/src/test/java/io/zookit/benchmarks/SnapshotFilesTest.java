package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFilesTest {
    @TempDir
    Path data;

    @Test
    void anApacheSnapshotIsCompleteWhenItHasItsEndMarker() throws IOException {
        Path directory = Files.createDirectory(data.resolve("version-2"));
        Files.writeString(directory.resolve("snapshot.1f"), "ZKSN znodes \0\0\0\1/");
        Files.writeString(directory.resolve("snapshot.2f"), "ZKSN znodes");
        Files.writeString(directory.resolve("snapshot.3f"), "");
        assertEquals(Set.of(0x1fL), SnapshotFiles.completed(data));
    }

    @Test
    void aZookitSnapshotIsCompleteWhenItHasItsFinalName() throws IOException {
        Path directory = Files.createDirectories(data.resolve("version-2/mapdb-1"));
        Files.writeString(data.resolve("myid"), "1");
        Files.writeString(directory.resolve("snapshot.0000000100000002"), "blocks");
        Files.writeString(directory.resolve("unfinished.snapshot.0000000100000009"), "blocks");
        Files.writeString(directory.resolve("log.0000000100000003"), "frames");
        assertEquals(Set.of(0x100000002L), SnapshotFiles.completed(data));
    }
}
