package io.zookit.config.keys;

import java.util.Set;

/**
 * The definition of a known configuration key. The keys are those of Apache ZooKeeper 3.9 and a few of Zookit's own.
 *
 * @param name the key as spelled in the file; a final {@code N} or {@code *} after a dot matches any suffix
 * @param form the type and range of the value
 * @param defaultValue the value used if the key is not set, or an empty string if there is no default
 * @param meaning a one-sentence description
 * @param spelling the key's form as a system property
 * @param effect the effect of the key in this server
 * @param reason for an ignored or rejected key, a clause that can follow "because"; otherwise an empty string
 * @param properties the properties that the server and the tools evaluate
 */
public record Key(
        String name,
        ValueForm form,
        String defaultValue,
        String meaning,
        Spelling spelling,
        Effect effect,
        String reason,
        Set<KeyProperty> properties) {
    static final String FOR_TESTS = "it exists only for ZooKeeper's own tests";

    /**
     * Declares a key that is valid only in the file. Apache ZooKeeper's parser handles such keys itself, and rejects a
     * boolean that is neither true nor false.
     */
    static Key file(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.FILE, name, form == Forms.SWITCH ? Forms.STRICT_SWITCH : form, defaultValue, properties);
    }

    /** Declares a key that can also be set as the system property {@code zookeeper.<name>}. */
    static Key prefixed(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.PREFIXED, name, form, defaultValue, properties);
    }

    /** Declares a key that can also be set as a system property of the same name. */
    static Key bare(String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return of(Spelling.BARE, name, form, defaultValue, properties);
    }

    static Key of(Spelling spelling, String name, ValueForm form, Object defaultValue, KeyProperty... properties) {
        return new Key(name, form, defaultValue.toString(), "", spelling, Effect.SERVER, "", Set.of(properties));
    }

    /** Replaces a number below the minimum with the minimum. */
    Key orLeast() {
        return with(Forms.below(form, ValueForm.Below.LEAST), meaning, effect, reason);
    }

    /** Replaces a number below the minimum with the default. */
    Key orDefault() {
        return with(Forms.below(form, ValueForm.Below.DEFAULT), meaning, effect, reason);
    }

    /** Marks the key as used by plugins. */
    Key ofPlugin() {
        return with(form, meaning, Effect.PLUGIN, "");
    }

    /** Marks the key as having no effect, for the given reason. */
    Key ignored(String because) {
        return with(form, meaning, Effect.NONE, because);
    }

    Key describedAs(String description) {
        return with(form, description, effect, reason);
    }

    private Key with(ValueForm form, String meaning, Effect effect, String reason) {
        return new Key(name, form, defaultValue, meaning, spelling, effect, reason, properties);
    }

    /** Returns whether a name is that of this key, or starts with its prefix if it is a pattern. */
    boolean matches(String written) {
        return isPattern() ? written.startsWith(prefix()) : written.equals(name);
    }

    public boolean has(KeyProperty property) {
        return properties.contains(property);
    }

    /** Returns whether the key is specific to Zookit, so that Apache ZooKeeper does not have it. */
    public boolean isOurs() {
        return has(KeyProperty.OWN);
    }

    /** Returns whether the name is a pattern that matches many keys. */
    public boolean isPattern() {
        return name.endsWith(".N") || name.endsWith(".*");
    }

    /** Returns the fixed part of a pattern, including the final dot, or the whole name of any other key. */
    public String prefix() {
        return isPattern() ? name.substring(0, name.length() - 1) : name;
    }

    /** Returns the name of the key's system property, or an empty string if it has none. */
    public String propertyName() {
        return switch (spelling) {
            case FILE -> "";
            case PREFIXED -> "zookeeper." + name;
            case BARE -> name;
        };
    }
}
