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
    private int at;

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
        if (json.at < text.length()) {
            throw json.syntaxError();
        }
        return value;
    }

    private @Nullable Object value(int depth) {
        skipBlanks();
        if (depth > DEPTH_MAX || at >= text.length()) {
            throw syntaxError();
        }
        return switch (text.charAt(at)) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> string();
            default -> literal();
        };
    }

    private Map<String, @Nullable Object> object(int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        at++;
        while (!ends('}', members.isEmpty())) {
            skipBlanks();
            if (at >= text.length() || text.charAt(at) != '"') {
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
        at++;
        while (!ends(']', elements.isEmpty())) {
            elements.add(value(depth + 1));
        }
        return elements;
    }

    /** Returns whether the object or array ends here. Otherwise consumes the comma between two elements. */
    private boolean ends(char end, boolean first) {
        skipBlanks();
        if (at < text.length() && text.charAt(at) == end) {
            at++;
            return true;
        }
        if (!first) {
            expect(',');
        }
        return false;
    }

    private void expect(char character) {
        if (at >= text.length() || text.charAt(at) != character) {
            throw syntaxError();
        }
        at++;
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        at++;
        while (at < text.length() && text.charAt(at) != '"') {
            char character = text.charAt(at++);
            string.append(character == '\\' ? escaped() : character);
        }
        expect('"');
        return string.toString();
    }

    private char escaped() {
        if (at >= text.length()) {
            throw syntaxError();
        }
        char character = text.charAt(at++);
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
        int end = at + UNICODE_DIGITS;
        if (end > text.length() || !text.substring(at, end).matches("[0-9a-fA-F]+")) {
            throw syntaxError();
        }
        char character = (char) Integer.parseInt(text.substring(at, end), HEXADECIMAL);
        at = end;
        return character;
    }

    private @Nullable Object literal() {
        int begin = at;
        while (at < text.length() && ",]} \t\r\n".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String word = text.substring(begin, at);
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
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private IllegalArgumentException syntaxError() {
        return new IllegalArgumentException("invalid JSON at character " + at);
    }
}
