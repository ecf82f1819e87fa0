package io.zookit.jmx;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times as ZooKeeper's beans do, in the system time zone. */
final class DateText {
    private static final DateTimeFormatter FORM =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

    private DateText() {}

    /** Formats a time given in milliseconds since the Unix epoch. */
    static String of(long millis) {
        return FORM.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }
}
