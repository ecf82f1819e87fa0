package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PendingNamesTest {
    @Test
    void childrenPrecedeEarlierEntriesInNameOrder() {
        PendingNames names = new PendingNames(Long.MAX_VALUE);
        names.push("/z");
        names.pushChildren("/", List.of("b", "a"));
        assertEquals(List.of("/a"), names.take(1));
        names.pushChildren("/a", List.of("y", "x"));

        assertEquals(List.of("/a/x", "/a/y", "/b", "/z"), names.take(9));
        assertTrue(names.isEmpty());
        assertEquals(0, names.bytes());
    }

    @Test
    void siblingsShareTheirParentAndABatchHasALimitedLength() {
        String parent = "/" + "p".repeat(600_000);
        PendingNames names = new PendingNames(1_000_000);
        names.pushChildren(parent, List.of("a", "b", "c"));

        assertEquals(2, names.take(9).size());
        assertThrows(MemoryLimitException.class, () -> names.push("/other" + parent));
    }

    @Test
    void memoryGrowsLinearlyWithTheDepth() {
        PendingNames names = new PendingNames(1_000_000);
        names.push("/");
        for (int depth = 0; depth < 5_000; depth++) {
            names.pushChildren(names.take(1).get(0), List.of("a", "b"));
        }
        assertEquals(List.of("/a".repeat(5_000)), names.take(1));
    }
}
