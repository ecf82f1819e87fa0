package io.zookit.config;

import io.zookit.config.keys.Forms;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.Spelling;
import io.zookit.config.keys.StorageKey;
import io.zookit.config.keys.SwitchWords;
import io.zookit.config.keys.ValueForm;
import io.zookit.config.keys.ValueText;
import io.zookit.wire.DurationText;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The effective value of an entry, interpreted by the rules that Apache ZooKeeper applies to its key.
 *
 * <p>Apache ZooKeeper parses some keys itself ({@link Spelling#FILE}) and fails to start if their values are invalid.
 * It turns all other keys into system properties, where an invalid number is treated as if the key were not set.
 *
 * @param text the normalized value, such as {@code true}, {@code false} or a decimal number
 * @param problem an error, warning or note about the value, if there is one
 */
record EffectiveValue(String text, Optional<Problem> problem) {
    private static EffectiveValue plain(Object value) {
        return new EffectiveValue(value.toString(), Optional.empty());
    }

    private static EffectiveValue warning(Object value, ConfigEntry entry, String message) {
        return new EffectiveValue(
                value.toString(), Optional.of(Problem.warning(entry, SyntaxHint.explain(message, entry.value()))));
    }

    /**
     * Returns the result for a value that must fail startup. The default replaces it so that validation can continue.
     */
    private static EffectiveValue refused(Key key, ConfigEntry entry, String expected) {
        return new EffectiveValue(
                key.defaultValue(), Optional.of(Problem.error(entry, SyntaxHint.explain(expected, entry.value()))));
    }

    /** Interprets the value of a key that the server or a plugin uses. */
    static EffectiveValue of(Key key, ConfigEntry entry) {
        return switch (key.form().kind()) {
            case SWITCH -> ofSwitch(key, entry);
            case NUMBER -> ofNumber(key, entry);
            case DECIMAL -> ofDecimal(key, entry);
            case TEXT -> ofText(key, entry);
        };
    }

    private static EffectiveValue ofText(Key key, ConfigEntry entry) {
        if (StorageKey.SNAPSHOT_COMPRESSION_METHOD.matches(key.name())
                && !entry.value().matches("(?i)|none|gz|snappy")) {
            return warning("none", entry, "is unknown, so snapshots are not compressed. Write gz or snappy.");
        }
        return plain(entry.value());
    }

    private static EffectiveValue ofSwitch(Key key, ConfigEntry entry) {
        SwitchWords words = key.form().words();
        Optional<Boolean> meaning = words.meaningOf(entry.value());
        if (meaning.isEmpty()) {
            return refused(key, entry, "expected " + words.both() + ".");
        }
        boolean on = meaning.get();
        if (words.has(entry.value())) {
            return plain(on);
        }
        return warning(
                on, entry, "is treated as " + words.word(on) + ", " + words.reason() + ". Write " + words.both() + ".");
    }

    private static EffectiveValue ofNumber(Key key, ConfigEntry entry) {
        ValueForm form = key.form();
        String expected = ValueText.expectedNumber(form.min(), form.max(), form.unit());
        // ZooKeeper reads such a key as a system property: a leading 0 means octal, and an invalid value means the
        // default.
        boolean isProperty = key.spelling() != Spelling.FILE && !key.isOurs();
        OptionalLong parsed = isProperty ? ValueText.propertyNumber(entry.value()) : ValueText.number(entry.value());
        if (parsed.isEmpty() && form == Forms.HOURS) {
            parsed = hoursRoundedUp(entry.value());
        }
        if (parsed.isEmpty() || parsed.getAsLong() > form.max()) {
            return isProperty ? ofDefault(key, entry, expected) : refused(key, entry, expected);
        }
        long number = parsed.getAsLong();
        if (number < form.min() && !Long.toString(number).equals(key.defaultValue())) {
            return switch (form.below()) {
                case REFUSED -> refused(key, entry, expected);
                case LEAST ->
                    new EffectiveValue(
                            Long.toString(form.min()),
                            Optional.of(Problem.note(entry, "is treated as " + form.min() + ".")));
                case DEFAULT -> ofDefault(key, entry, expected);
            };
        }
        return isProperty && entry.value().matches("-?0[0-7]+")
                ? warning(
                        number, entry, "is treated as " + number + ", because a number with a leading 0 is octal here.")
                : plain(number);
    }

    /**
     * Parses an interval with a unit, such as {@code 30m}, and returns it in hours. The result is rounded up so that an
     * interval shorter than an hour does not become 0.
     */
    private static OptionalLong hoursRoundedUp(String text) {
        boolean negative = text.startsWith("-");
        return DurationText.millis(negative ? text.substring(1) : text).stream()
                .mapToLong(millis -> Math.ceilDiv(negative ? -millis : millis, TimeUnit.HOURS.toMillis(1)))
                .findFirst();
    }

    private static EffectiveValue ofDefault(Key key, ConfigEntry entry, String expected) {
        return warning(key.defaultValue(), entry, "is treated as the default, " + key.defaultValue() + ": " + expected);
    }

    private static EffectiveValue ofDecimal(Key key, ConfigEntry entry) {
        ValueForm form = key.form();
        return ValueText.decimal(entry.value()).stream()
                .filter(value -> value >= form.min() && value <= form.max())
                .mapToObj(EffectiveValue::plain)
                .findFirst()
                .orElseGet(
                        () -> refused(key, entry, "expected a number from " + form.min() + " to " + form.max() + "."));
    }
}
