package io.zookit.wire;

import io.zookit.model.Escapes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes maps, collections, numbers, booleans and {@code null} as JSON. Other objects are written as strings, and so
 * are NaN and infinity, which JSON cannot represent.
 */
public final class JsonWriter {
    private static final String INDENT = "  ";
    private static final char DELETE = 0x7f;
    private static final long JAVASCRIPT_INTEGER_MAX = 1L << 53;
    private static final int BUFFER_CHARS = 1 << 13;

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

    private final Style style;
    private final boolean indented;
    private final StringBuilder text = new StringBuilder();
    /** Receives the text in parts; null if the whole text is collected. */
    private final @Nullable OutputStream out;

    private long writtenBytes;

    private JsonWriter(Style style, @Nullable OutputStream out) {
        this.style = style;
        this.indented = style == Style.INDENTED;
        this.out = out;
    }

    /** Returns a value as JSON text. */
    public static String text(@Nullable Object value, Style style) {
        JsonWriter json = new JsonWriter(style, null);
        json.writeRoot(value);
        return json.text.toString();
    }

    /**
     * Writes a value in UTF-8, without holding its whole text in memory.
     *
     * @return the number of bytes written
     * @throws UncheckedIOException if the stream fails
     */
    public static long stream(@Nullable Object value, Style style, OutputStream out) {
        JsonWriter json = new JsonWriter(style, out);
        json.writeRoot(value);
        json.flushAbove(0);
        return json.writtenBytes;
    }

    /** Flushes the buffer if it exceeds a length. Surrogates are escaped, so the text can be split anywhere. */
    private void flushAbove(int chars) {
        if (out == null || text.length() <= chars) {
            return;
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        text.setLength(0);
        writtenBytes += bytes.length;
        try {
            out.write(bytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void writeRoot(@Nullable Object value) {
        write(value, indented ? "\n" : "");
    }

    /** @param newLine the line break and indentation of the enclosing object; empty for one line */
    private void write(@Nullable Object value, String newLine) {
        flushAbove(BUFFER_CHARS);
        if (value instanceof Map<?, ?> map) {
            writeAll(map, newLine);
        } else if (value instanceof Collection<?> list) {
            writeAll(list, newLine);
        } else if (value == null || value instanceof Boolean || isRepresentable(value)) {
            text.append(value);
        } else {
            quote(value.toString());
        }
    }

    private boolean isRepresentable(Object value) {
        if (value instanceof Double decimal) {
            return Double.isFinite(decimal);
        }
        return value instanceof Number number
                && (style != Style.JAVASCRIPT || Math.abs(number.longValue()) <= JAVASCRIPT_INTEGER_MAX);
    }

    private void writeAll(Map<?, ?> map, String newLine) {
        String inner = indented ? newLine + INDENT : "";
        text.append('{');
        for (Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator(); entries.hasNext(); ) {
            Map.Entry<?, ?> entry = entries.next();
            text.append(inner);
            quote(String.valueOf(entry.getKey()));
            text.append(indented ? " : " : ":");
            write(entry.getValue(), inner);
            text.append(entries.hasNext() ? "," : "");
        }
        text.append(indented && map.isEmpty() ? " " : newLine).append('}');
    }

    private void writeAll(Collection<?> list, String newLine) {
        String space = indented ? " " : "";
        text.append('[').append(space);
        for (Iterator<?> values = list.iterator(); values.hasNext(); ) {
            write(values.next(), newLine);
            text.append(values.hasNext() ? "," : "").append(space);
        }
        text.append(']');
    }

    private void quote(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            flushAbove(BUFFER_CHARS);
            char next = value.charAt(i);
            if (next == '"' || next == '\\') {
                text.append('\\').append(next);
            } else if (indented && escapeLetter(next) != 0) {
                text.append('\\').append(escapeLetter(next));
            } else if (needsEscape(next)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                text.append(next);
            }
        }
        text.append('"');
    }

    /**
     * Returns whether a character must be escaped. Surrogates always are, because an unpaired one cannot be encoded as
     * UTF-8.
     */
    private boolean needsEscape(char character) {
        return character < ' '
                || Character.isSurrogate(character)
                || (character == DELETE && !indented)
                || (character > DELETE && (style == Style.ASCII || Escapes.isControl(character)));
    }

    /** Returns the escape letter for a control character, or 0 if it has none. */
    private static char escapeLetter(char control) {
        return switch (control) {
            case '\b' -> 'b';
            case '\t' -> 't';
            case '\n' -> 'n';
            case '\f' -> 'f';
            case '\r' -> 'r';
            default -> 0;
        };
    }
}
