package io.zookit.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    @Test
    void jsonIsRead() {
        assertEquals(
                Map.of("a", Arrays.asList(1.5, -20L, true, null), "b \"\\\n\u00fc", Map.of("c", List.of())),
                JsonReader.read(" { \"a\" : [ 1.5, -2e1 ,true, null ], \"b \\\"\\\\\\n\\u00fc\":{\"c\":[]} } "));
    }

    @Test
    void aLargeIntegerIsNotRounded() {
        assertEquals(List.of(Long.MAX_VALUE, 5L), JsonReader.read("[9223372036854775807, 5.0]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[1 2]",
                "{\"a\" 1}",
                "{1:2}",
                "\"a",
                "\"\\x\"",
                "\"\\u00g0\"",
                "nul",
                "1.",
                "[] []",
                "[1,]"
            })
    void invalidJsonIsRejected(String text) {
        assertThrows(IllegalArgumentException.class, () -> JsonReader.read(text));
    }

    @Test
    void deepNestingIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> JsonReader.read("[".repeat(100_000)));
    }
}
