package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeapLogTest {
    private static final String FULL =
            "[9.1s][info][gc] GC(7) Pause Full (G1 Compaction Pause) 255M->%dM(256M) 310.2ms\n";

    @TempDir
    Path directory;

    @Test
    void reportsOnlyConsecutiveFutileCollections() throws IOException {
        Path file =
                Files.writeString(directory.resolve("output"), FULL.repeat(5).formatted(250, 250, 200, 250, 250));
        HeapLog log = new HeapLog(file);
        assertNull(log.poll());
        assertNull(log.poll());
        Files.writeString(file, FULL.formatted(250), StandardOpenOption.APPEND);
        assertEquals("exhausted the heap", log.poll());
    }

    @Test
    void findsAnErrorThatIsWrittenInParts() throws IOException {
        Path file = Files.writeString(directory.resolve("output"), "Terminating due to java.lang.OutOf");
        HeapLog log = new HeapLog(file);
        assertNull(log.poll());
        Files.writeString(file, "MemoryError: Java heap space\n", StandardOpenOption.APPEND);
        assertEquals("crashed (OutOfMemoryError)", log.poll());
    }
}
