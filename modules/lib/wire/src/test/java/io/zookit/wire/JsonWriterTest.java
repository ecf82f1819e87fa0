package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.JsonWriter.Style;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    @Test
    void compactOutputHasNoWhitespace() {
        Object value = new TreeMap<>(Map.of("a", Arrays.asList(1, null, List.of()), "b", Map.of(), "c", true));
        assertEquals("{\"a\":[1,null,[]],\"b\":{},\"c\":true}", JsonWriter.text(value, Style.COMPACT));
    }

    @Test
    void escapingDependsOnTheStyle() {
        String value = "\"\n\u007fé\ud83d";
        assertEquals("\"\\\"\\n\u007fé\\ud83d\"", JsonWriter.text(value, Style.INDENTED));
        assertEquals("\"\\\"\\u000a\\u007fé\\ud83d\"", JsonWriter.text(value, Style.COMPACT));
        assertEquals("\"\\\"\\u000a\\u007f\\u00e9\\ud83d\"", JsonWriter.text(value, Style.ASCII));
    }

    @Test
    void everyStyleEscapesC1ControlsAndLineSeparators() {
        for (Style style : Style.values()) {
            assertEquals("\"\\u0085\\u009b\\u2028\"", JsonWriter.text("\u0085\u009b\u2028", style));
        }
    }

    @Test
    void onlyTheJavaScriptStyleQuotesLargeIntegers() {
        List<Long> value = List.of(1L << 53, (1L << 53) + 1);
        assertEquals("[9007199254740992,9007199254740993]", JsonWriter.text(value, Style.COMPACT));
        assertEquals("[9007199254740992,\"9007199254740993\"]", JsonWriter.text(value, Style.JAVASCRIPT));
    }

    @Test
    void streamingProducesTheSameTextAndReturnsItsSize() {
        Object value = List.of("é".repeat(20_000), Map.of("key", 1));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long bytes = JsonWriter.stream(value, Style.INDENTED, out);
        assertEquals(JsonWriter.text(value, Style.INDENTED), out.toString(StandardCharsets.UTF_8));
        assertEquals(out.size(), bytes);
    }
}
