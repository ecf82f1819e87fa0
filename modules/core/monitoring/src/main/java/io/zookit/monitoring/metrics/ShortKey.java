package io.zookit.monitoring.metrics;

/**
 * Truncates client-supplied strings for use as counter keys. The strings may be very long, and counters retain their
 * keys.
 */
public final class ShortKey {
    private static final int CHARS_MAX = 300;
    private static final String CUT = "...";

    private ShortKey() {}

    /** Returns the string, truncated and marked with an ellipsis if it is too long. */
    public static String of(String text) {
        return of(text, 0, text.length());
    }

    /** Returns a substring, truncated and marked with an ellipsis if it is too long. */
    public static String of(String text, int from, int to) {
        return to - from <= CHARS_MAX ? text.substring(from, to) : text.substring(from, from + CHARS_MAX) + CUT;
    }
}
