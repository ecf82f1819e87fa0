package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.subtree.PathStack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathSpoolTest {
    @ParameterizedTest(name = "{0} bytes of memory")
    @ValueSource(longs = {0, 200_000, Long.MAX_VALUE})
    void returnsThePathsInReverseOrder(long memoryBytes) throws IOException {
        List<String> paths = IntStream.range(0, 30_000)
                .mapToObj(i -> "/a" + i / 100 + "/\u00fc\u4e16".repeat(1 + i % 7) + (i % 3 == 0 ? "" : "/" + i))
                .toList();
        List<String> popped = new ArrayList<>();
        try (PathSpool spool = new PathSpool(memoryBytes)) {
            for (String path : paths) {
                spool.push(path);
            }
            while (spool.size() > 0) {
                for (PathStack chunk = spool.popChunk(); !chunk.isEmpty(); ) {
                    popped.add(chunk.pop());
                }
                assertEquals(paths.size() - popped.size(), spool.size());
            }
        }
        assertEquals(paths.reversed(), popped);
    }
}
