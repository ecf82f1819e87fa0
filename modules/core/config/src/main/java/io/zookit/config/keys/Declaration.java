package io.zookit.config.keys;

import java.util.Set;

/**
 * The declaration of a key. Immutable; each method that refines it returns a copy.
 *
 * @param key the part that {@link io.zookit.config.keys.KeyCatalogue} publishes
 * @param properties the properties that the server and the tools evaluate
 */
public record Declaration(Key key, Set<KeyProperty> properties) {
    static final String FOR_TESTS = "it exists only for ZooKeeper's own tests";

    /**
     * Declares a key that is valid only in the file. Apache ZooKeeper's parser handles such keys itself, and rejects a
     * boolean that is neither true nor false.
     */
    static Declaration file(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.FILE, name, form == Forms.SWITCH ? Forms.STRICT_SWITCH : form, defaultValue, properties);
    }

    /** Declares a key that can also be set as the system property {@code zookeeper.<name>}. */
    static Declaration prefixed(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.PREFIXED, name, form, defaultValue, properties);
    }

    /** Declares a key that can also be set as a system property of the same name. */
    static Declaration bare(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.BARE, name, form, defaultValue, properties);
    }

    static Declaration of(
            Spelling spelling, String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        Key key = new Key(name, form, defaultValue.toString(), "", spelling, Effect.SERVER, "");
        return new Declaration(key, Set.of(properties));
    }

    /** Replaces a number below the minimum with the minimum. */
    Declaration orLeast() {
        return with(Forms.below(key.form(), ValueForm.Below.LEAST), key.meaning(), key.effect(), key.reason());
    }

    /** Replaces a number below the minimum with the default. */
    Declaration orDefault() {
        return with(Forms.below(key.form(), ValueForm.Below.DEFAULT), key.meaning(), key.effect(), key.reason());
    }

    /** Marks the key as used by plugins. */
    Declaration ofPlugin() {
        return with(key.form(), key.meaning(), Effect.PLUGIN, "");
    }

    /** Marks the key as having no effect, for the given reason. */
    Declaration ignored(String because) {
        return with(key.form(), key.meaning(), Effect.NONE, because);
    }

    Declaration describedAs(String meaning) {
        return with(key.form(), meaning, key.effect(), key.reason());
    }

    private Declaration with(ValueForm form, String meaning, Effect effect, String reason) {
        Key changed = new Key(key.name(), form, key.defaultValue(), meaning, key.spelling(), effect, reason);
        return new Declaration(changed, properties);
    }

    /** Returns whether a name is that of this key, or starts with its prefix if it is a pattern. */
    boolean matches(String name) {
        return key.isPattern() ? name.startsWith(key.prefix()) : name.equals(key.name());
    }
}
