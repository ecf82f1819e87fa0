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
        names.pop();
        names.pushChildren("/a", List.of("y", "x"));

        assertEquals(List.of("/a/x", "/a/y", "/b", "/z"), names.peek(9));
        assertEquals(List.of("/a/x"), names.peek(1));
        names.peek(9).forEach(path -> names.pop());
        assertTrue(names.isEmpty());
        assertEquals(0, names.bytes());
    }

    @Test
    void siblingsShareTheirParentAndABatchHasALimitedLength() {
        String parent = "/" + "p".repeat(600_000);
        PendingNames names = new PendingNames(1_000_000);
        names.pushChildren(parent, List.of("a", "b", "c"));

        assertEquals(2, names.peek(9).size());
        assertThrows(MemoryLimitException.class, () -> names.push(parent));
    }
}
