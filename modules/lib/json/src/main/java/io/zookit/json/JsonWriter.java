package io.zookit.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import io.zookit.model.Escapes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps, collections, numbers, booleans and null as JSON. Any other value is written as a string, and so are NaN and infinity, which
 * JSON cannot represent. Every style escapes the control characters that a terminal would interpret.
 */
public final class JsonWriter {
    private static final long JAVASCRIPT_INTEGER_MAX = 1L << 53;
    private static final char DELETE = 0x7f;
    private static final JsonFactory JACKSON =
            JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

    /** The layout and escaping of the output. */
    public enum Style {
        /**
         * The indented layout of Apache ZooKeeper's admin server, which scripts rely on when they search the output
         * line by line.
         */
        INDENTED,
        /** One line without spaces. */
        COMPACT,
        /** Like {@link #COMPACT}, with every character outside printable ASCII escaped. */
        ASCII,
        /** Like {@link #COMPACT}, with the integers that JavaScript would round written as strings. */
        JAVASCRIPT
    }

    private JsonWriter() {}

    /** Returns a value as JSON text. */
    public static String text(@Nullable Object value, Style style) {
        StringWriter text = new StringWriter();
        try {
            write(value, style, text);
        } catch (IOException tooDeep) {
            throw new UncheckedIOException(tooDeep);
        }
        return text.toString();
    }

    /** Writes a value without holding its whole text in memory, and flushes the writer. */
    public static void write(@Nullable Object value, Style style, Writer out) throws IOException {
        JsonGenerator json = JACKSON.createGenerator(out).setCharacterEscapes(new ControlEscapes(style == Style.ASCII));
        generate(value, style, style == Style.INDENTED ? json.useDefaultPrettyPrinter() : json);
        // After a failure, closing would complete the brackets and make a partial result look whole.
        json.close();
    }

    private static void generate(@Nullable Object value, Style style, JsonGenerator json) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                generate(entry.getValue(), style, json);
            }
            json.writeEndObject();
        } else if (value instanceof Collection<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                generate(element, style, json);
            }
            json.writeEndArray();
        } else if (style == Style.JAVASCRIPT
                && value instanceof Long number
                && (number > JAVASCRIPT_INTEGER_MAX || number < -JAVASCRIPT_INTEGER_MAX)) {
            json.writeString(number.toString());
        } else {
            json.writeObject(
                    value == null || value instanceof Boolean || value instanceof Number ? value : value.toString());
        }
    }

    /** Adds the control characters that JSON allows in a string, and surrogates, because UTF-8 cannot encode an unpaired one. */
    private static final class ControlEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        private final int[] ascii = standardAsciiEscapesForJSON();
        private final boolean asciiOnly;

        ControlEscapes(boolean asciiOnly) {
            this.asciiOnly = asciiOnly;
            // Jackson's own escapes have uppercase digits, and its option for lowercase would require version 2.14.
            Arrays.setAll(
                    ascii, each -> each == DELETE || ascii[each] == ESCAPE_STANDARD ? ESCAPE_CUSTOM : ascii[each]);
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return asciiOnly || Escapes.isControl(character) || Character.isSurrogate((char) character)
                    ? new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character))
                    : null;
        }
    }
}
