package io.zookit.console;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes compact JSON for maps, collections, numbers, booleans and {@code null}. Other objects, and numbers that
 * JavaScript would round, are written as strings.
 */
final class Json {
    private static final int FIRST_PRINTABLE = 0x20;
    private static final long EXACT_MAX = 1L << 53;

    private final StringBuilder text = new StringBuilder();

    private Json() {}

    static String text(@Nullable Object value) {
        Json json = new Json();
        json.write(value);
        return json.text.toString();
    }

    private void write(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            char before = '{';
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                text.append(before);
                quote(String.valueOf(entry.getKey()));
                text.append(':');
                write(entry.getValue());
                before = ',';
            }
            text.append(map.isEmpty() ? "{}" : "}");
        } else if (value instanceof Collection<?> list) {
            char before = '[';
            for (Object each : list) {
                text.append(before);
                write(each);
                before = ',';
            }
            text.append(list.isEmpty() ? "[]" : "]");
        } else if (value == null || value instanceof Boolean || isExact(value)) {
            text.append(value);
        } else {
            quote(value.toString());
        }
    }

    private static boolean isExact(Object value) {
        if (value instanceof Double decimal) {
            return Double.isFinite(decimal);
        }
        return value instanceof Number number && Math.abs(number.longValue()) <= EXACT_MAX;
    }

    private void quote(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (next == '"' || next == '\\') {
                text.append('\\').append(next);
            } else if (next < FIRST_PRINTABLE || Character.isSurrogate(next)) {
                // An unpaired surrogate cannot be encoded as UTF-8.
                text.append(String.format("\\u%04x", (int) next));
            } else {
                text.append(next);
            }
        }
        text.append('"');
    }
}
