package io.zookit.config;

import java.util.Locale;

/**
 * A key, its value and where it was written.
 *
 * @param key as the configuration file spells it, without the prefix {@code zookeeper.}
 * @param value without blanks around it
 * @param origin where it was written
 */
public record ConfigEntry(String key, String value, Origin origin) {
    private static final String HIDDEN = "***";
    /** Before a key that is written as a system property. */
    private static final String PREFIX = "zookeeper.";

    /** How messages name this entry, such as {@code zoo.cfg:14 plugin.storage=rocks}; the value of a secret is not shown. */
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
     * The value for one line of a message: three stars where it is a secret, commas between its lines, a question mark for each control
     * character.
     */
    public String shownValue() {
        boolean hidden = isSecret() && !value.isEmpty();
        return hidden ? HIDDEN : TextFile.legible(value).replace("\n", ", ").replaceAll("\\p{Cntrl}", "?");
    }

    /**
     * This entry for a message that says which key was probably meant: without its value when that one has a secret.
     *
     * @param meant a key as the configuration file spells it
     */
    public ConfigEntry misspelt(String meant) {
        return isNameOfSecret(meant) && !value.isEmpty() ? new ConfigEntry(key, HIDDEN, origin) : this;
    }

    /** Whether messages must not show the value. A key that is not known may be a misspelt one, and its value a secret all the same. */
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
                // A digest id is a hash that tells of a short password, and by mistake it is the password itself.
                || name.endsWith("superdigest")
                || name.endsWith("console.users")
                || name.endsWith("token");
    }
}
