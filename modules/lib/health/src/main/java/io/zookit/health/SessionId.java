package io.zookit.health;

import io.zookit.model.Escapes;
import java.util.List;
import java.util.Locale;

/** Parses session ids as logs and tools print them. */
public final class SessionId {
    private static final int HEXADECIMAL = 16;

    /** The ids of servers 1 and above have more decimal digits than any id has hexadecimal ones. */
    private static final int HEX_DIGITS_MAX = 16;

    private SessionId() {}

    /**
     * Parses a hexadecimal id, with or without {@code 0x}, or a signed or unsigned decimal one.
     *
     * @return the possible meanings: two if the text is a short number without a prefix, with the decimal one first
     * @throws IllegalArgumentException if it has none
     */
    public static List<Long> candidates(String text) {
        String id = text.strip().toLowerCase(Locale.ROOT);
        try {
            if (id.startsWith("-")) {
                return List.of(Long.parseLong(id));
            } else if (!id.matches("[0-9]+")) {
                return List.of(parseHex(id));
            }
            return id.length() > HEX_DIGITS_MAX
                    ? List.of(Long.parseUnsignedLong(id))
                    : List.of(Long.parseLong(id), parseHex(id));
        } catch (NumberFormatException invalid) {
            throw new IllegalArgumentException(
                    "Invalid session id \"" + Escapes.unprintable(text)
                            + "\": expected a hexadecimal number such as 0x1000a2b3c4d0001, or a decimal one",
                    invalid);
        }
    }

    static long parseHex(String text) {
        return Long.parseUnsignedLong(text.startsWith("0x") ? text.substring(2) : text, HEXADECIMAL);
    }
}
