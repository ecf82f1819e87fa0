package io.zookit.history;

import io.zookit.spi.storage.HistoryException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses times in ISO 8601, and as {@code date}, {@code journalctl}, {@code zkCli.sh stat} and the server's log print them.
 *
 * <p>A local time that occurs twice when daylight saving time ends is refused.
 */
final class TimeText {
    /**
     * A time of day. The groups are the hour, the minutes with optional seconds, A or P for AM or PM, and the zone.
     */
    private static final Pattern CLOCK =
            Pattern.compile("(?:^|[ T])(\\d{1,2}):(\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?)(?: ([AP])M\\b)?"
                    + " ?((?:GMT|UTC)?[-+]\\d\\d(?::?\\d\\d)?|[A-Z]{1,5})?");

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "[EEE ][uuuu-MM-dd][MMM d uuuu][d MMM uuuu]", Locale.US)
            .withResolverStyle(ResolverStyle.STRICT);
    private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("zzz", Locale.US);

    private TimeText() {}

    /** Converts a Unix time. The number of digits shows its unit, from seconds to nanoseconds. */
    static long unixMillis(String text) {
        BigDecimal number = new BigDecimal(text);
        int digits = number.toBigInteger().toString().length();
        // Seconds have up to 11 digits, milliseconds 14 and microseconds 17. Longer numbers are nanoseconds.
        int shiftToMillis = digits <= 11 ? 3 : digits <= 14 ? 0 : digits <= 17 ? -3 : -6;
        return number.movePointRight(shiftToMillis).toBigInteger().longValueExact();
    }

    /**
     * Parses a date, a time of today, or both.
     *
     * @throws DateTimeException if the text is invalid
     * @throws HistoryException if it denotes several instants
     */
    static Instant parse(String text, Instant now, ZoneId zone) {
        Matcher clock = CLOCK.matcher(text);
        if (text.isEmpty()) {
            throw new DateTimeException("empty");
        } else if (!clock.find()) {
            return date(text, LocalDate.ofInstant(now, zone)).atStartOfDay(zone).toInstant();
        }
        int hour = Integer.parseInt(clock.group(1));
        if (clock.group(3) != null) {
            hour = hour % 12 + (clock.group(3).equals("P") ? 12 : 0);
        }
        LocalTime time =
                LocalTime.parse("00:" + clock.group(2).replace(',', '.')).withHour(hour);
        String day = (text.substring(0, clock.start()) + text.substring(clock.end()))
                .replace(",", "")
                .strip();
        String zoneName = clock.group(4);
        // A fixed offset is unambiguous.
        if (zoneName != null && zoneName.matches("Z|UTC|GMT|.*\\d")) {
            ZoneId fixed = ZoneId.of(zoneName);
            return date(day, LocalDate.ofInstant(now, fixed))
                    .atTime(time)
                    .atZone(fixed)
                    .toInstant();
        }
        LocalDateTime local = date(day, LocalDate.ofInstant(now, zone)).atTime(time);
        // Look for an abbreviation in the given zone first, and then in all zones.
        List<ZoneOffset> offsets =
                zoneName == null ? zone.getRules().getValidOffsets(local) : offsets(zoneName, local, List.of(zone));
        if (zoneName != null && offsets.isEmpty()) {
            offsets = offsets(
                    zoneName,
                    local,
                    ZoneId.getAvailableZoneIds().stream().map(ZoneId::of).toList());
        }
        if (offsets.size() != 1) {
            throw new HistoryException(
                    HistoryException.Reason.INVALID,
                    "'" + text + "' does not denote exactly one time. Specify an offset, as in " + local + "+01:00.");
        }
        return local.toInstant(offsets.get(0));
    }

    /** Parses a date, which is today if the text is empty. A date without a year is the latest one that is not after tomorrow. */
    private static LocalDate date(String text, LocalDate today) {
        if (!text.matches("[A-Z][a-z]{2} \\d{1,2}")) {
            return text.isEmpty() ? today : LocalDate.parse(text, DATE);
        }
        LocalDate tomorrow = today.plusDays(1);
        LocalDate date = LocalDate.parse(text + " " + tomorrow.getYear(), DATE);
        return date.isAfter(tomorrow) ? date.minusYears(1) : date;
    }

    /** Returns the offsets of those zones that have an abbreviation, such as CET, at a local time. */
    private static List<ZoneOffset> offsets(String zoneName, LocalDateTime local, Collection<ZoneId> zones) {
        return zones.stream()
                .flatMap(zone -> zone.getRules().getValidOffsets(local).stream()
                        .filter(offset -> ZONE.format(local.toInstant(offset).atZone(zone))
                                .equals(zoneName)))
                .distinct()
                .toList();
    }
}
