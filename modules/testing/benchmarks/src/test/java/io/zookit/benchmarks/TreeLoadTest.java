package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.ProtocolException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeLoadTest {
    private static final int ZNODES = 20_000;
    private static final TreeLoad TREE = new TreeLoad(TreeShape.named("flat"), 101);

    @ParameterizedTest
    @CsvSource({"flat, 21, 100, 0.03", "clickhouse, 115, 50, 0.2"})
    void aShapeIsATreeWithTheDocumentedSizes(String name, int pathBytes, int valueBytes, double largestShare) {
        TreeShape shape = TreeShape.named(name);
        Map<String, Integer> children = new HashMap<>(Map.of("", 0));
        double paths = 0;
        double values = 0;
        for (int index = 0; index < ZNODES; index++) {
            String path = shape.path(index);
            String parent = path.substring(0, path.lastIndexOf('/'));
            assertTrue(children.containsKey(parent) && !children.containsKey(path), path);
            children.merge(parent, 1, Integer::sum);
            children.put(path, 0);
            paths += path.length();
            values += shape.valueBytes(index);
        }
        assertEquals(pathBytes, paths / ZNODES, 3);
        assertEquals(valueBytes, values / ZNODES, 3);
        assertEquals(largestShare, (double) Collections.max(children.values()) / ZNODES, 0.01);
    }

    @Test
    void theLastBatchMayBePartial() throws Exception {
        try (ScriptedServer server = new ScriptedServer(ScriptedServer.Script.HONEST)) {
            LoadResult result = TreeLoad.send(
                    target(server), 32, sent -> sent < TREE.znodes(), index -> TREE.request(Workload.CREATE, index));
            assertEquals(TREE.znodes(), result.operations());
            assertEquals(1 + TREE.znodes(), server.znodes().size());
            assertTrue(TREE.isFilled(target(server)));
        }
    }

    @Test
    void aFailedRequestOrMultiAbortsTheLoad() throws Exception {
        try (ScriptedServer server = new ScriptedServer(ScriptedServer.Script.HONEST)) {
            assertThrows(ProtocolException.class, () -> TREE.atRandom(target(server), Workload.SET, 4, n -> n < 1));
            assertThrows(
                    ProtocolException.class,
                    () -> TreeLoad.send(
                            target(server), 4, n -> n < 1, n -> RequestFrames.of(Workload.MULTI, 0, "/missing", 100)));
        }
    }

    private static LoadTarget target(ScriptedServer server) {
        return new RunningServers(
                List.of(server.address()), List.of(ProcessHandle.current().pid()));
    }
}
