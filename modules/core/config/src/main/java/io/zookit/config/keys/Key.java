package io.zookit.config.keys;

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
 */
public record Key(
        String name,
        ValueForm form,
        String defaultValue,
        String meaning,
        Spelling spelling,
        Effect effect,
        String reason) {

    /** Returns whether the key is specific to Zookit, so that Apache ZooKeeper does not have it. */
    public boolean isOurs() {
        return Declarations.has(name, KeyProperty.OWN);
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
