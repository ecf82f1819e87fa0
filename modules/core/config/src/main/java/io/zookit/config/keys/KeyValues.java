package io.zookit.config.keys;

import java.util.Optional;

/** The values of one configuration, by the names of their keys. A {@link DeclaredKey} reads its value from it. */
public interface KeyValues {
    /** Returns what sets a key explicitly, if anything does. */
    Optional<?> entry(String key);

    /** Returns the value as written, or else the default. Empty if the result is empty. */
    Optional<String> text(String key);

    /** Returns the value of a boolean key. */
    boolean flag(String key);

    /** Returns the value of an integer key. */
    long number(String key);

    /** Returns the value of a floating-point key. */
    double decimal(String key);
}
