package io.zookit.config;

import java.util.ArrayList;
import java.util.List;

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

    /** The prefixes of keys that Apache ZooKeeper does not have. */
    private static final List<String> OURS = List.of(
            "plugin.",
            "config.",
            "limits.",
            "session.",
            "history.",
            "repair.",
            "shadow.",
            "enforce.auth.exemptSuperuser",
            "snapshot.afterRestart",
            "gateway.",
            "admin.hostNames",
            "admin.remoteProbes",
            "auth.timeoutMillis");

    /**
     * Defines a key that is valid only in the file. Apache ZooKeeper's parser handles such keys itself, and rejects a
     * boolean that is neither true nor false.
     */
    static Key file(String name, ValueForm form, Object defaultValue, String meaning) {
        ValueForm strict = form == ValueForm.SWITCH ? ValueForm.STRICT_SWITCH : form;
        return new Key(name, strict, defaultValue.toString(), meaning, Spelling.FILE, Effect.SERVER, "");
    }

    /** Defines a key that can also be set as the system property {@code zookeeper.<name>}. */
    static Key prefixed(String name, ValueForm form, Object defaultValue, String meaning) {
        return new Key(name, form, defaultValue.toString(), meaning, Spelling.PREFIXED, Effect.SERVER, "");
    }

    /** Defines a key that can also be set as a system property of the same name. */
    static Key bare(String name, ValueForm form, Object defaultValue, String meaning) {
        return new Key(name, form, defaultValue.toString(), meaning, Spelling.BARE, Effect.SERVER, "");
    }

    /** Returns a copy of this key that is marked as used by plugins. */
    Key ofPlugin() {
        return new Key(name, form, defaultValue, meaning, spelling, Effect.PLUGIN, "");
    }

    /** Returns a copy of this key that is marked as having no effect, for the given reason. */
    Key without(String because) {
        return new Key(name, form, defaultValue, meaning, spelling, Effect.NONE, because);
    }

    /** Returns whether the key is specific to Zookit, so that Apache ZooKeeper does not have it. */
    public boolean isOurs() {
        return OURS.stream().anyMatch(name::startsWith);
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

    /** Concatenates lists of keys. */
    @SafeVarargs
    static List<Key> concat(List<Key>... parts) {
        List<Key> all = new ArrayList<>();
        for (List<Key> part : parts) {
            all.addAll(part);
        }
        return List.copyOf(all);
    }
}
