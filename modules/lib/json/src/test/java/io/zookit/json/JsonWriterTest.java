package io.zookit.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.json.JsonWriter.Style;
import java.io.IOException;
import java.io.Writer;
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
    void indentedOutputHasTheLayoutOfZooKeepersAdminServer() {
        Object value = new TreeMap<>(Map.of("a", List.of(1, Map.of("b/", true)), "c", Map.of(), "d", List.of()));
        assertEquals("""
                {
                  "a" : [ 1, {
                    "b/" : true
                  } ],
                  "c" : { },
                  "d" : [ ]
                }""".replace("\n", System.lineSeparator()), JsonWriter.text(value, Style.INDENTED));
    }

    @Test
    void onlyFiniteNumbersAreWrittenWithoutQuotes() {
        assertEquals(
                "[0.1,1.0E10,-7,\"NaN\",\"-Infinity\"]",
                JsonWriter.text(List.of(0.1f, 1e10, (byte) -7, Double.NaN, Float.NEGATIVE_INFINITY), Style.COMPACT));
    }

    @Test
    void aFailureOfTheWriterIsAnIoException() throws IOException {
        Writer closed = Writer.nullWriter();
        closed.close();
        assertThrows(IOException.class, () -> JsonWriter.write(List.of(1), Style.COMPACT, closed));
    }

    @Test
    void escapingDependsOnTheStyle() {
        assertEquals("\"\\u001b\"", JsonWriter.text("\u001b", Style.COMPACT));
        String value = "\"\n\u007fé\ud83d";
        assertEquals("\"\\\"\\n\\u007fé\\ud83d\"", JsonWriter.text(value, Style.INDENTED));
        assertEquals("\"\\\"\\n\\u007fé\\ud83d\"", JsonWriter.text(value, Style.COMPACT));
        assertEquals("\"\\\"\\n\\u007f\\u00e9\\ud83d\"", JsonWriter.text(value, Style.ASCII));
    }

    @Test
    void everyStyleEscapesC1ControlsAndLineSeparators() {
        for (Style style : Style.values()) {
            assertEquals("\"\\u0085\\u009b\\u2028\"", JsonWriter.text("\u0085\u009b\u2028", style));
            assertEquals(
                    "{\"\\u009b\":1}",
                    JsonWriter.text(Map.of("\u009b", 1), style).replaceAll("\\s", ""));
        }
    }

    @Test
    void onlyTheJavaScriptStyleQuotesLargeIntegers() {
        List<Long> value = List.of(1L << 53, (1L << 53) + 1);
        assertEquals("[9007199254740992,9007199254740993]", JsonWriter.text(value, Style.COMPACT));
        assertEquals("[9007199254740992,\"9007199254740993\"]", JsonWriter.text(value, Style.JAVASCRIPT));
    }

    @Test
    void aTextLongerThanTheBufferIsEscapedThroughout() {
        assertEquals("\"" + "é\\u009b".repeat(20_000) + "\"", JsonWriter.text("é\u009b".repeat(20_000), Style.COMPACT));
    }
}
