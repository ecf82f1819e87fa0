package io.zookit.cli.common;

import java.text.DateFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats times and durations. */
public final class Timestamps {
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    private Timestamps() {}

    /** Formats a time in UTC, with a fixed width. */
    public static String format(long millis) {
        return FORMAT.format(Instant.ofEpochMilli(millis));
    }

    /**
     * Formats a time by a locale, as ZooKeeper's tools do. Java 20 has replaced the space before AM with U+202F, at which scripts do not split
     * columns, so this restores the space.
     */
    public static String localized(DateFormat format, long millis) {
        return format.format(millis).replace('\u202f', ' ');
    }

    /** Formats a duration in whole hours, minutes or seconds. */
    public static String format(Duration duration) {
        if (duration.toHours() > 1) {
            return duration.toHours() + " h";
        }
        return duration.toMinutes() > 1 ? duration.toMinutes() + " min" : duration.toSeconds() + " s";
    }
}
