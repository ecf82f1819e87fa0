package io.zookit.config.keys;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Parses values and formats the matching error messages, consistently for server keys and plugin settings. */
public final class ValueText {
    private ValueText() {}

    /**
     * Parses a decimal integer, or a hexadecimal one with the prefix {@code 0x}. Returns empty if the text is invalid
     * or the value does not fit in 64 bits.
     */
    public static OptionalLong number(String text) {
        boolean negative = text.startsWith("-");
        String digits = negative ? text.substring(1) : text;
        boolean hexadecimal = digits.startsWith("0x") || digits.startsWith("0X");
        String sign = negative ? "-" : "";
        try {
            return OptionalLong.of(
                    hexadecimal ? Long.parseLong(sign + digits.substring(2), 16) : Long.parseLong(sign + digits));
        } catch (NumberFormatException notANumber) {
            return OptionalLong.empty();
        }
    }

    /**
     * Parses an integer as the JVM parses a system property, which also accepts hexadecimal with {@code 0x} or
     * {@code #}, and octal with a leading 0.
     */
    public static OptionalLong propertyNumber(String text) {
        try {
            return OptionalLong.of(Long.decode(text));
        } catch (NumberFormatException notANumber) {
            return OptionalLong.empty();
        }
    }

    /**
     * Parses a floating-point number such as {@code 0.02}. Returns empty if the text is invalid or the value is not
     * finite.
     */
    public static OptionalDouble decimal(String text) {
        try {
            double value = Double.parseDouble(text);
            return Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
        } catch (NumberFormatException notANumber) {
            return OptionalDouble.empty();
        }
    }

    /**
     * Parses a boolean, ignoring case: {@code true}, {@code yes} or {@code on}, and {@code false}, {@code no} or
     * {@code off}. Returns empty for any other text.
     */
    public static Optional<Boolean> flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /**
     * Describes the valid range of an integer, for the end of an error message.
     *
     * @param min the minimum
     * @param max the maximum; the largest int or long value means no limit
     * @param unit the unit, or an empty string
     */
    public static String expectedNumber(long min, long max, String unit) {
        boolean noMaximum = max == Integer.MAX_VALUE || max >= Long.MAX_VALUE / 1024;
        boolean noMinimum = min <= Integer.MIN_VALUE;
        String range;
        if (min == max) {
            range = Long.toString(min);
        } else if (noMaximum) {
            range = noMinimum ? "a whole number" : "a whole number, at least " + min;
        } else {
            range = "a whole number from " + min + " to " + max;
        }
        return "expected " + range + (unit.isEmpty() || unit.equals("port") ? "." : " (" + unit + ").");
    }

    /** Describes the valid boolean values, for the end of an error message. */
    public static String expectedFlag() {
        return "expected true or false.";
    }
}
