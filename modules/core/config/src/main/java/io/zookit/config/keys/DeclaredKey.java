package io.zookit.config.keys;

import java.util.Optional;

/**
 * The constant for a key, which reads the key's value from a configuration. Any key can be read as text. Only a
 * subclass reads a boolean or a number, so that the compiler checks the type.
 *
 * <p>If {@code Config} has an accessor for the key, use that: it also applies the key's rules, such as a minimum.
 */
public sealed class DeclaredKey {
    private final Key declaration;

    DeclaredKey(Key declaration) {
        this.declaration = declaration;
    }

    /** Returns the key as spelled in the file. */
    public String key() {
        return declaration.name();
    }

    /** Returns the default as text, which is empty if there is none. */
    public String defaultValue() {
        return declaration.defaultValue();
    }

    /** Returns whether a name is that of this key, or starts with its prefix if it is a pattern. */
    public boolean matches(String name) {
        return declaration.matches(name);
    }

    /** Returns whether the key is set explicitly. */
    public boolean isSet(KeyValues config) {
        return config.entry(key()).isPresent();
    }

    /** Returns the value as written, or else the default. Empty if the resulting value is empty. */
    public Optional<String> text(KeyValues config) {
        return config.text(key());
    }

    /** Returns whether the key has a value, ignoring case. An empty value means the default. */
    public boolean is(KeyValues config, String value) {
        return text(config).orElse(defaultValue()).equalsIgnoreCase(value);
    }

    /** A boolean key. */
    public static final class FlagKey extends DeclaredKey {
        FlagKey(Key declaration) {
            super(declaration);
        }

        /** Returns the value. The default replaces an invalid one. */
        public boolean flag(KeyValues config) {
            return config.flag(key());
        }
    }

    /** An integer key. */
    public static final class NumberKey extends DeclaredKey {
        NumberKey(Key declaration) {
            super(declaration);
        }

        /** Returns the value of a key that the server itself uses. */
        public long number(KeyValues config) {
            return config.number(key());
        }

        /** Like {@link #number}, for a key whose range fits in an {@code int}. */
        public int intValue(KeyValues config) {
            return Math.toIntExact(number(config));
        }
    }

    /** A floating-point key. */
    public static final class DecimalKey extends DeclaredKey {
        DecimalKey(Key declaration) {
            super(declaration);
        }

        /** Returns the value of a key that the server itself uses. */
        public double decimal(KeyValues config) {
            return config.decimal(key());
        }
    }
}
