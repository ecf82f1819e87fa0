package io.zookit.model;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/** Escapes untrusted text, so that it cannot forge a line of a log or file, or send commands to a terminal. */
public final class Escapes {
    private Escapes() {}

    /** Returns whether a character is a control character, or a line or paragraph separator. */
    public static boolean isControl(int character) {
        int type = Character.getType(character);
        return type == Character.CONTROL || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
    }

    /** Like {@link #isControl}, but includes the invisible format characters, some of which reorder text. */
    public static boolean isUnprintable(int character) {
        return (character < ' ' || character > '~')
                && (isControl(character) || Character.getType(character) == Character.FORMAT);
    }

    /** Escapes the {@linkplain #isControl control} characters. */
    public static String controls(String text) {
        return matching(text, Escapes::isControl);
    }

    /** Escapes the {@linkplain #isUnprintable unprintable} characters. */
    public static String unprintable(String text) {
        return matching(text, Escapes::isUnprintable);
    }

    /** Replaces each selected {@code char} with a backslash, the letter u and four hexadecimal digits. */
    public static String matching(String text, IntPredicate selected) {
        StringBuilder escaped = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            if (selected.test(text.charAt(i))) {
                escaped.append(text, copied, i)
                        .append("\\u")
                        .append(HexFormat.of().toHexDigits(text.charAt(i)));
                copied = i + 1;
            }
        }
        return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
    }

    /** Replaces each unprintable character with a question mark, and the text beyond a length with three dots. */
    public static String mask(String text, int lengthMax) {
        String kept = text.length() > lengthMax ? text.substring(0, lengthMax) + "..." : text;
        StringBuilder masked = new StringBuilder(kept.length());
        kept.codePoints().forEach(character -> masked.appendCodePoint(isUnprintable(character) ? '?' : character));
        return masked.toString();
    }
}
