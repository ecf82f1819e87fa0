package io.zookit.config;

import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.ValueText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The parsed values of the keys that the server and its plugins use. They are validated once, on construction. */
final class Values {
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, Double> decimals = new HashMap<>();

    /**
     * Parses the values of all keys that the server or its plugins use. An invalid value is reported and replaced by
     * its default, so that the remaining values can still be validated.
     */
    Values(Map<String, ConfigEntry> entries, List<Problem> problems) {
        for (List<Key> group : KeyCatalogue.groups().values()) {
            for (Key key : group) {
                if (key.effect() == Effect.SERVER
                        && !key.isPattern()
                        && !key.defaultValue().isEmpty()) {
                    put(key, key.defaultValue());
                }
            }
        }
        for (ConfigEntry entry : entries.values()) {
            Key key = KeyCatalogue.find(entry.key()).orElse(null);
            if (key != null && (key.effect() == Effect.SERVER || key.effect() == Effect.PLUGIN) && !key.isPattern()) {
                EffectiveValue meaning = EffectiveValue.of(key, entry);
                meaning.problem().ifPresent(problems::add);
                texts.put(key.name(), meaning.text());
                if (!meaning.text().isEmpty()) {
                    put(key, meaning.text());
                }
            }
        }
    }

    /** Returns the effective value of an entry: normalized if this module parses the key, otherwise as written. */
    String text(ConfigEntry entry) {
        return texts.getOrDefault(entry.key(), entry.value());
    }

    /** Returns the value of an integer key, or {@code fallback} if the key is not set and has no default. */
    long number(String key, long fallback) {
        return numbers.getOrDefault(key, fallback);
    }

    /** Returns the value of an integer key that has a default. */
    long number(String key) {
        Long value = numbers.get(key);
        if (value == null) {
            throw new IllegalStateException("no number key with a default: " + key);
        }
        return value;
    }

    /** Returns the value of a floating-point key. */
    double decimal(String key) {
        Double value = decimals.get(key);
        if (value == null) {
            throw new IllegalStateException("no decimal key with a default: " + key);
        }
        return value;
    }

    private void put(Key key, String text) {
        switch (key.form().kind()) {
            case NUMBER -> numbers.put(key.name(), ValueText.number(text).orElseThrow());
            case DECIMAL -> decimals.put(key.name(), ValueText.decimal(text).orElseThrow());
            case SWITCH, TEXT -> {}
        }
    }
}
