package io.zookit.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.cli.common.DataLocation;
import io.zookit.config.Config;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which log file {@code purge --reclaim} makes a running server end. */
final class LogRolloverTest {
    @ParameterizedTest
    @CsvSource({
        "mapdb, version-2/mapdb-1, 67108864, false",
        "mapdb, version-2/mapdb-1, 67108865, true",
        "mapdb, mapdb-1, 67108864, false",
        "mapdb, mapdb-1, 67108865, true",
        "files, version-2, 16, true"
    })
    void theNewestFileEndsIfItExceeds64MegabytesOrHasZooKeepersFormat(
            String storage, String folder, long bytes, boolean ends, @TempDir Path dataDir) throws IOException {
        Path directory = Files.createDirectories(dataDir.resolve(folder));
        createSparse(directory.resolve("log.0000000000000001"), 100 << 20);
        Path newest = directory.resolve("log.0000000000000010");
        createSparse(newest, bytes);
        Config config = Config.of(Map.of("dataDir", dataDir.toString(), "plugin.storage", storage));

        assertEquals(
                ends ? Optional.of(newest) : Optional.empty(),
                LogRollover.currentFile(new DataLocation("zoo.cfg", config)));
    }

    private static void createSparse(Path path, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(bytes);
        }
    }
}
