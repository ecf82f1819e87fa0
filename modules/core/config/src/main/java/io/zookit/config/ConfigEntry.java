package io.zookit.config;

import java.util.Locale;

/**
 * A configuration key with its value and origin.
 *
 * @param key the key as spelled in the configuration file, without the {@code zookeeper.} prefix
 * @param value the value, without surrounding whitespace
 * @param origin the place where the value was set
 */
public record ConfigEntry(String key, String value, Origin origin) {
    private static final String HIDDEN = "***";
    /** The prefix of a key that is set as a system property. */
    private static final String PREFIX = "zookeeper.";

    /** Formats this entry for a message, such as {@code zoo.cfg:14 plugin.storage=rocks}. A secret value is masked. */
    public String shown() {
        String value = shownValue();
        if (origin instanceof Origin.FileLine at) {
            return at.file() + ":" + at.line() + " " + key + "=" + value;
        }
        if (origin instanceof Origin.SystemProperty property) {
            return "-D" + property.name() + "=" + value;
        }
        if (origin instanceof Origin.Argument argument) {
            return "argument " + argument.position() + " " + key + "=" + value;
        }
        return origin instanceof Origin.Default ? key + "=" + value + " (default)" : key + "=" + value;
    }

    /**
     * Formats the value for a one-line message. A secret is replaced by three asterisks, line breaks by commas, and
     * other control characters by question marks.
     */
    public String shownValue() {
        boolean hidden = isSecret() && !value.isEmpty();
        return hidden ? HIDDEN : TextFile.legible(value).replace("\n", ", ").replaceAll("\\p{Cntrl}", "?");
    }

    /**
     * Returns this entry for use in a "did you mean" message, with its value masked if the suggested key holds a
     * secret.
     *
     * @param meant the suggested key, as spelled in the configuration file
     */
    public ConfigEntry misspelt(String meant) {
        return isNameOfSecret(meant) && !value.isEmpty() ? new ConfigEntry(key, HIDDEN, origin) : this;
    }

    /** Returns whether messages must mask the value. An unknown key qualifies if it may be a misspelled secret key. */
    boolean isSecret() {
        return isNameOfSecret(key) || (KeyCatalogue.find(key).isEmpty() && mayBeSecret(key));
    }

    private static boolean mayBeSecret(String unknown) {
        String name = unknown.startsWith(PREFIX) ? unknown.substring(PREFIX.length()) : unknown;
        return (!KeyCatalogue.isOwn(name) && name.toLowerCase(Locale.ROOT).contains("token"))
                || NearestName.of(name, KeyCatalogue.names())
                        .filter(ConfigEntry::isNameOfSecret)
                        .isPresent();
    }

    private static boolean isNameOfSecret(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return (name.contains("password") && !name.endsWith("passwordpath"))
                || (name.contains("secret") && !name.endsWith("file") && !name.equals("session.secretuse"))
                // Mask digests too: a short password can be recovered from its digest, and an operator may have entered
                // the password itself by mistake.
                || name.endsWith("superdigest")
                || name.endsWith("console.users")
                || name.endsWith("token");
    }
}
