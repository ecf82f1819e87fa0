package io.zookit.monitoring.fourletter;

import io.zookit.model.Escapes;
import io.zookit.model.ZnodePath;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Formatting helpers shared by the four-letter commands. */
final class TextFormats {
    private static final double DECIMALS = 10_000;
    /**
     * The date format. It uses the calendar year, not the week-based year, and prints the time zone name for standard
     * or daylight saving time, whichever applies.
     */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

    private TextFormats() {}

    /** Formats a session ID as it appears in logs and tools. */
    static String session(long id) {
        return "0x" + Long.toHexString(id);
    }

    /**
     * Formats a watched path on one line. A client can watch any string, so control characters in an invalid path are
     * written as Java Unicode escapes and cannot forge other lines.
     */
    static String path(String watched) {
        return ZnodePath.problem(watched) == null ? watched : Escapes.unprintable(watched);
    }

    /** Formats a number with one to four decimal places. */
    static String decimal(double value) {
        return Double.toString(Math.round(value * DECIMALS) / DECIMALS);
    }

    /** Formats a metric value as an integer or a decimal, depending on its type. */
    static String number(Number value) {
        return value instanceof Double decimal ? decimal(decimal) : value.toString();
    }

    /** Formats a time since the Unix epoch in the system time zone. */
    static String date(long wallMillis) {
        return DATE.format(Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault()));
    }

    /** Formats a map as {@code name=value} lines. */
    static Stream<String> lines(Map<String, String> values) {
        return values.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue() + "\n");
    }
}
