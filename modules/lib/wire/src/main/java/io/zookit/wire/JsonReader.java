package io.zookit.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON parser. Objects become maps in document order, arrays become lists, and numbers become {@link Double}. */
public final class JsonReader {
    private static final int DEPTH_MAX = 100;
    private static final int HEXADECIMAL = 16;
    private static final int UNICODE_DIGITS = 4;

    private final String text;
    private int position;

    private JsonReader(String text) {
        this.text = text;
    }

    /**
     * Parses a document.
     *
     * @throws IllegalArgumentException if it is not valid JSON
     */
    public static @Nullable Object read(String text) {
        JsonReader json = new JsonReader(text);
        Object value = json.value(0);
        json.skipBlanks();
        if (json.position < text.length()) {
            throw json.syntaxError();
        }
        return value;
    }

    private @Nullable Object value(int depth) {
        skipBlanks();
        if (depth > DEPTH_MAX || position >= text.length()) {
            throw syntaxError();
        }
        return switch (text.charAt(position)) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> string();
            default -> literal();
        };
    }

    private Map<String, @Nullable Object> object(int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        position++;
        while (!consumeEndOrComma('}', members.isEmpty())) {
            skipBlanks();
            if (position >= text.length() || text.charAt(position) != '"') {
                throw syntaxError();
            }
            String name = string();
            skipBlanks();
            expect(':');
            members.put(name, value(depth + 1));
        }
        return members;
    }

    private List<@Nullable Object> array(int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        position++;
        while (!consumeEndOrComma(']', elements.isEmpty())) {
            elements.add(value(depth + 1));
        }
        return elements;
    }

    /** Returns whether the object or array ends here. Otherwise consumes the comma between two elements. */
    private boolean consumeEndOrComma(char end, boolean first) {
        skipBlanks();
        if (position < text.length() && text.charAt(position) == end) {
            position++;
            return true;
        }
        if (!first) {
            expect(',');
        }
        return false;
    }

    private void expect(char character) {
        if (position >= text.length() || text.charAt(position) != character) {
            throw syntaxError();
        }
        position++;
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        position++;
        while (position < text.length() && text.charAt(position) != '"') {
            char character = text.charAt(position++);
            string.append(character == '\\' ? escaped() : character);
        }
        expect('"');
        return string.toString();
    }

    private char escaped() {
        if (position >= text.length()) {
            throw syntaxError();
        }
        char character = text.charAt(position++);
        return switch (character) {
            case '"', '\\', '/' -> character;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw syntaxError();
        };
    }

    private char unicode() {
        int end = position + UNICODE_DIGITS;
        if (end > text.length() || !text.substring(position, end).matches("[0-9a-fA-F]+")) {
            throw syntaxError();
        }
        char character = (char) Integer.parseInt(text.substring(position, end), HEXADECIMAL);
        position = end;
        return character;
    }

    private @Nullable Object literal() {
        int begin = position;
        while (position < text.length() && ",]} \t\r\n".indexOf(text.charAt(position)) < 0) {
            position++;
        }
        String word = text.substring(begin, position);
        return switch (word) {
            case "true" -> true;
            case "false" -> false;
            case "null" -> null;
            default -> number(word);
        };
    }

    private Double number(String word) {
        if (!word.matches("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?")) {
            throw syntaxError();
        }
        return Double.valueOf(word);
    }

    private void skipBlanks() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    private IllegalArgumentException syntaxError() {
        return new IllegalArgumentException("invalid JSON at character " + position);
    }
}
