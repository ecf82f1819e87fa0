package io.zookit.config.keys;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.ValueText;
import java.util.Optional;

/**
 * The constant for a key, which reads the key's value from a configuration.
 *
 * <p>If {@link Config} has an accessor for the key, use that: it also applies the key's rules, such as a minimum.
 */
public interface DeclaredKey {
    Declaration declaration();

    /** Returns the key as spelled in the file. */
    default String key() {
        return declaration().key().name();
    }

    default String defaultValue() {
        return declaration().key().defaultValue();
    }

    /** Returns whether a name is that of this key, or starts with its prefix if it is a pattern. */
    default boolean matches(String name) {
        return declaration().matches(name);
    }

    /** Returns the entry that explicitly sets the key. */
    default Optional<ConfigEntry> entry(Config config) {
        return config.entry(key());
    }

    default boolean isSet(Config config) {
        return entry(config).isPresent();
    }

    /** Returns the value as written, or else the default. Empty if the resulting value is empty. */
    default Optional<String> text(Config config) {
        return config.text(key());
    }

    /** Returns whether a text key has a value, ignoring case. An empty value means the default. */
    default boolean is(Config config, String value) {
        return text(config).orElse(defaultValue()).equalsIgnoreCase(value);
    }

    /** Returns the value of a boolean key. The default replaces an invalid value. */
    default boolean flag(Config config) {
        return entry(config)
                .flatMap(entry -> ValueText.flag(config.meaning(entry)))
                .orElseGet(() -> ValueText.flag(defaultValue()).orElseThrow());
    }

    /** Returns the value of an integer key that the server itself uses. */
    default long number(Config config) {
        return config.number(key());
    }

    /** Like {@link #number}, for a key whose range fits in an {@code int}. */
    default int intValue(Config config) {
        return Math.toIntExact(number(config));
    }

    /** Like {@link #number}, for a floating-point key. */
    default double decimal(Config config) {
        return config.decimal(key());
    }
}
