package io.zookit.history;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A point in the history of the znode tree, given as a zxid or as a time.
 *
 * @param value a zxid, or a time in milliseconds since 1970
 */
public record Moment(long value, boolean isTime) {
    /** The forms that {@link #parse} accepts. */
    public static final String FORMS =
            "a zxid (0x1000004d2), a time (2030-01-31T14:05:00Z, '2030-01-31 14:05', 14:05) or an age (90s, 10m, 2h, 1d)";

    private static final Pattern AGE = Pattern.compile("-?([0-9]{1,6}) ?([smhd])( ago)?");

    /** Returns the moment after a transaction. */
    public static Moment ofZxid(long zxid) {
        return new Moment(zxid, false);
    }

    /** Returns the moment just after all transactions with a timestamp at or before the given time. */
    public static Moment ofTime(long timeMillis) {
        return new Moment(timeMillis, true);
    }

    /**
     * Parses one of the {@link #FORMS}. A number without {@code 0x} is a decimal zxid, as client libraries print it.
     *
     * @param zone the zone of a time without an offset
     * @throws HistoryException if the text is invalid
     */
    public static Moment parse(String text, Instant now, ZoneId zone) {
        try {
            if (text.matches("0[xX][0-9a-fA-F]+")) {
                return ofZxid(Long.parseLong(text.substring(2), 16));
            }
            return text.matches("[0-9]+")
                    ? ofZxid(Long.parseLong(text))
                    : ofTime(time(text, now, zone).toEpochMilli());
        } catch (NumberFormatException | DateTimeException | ArithmeticException invalid) {
            throw new HistoryException(HistoryException.Reason.INVALID, "'" + text + "' is not " + FORMS + ".");
        }
    }

    private static Instant time(String text, Instant now, ZoneId zone) {
        Matcher age = AGE.matcher(text);
        if (age.matches()) {
            ChronoUnit unit =
                    switch (age.group(2)) {
                        case "s" -> ChronoUnit.SECONDS;
                        case "m" -> ChronoUnit.MINUTES;
                        case "h" -> ChronoUnit.HOURS;
                        default -> ChronoUnit.DAYS;
                    };
            return now.minus(Long.parseLong(age.group(1)), unit);
        }
        // Server logs separate the milliseconds with a comma.
        String iso = text.replace(' ', 'T').replace(',', '.');
        if (!iso.contains("T")) {
            LocalDateTime local = iso.contains(":")
                    ? LocalDate.ofInstant(now, zone).atTime(LocalTime.parse(iso))
                    : LocalDate.parse(iso).atStartOfDay();
            return local.atZone(zone).toInstant();
        }
        return iso.matches(".*T.*[-+Z].*")
                ? OffsetDateTime.parse(iso).toInstant()
                : LocalDateTime.parse(iso).atZone(zone).toInstant();
    }

    /** Returns the moment one zxid or one millisecond earlier. */
    public Moment previous() {
        return new Moment(value - 1, isTime);
    }

    @Override
    public String toString() {
        return isTime ? Instant.ofEpochMilli(value).toString() : "zxid " + Zxid.text(value);
    }
}
