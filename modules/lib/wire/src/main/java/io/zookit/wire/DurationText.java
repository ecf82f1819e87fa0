package io.zookit.wire;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the durations that people type, such as {@code 90s}, {@code 10min}, {@code 1h30m} and {@code 1.5 hours}. */
public final class DurationText {
    private static final Pattern PART = Pattern.compile("\\G ?([0-9]{1,9}(?:\\.[0-9]{1,9})?) ?([a-z]+)");
    private static final int PARTS_MAX = 6;

    private DurationText() {}

    /** Returns the milliseconds of a duration with units, or empty for any other text. */
    public static Optional<Long> millis(String text) {
        Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
        long sum = 0;
        for (int parts = 0; parts < PARTS_MAX && part.find(); parts++) {
            long unit = unitMillis(part.group(2));
            if (unit == 0) {
                break;
            }
            sum += new BigDecimal(part.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .setScale(0, RoundingMode.CEILING)
                    .longValue();
            if (part.end() == text.length()) {
                return Optional.of(sum);
            }
        }
        return Optional.empty();
    }

    /**
     * Parses a number of seconds, or a duration with units, which is rounded up to seconds.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static int seconds(String text) {
        if (text.matches("[-+]?[0-9]{1,10}") && Long.parseLong(text) == (int) Long.parseLong(text)) {
            return Integer.parseInt(text);
        }
        return millis(text)
                .map(millis -> (millis + 999) / 1_000)
                .filter(seconds -> seconds <= Integer.MAX_VALUE)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a duration, such as 30, 90s, 10min or 1h30m"))
                .intValue();
    }

    private static long unitMillis(String unit) {
        return switch (unit) {
            case "ms", "msec" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1_000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            case "w", "week", "weeks" -> 604_800_000;
            default -> 0;
        };
    }
}
