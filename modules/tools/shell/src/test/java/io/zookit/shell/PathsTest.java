package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.subtree.Wildcards;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Parsing typed paths, and the errors for invalid ones. */
class PathsTest {
    @Test
    void relativePathsResolveAgainstTheCurrentZnode() {
        assertEquals("/a/b/c", Shell.resolve("/a/b", "c"));
        assertEquals("/a/c", Shell.resolve("/a/b", "../c"));
        assertEquals("/c", Shell.resolve("/a/b", "/c"));
        assertEquals("/", Shell.resolve("/a", "../.."));
        assertEquals("/a", Shell.resolve("/", "./a/"));
    }

    @Test
    void pathErrorsUseApacheCompatibleMessages() {
        assertNull(ErrorMessages.problem("/"));
        assertNull(ErrorMessages.problem("/a.b/..c"));
        assertEquals("Path length must be > 0", ErrorMessages.problem(""));
        assertEquals("Path must start with / character", ErrorMessages.problem("a"));
        assertEquals("Path must not end with / character", ErrorMessages.problem("/a/"));
        assertEquals(
                "Invalid path string \"/m//x\" caused by empty node name specified @3", ErrorMessages.problem("/m//x"));
        assertEquals(
                "Invalid path string \"/a/./b\" caused by relative paths not allowed @3",
                ErrorMessages.problem("/a/./b"));
        assertEquals("Invalid path string \"/ab\tc\" caused by invalid character @3", ErrorMessages.problem("/ab\tc"));
    }

    @Test
    void patternsHaveOnlyTwoWildcards() {
        assertTrue(Wildcards.matches("a*.?", "abc.d"));
        assertTrue(!Wildcards.matches("a.c", "abc"));
        assertTrue(Wildcards.matches("*ab**", "aab"));
        assertTrue(!Wildcards.matches("*a?", "aba"));
        assertTrue(!Wildcards.matches("*a".repeat(30) + "*b", "a".repeat(2000)));
    }

    @Test
    void jsonPreservesZnodeData() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("text", "\"</script>\\\n\u00fc\ud83d\ude00");
        fields.put("list", List.of(1, true));
        fields.put("none", null);
        assertEquals(
                "{\"text\":\"\\\"</script>\\\\\\n\u00fc\\ud83d\\ude00\",\"list\":[1,true],\"none\":null}",
                Json.text(fields));
        assertEquals(Map.of("dataBase64", "/w=="), Json.data(new byte[] {(byte) 0xff}));
    }
}
