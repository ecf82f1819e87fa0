package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkedPathTest {
    @ParameterizedTest
    @CsvSource({"/, ''", "/a/b, /a/b"})
    void pathIsBuiltAtAnyDepth(String top, String prefix) {
        LinkedPath link = new LinkedPath(null, top);
        assertEquals(top, link.path());
        link = new LinkedPath(link, "first");
        assertEquals(prefix + "/first", link.path());
        for (int i = 0; i < 100_000; i++) {
            link = new LinkedPath(link, "n");
        }
        assertEquals(prefix + "/first" + "/n".repeat(100_000), link.path());
    }
}
