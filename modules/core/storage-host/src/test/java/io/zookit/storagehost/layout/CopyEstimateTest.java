package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The space that a repair needs for the leader's snapshot. */
class CopyEstimateTest {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "snapshot.1a, 10",
        "snapshot.1a.gz, 10",
        "snapshot.1a.1700000000000, 10",
        "snapshot.0, 110",
        "snapshot.0.1700000000000, 110",
        "snapshot.1a.sha256, 110",
        "data.db, 110"
    })
    void isThatOfASnapshotOrElseOfAllFiles(String name, long expected) throws IOException {
        Files.write(directory.resolve(name), new byte[10]);
        Files.write(directory.resolve("log.1"), new byte[100]);
        Files.write(Files.createDirectory(directory.resolve("lost+found")).resolve("snapshot.2"), new byte[50]);
        assertEquals(expected, FolderMoves.copyBytes(List.of(directory)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void isRequiredOnlyOfAVolumeThatReportsItsSize() {
        assertTrue(FolderMoves.lackOfSpace("dataDir", directory, Long.MAX_VALUE).isPresent());
        assertTrue(FolderMoves.lackOfSpace("dataDir", Path.of("/proc"), 1).isEmpty());
    }
}
