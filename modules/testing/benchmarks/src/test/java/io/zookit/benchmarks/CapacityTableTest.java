package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapacityTableTest {
    @TempDir
    Path directory;

    @Test
    void mergesRunsAndMarksBounds() throws IOException {
        Path file = directory.resolve("results");
        entry("apache", 256, 1_000, "crashed").appendTo(file);
        entry("apache", 1024, 4_000, "crashed").appendTo(file);
        entry("zookit", 256, 500, "disconnected").appendTo(file);
        entry("zookit", 1024, 8_000, null).appendTo(file);
        entry("zookit", 256, 2_500, "refused").appendTo(file);
        assertEquals(
                List.of(
                        "| Connections | 256 | 1,000 | 2,500 | 2.50 | crashed | refused |",
                        "| Connections | 1024 | 4,000 | at least 8,000 | at least 2.00 | crashed | - |"),
                CapacityTable.read(file).print().lines().skip(2).toList());
    }

    @Test
    void rejectsAnInvalidLine() throws IOException {
        Path file = Files.writeString(directory.resolve("results"), "apache\t256\n");
        assertThrows(IOException.class, () -> CapacityTable.read(file));
    }

    private static CapacityTable.Entry entry(String server, int heap, int size, String beyond) {
        return new CapacityTable.Entry(
                server,
                heap,
                CapacityDimension.CONNECTIONS,
                new CapacitySearch.Result(size, beyond == null ? null : new CapacitySearch.Failure(size + 1, beyond)));
    }
}
