package io.zookit.json;

import io.zookit.model.Escapes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Writes maps, collections, numbers, booleans and null as JSON. Any other value is written as a string, and so are NaN and infinity, which
 * JSON cannot represent. Every style escapes the control characters that a terminal would interpret.
 */
public final class JsonWriter {
    private static final long JAVASCRIPT_INTEGER_MAX = 1L << 53;
    private static final char DELETE = 0x7f;
    private static final JsonFactory JACKSON = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();
    private static final ObjectWriteContext INDENTING = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
        }
    };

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
        writeDocument(value, style, text);
        return text.toString();
    }

    /** Writes a value without holding its whole text in memory, and flushes the writer. */
    public static void write(@Nullable Object value, Style style, Writer out) throws IOException {
        try {
            writeDocument(value, style, out);
        } catch (JacksonIOException failure) {
            throw failure.getCause();
        }
    }

    private static void writeDocument(@Nullable Object value, Style style, Writer out) {
        JsonGenerator json = JACKSON.createGenerator(
                        style == Style.INDENTED ? INDENTING : ObjectWriteContext.empty(), out)
                .setCharacterEscapes(new ControlEscapes(style == Style.ASCII));
        generate(value, style, json);
        // After a failure, closing would complete the brackets and make a partial result look whole.
        json.close();
    }

    private static void generate(@Nullable Object value, Style style, JsonGenerator json) {
        switch (value) {
            case null -> json.writeNull();
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    json.writeName(String.valueOf(entry.getKey()));
                    generate(entry.getValue(), style, json);
                }
                json.writeEndObject();
            }
            case Collection<?> list -> {
                json.writeStartArray();
                for (Object element : list) {
                    generate(element, style, json);
                }
                json.writeEndArray();
            }
            case Boolean flag -> json.writeBoolean(flag);
            case Number number when isRepresentable(number, style) -> json.writeNumber(number.toString());
            default -> json.writeString(value.toString());
        }
    }

    private static boolean isRepresentable(Number number, Style style) {
        if (style == Style.JAVASCRIPT && number instanceof Long integer) {
            return integer >= -JAVASCRIPT_INTEGER_MAX && integer <= JAVASCRIPT_INTEGER_MAX;
        }
        return Double.isFinite(number.doubleValue());
    }

    /** Adds the control characters that JSON allows in a string, and surrogates, because UTF-8 cannot encode an unpaired one. */
    private static final class ControlEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        private final int[] ascii = standardAsciiEscapesForJSON();
        private final boolean asciiOnly;

        ControlEscapes(boolean asciiOnly) {
            this.asciiOnly = asciiOnly;
            ascii[DELETE] = ESCAPE_STANDARD;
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
