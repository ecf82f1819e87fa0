package io.zookit.history;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.DurationText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Predicate;

/**
 * A point in the history of the znode tree, given as a zxid or as a time.
 *
 * @param value a zxid, or a time in milliseconds since 1970
 */
public record Moment(long value, boolean isTime) {
    /** The forms that {@link #parse} accepts. */
    public static final String FORMS =
            "a zxid (0x1000004d2), a time (2030-01-31T14:05:00Z, a Unix time, the output of date or journalctl, '2030-01-31 14:05', 14:05) or an age (90s, 10min, 1h30m, 2d)";

    /** Returns the moment after a transaction. */
    public static Moment ofZxid(long zxid) {
        return new Moment(zxid, false);
    }

    /** Returns the moment just after all transactions with a timestamp at or before the given time. */
    public static Moment ofTime(long timeMillis) {
        return new Moment(timeMillis, true);
    }

    /**
     * Parses one of the {@link #FORMS}. A decimal number is a zxid if the history contains it, and otherwise a Unix time.
     *
     * @param zone the zone of a time without an offset
     * @param isInHistory tests whether the history contains a zxid or covers a time
     * @throws HistoryException if the text is invalid or ambiguous
     */
    public static Moment parse(String given, Instant now, ZoneId zone, Predicate<Moment> isInHistory) {
        // Accept a whole line of stat, such as "mZxid = 0x5".
        String text = given.replaceAll("\\h+", " ").strip().replaceFirst("(?i)^([a-z]+ = |zxid:? )", "");
        try {
            if (text.matches("0[xX][0-9a-fA-F]+")) {
                return ofZxid(Long.parseLong(text.substring(2), 16));
            }
            if (text.matches("[0-9]+")) {
                return number(text, isInHistory);
            }
            return ofTime(
                    text.matches("@[0-9]+(\\.[0-9]+)?|[0-9]+\\.[0-9]+")
                            ? TimeText.unixMillis(text.replace("@", ""))
                            : time(text, now, zone).toEpochMilli());
        } catch (NumberFormatException | DateTimeException | ArithmeticException invalid) {
            throw new HistoryException(HistoryException.Reason.INVALID, "'" + text + "' is not " + FORMS + ".");
        }
    }

    private static Moment number(String text, Predicate<Moment> isInHistory) {
        Moment zxid = ofZxid(Long.parseLong(text));
        Moment time = ofTime(TimeText.unixMillis(text));
        if (!isInHistory.test(zxid)) {
            return time;
        }
        if (isInHistory.test(time)) {
            throw new HistoryException(
                    HistoryException.Reason.INVALID,
                    text + " is both a zxid and a Unix time in this history. Use " + Zxid.text(zxid.value()) + " or @"
                            + text + ".");
        }
        return zxid;
    }

    /**
     * Returns this moment, which must not be a time in the future.
     *
     * @throws HistoryException if it is
     */
    public Moment requirePast(Instant now) {
        if (isTime && value > now.toEpochMilli()) {
            throw new HistoryException(
                    HistoryException.Reason.INVALID,
                    this
                            + " is in the future. A time without a zone is local time, so append Z to a UTC time. A decimal number is a Unix time unless the history contains that zxid.");
        }
        return this;
    }

    private static Instant time(String text, Instant now, ZoneId zone) {
        return text.equals("now")
                ? now
                : DurationText.millis(text.replaceAll("^-| ago$", ""))
                        .map(now::minusMillis)
                        .orElseGet(() -> TimeText.parse(text, now, zone));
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
