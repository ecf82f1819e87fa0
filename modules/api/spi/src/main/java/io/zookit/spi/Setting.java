package io.zookit.spi;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Declares one setting of a plugin. The configuration sets it as {@code <kind>.<id>.<name>=value} or through an alias.
 *
 * @param name the last part of the key, such as {@code preAllocSize}
 * @param defaultValue the value used if the setting is absent, or {@code null} if there is no default; may also be
 *     {@code null} if the setting {@linkplain #standard inherits} its default
 * @param description one sentence for the configuration reference: meaning, unit and range
 * @param aliases the standard {@code zoo.cfg} keys for this setting, without the {@code zookeeper.} prefix, such as
 *     {@code forceSync}. Each is also accepted as the system property {@code zookeeper.<alias>}. An alias such as
 *     {@code server.N} matches all keys with a number in place of N, and the value then consists of one
 *     {@code key=value} line for each matching key
 */
public record Setting(String name, @Nullable String defaultValue, String description, List<String> aliases) {
    private static final String STANDARD = "See the standard key ";

    /** Declares a setting without aliases. */
    public Setting(String name, @Nullable String defaultValue, String description) {
        this(name, defaultValue, description, List.of());
    }

    /**
     * Declares a setting that reads a standard {@code zoo.cfg} key, and has no key of its own. The server and the contract tests
     * take its default from that key, and reject a key that the server does not define.
     *
     * @param key the standard key, which becomes the only alias
     */
    public static Setting standard(String name, String key) {
        return new Setting(name, null, STANDARD + key + ".", List.of(key));
    }

    /**
     * Returns the key from which this setting inherits, if it was declared with {@link #standard}. The description
     * holds the reference, so a copy with another name or other aliases inherits from the same key.
     */
    public Optional<String> standardKey() {
        return description.startsWith(STANDARD) && description.endsWith(".")
                ? Optional.of(description.substring(STANDARD.length(), description.length() - 1))
                : Optional.empty();
    }

    /** Returns whether this setting only reads its standard key, and has no key of the form {@code <kind>.<id>.<name>}. */
    public boolean isStandard() {
        return standardKey().filter(key -> aliases.equals(List.of(key))).isPresent();
    }

    /** Returns a copy with a default of its own, which takes precedence over that of the standard key. */
    public Setting withDefault(String value) {
        return new Setting(name, value, description, aliases);
    }
}
