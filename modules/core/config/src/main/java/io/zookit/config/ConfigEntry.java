package io.zookit.config;

import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.config.keys.MonitoringKey;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A configuration key with its value and origin.
 *
 * @param key the key as spelled in the configuration file, without the {@code zookeeper.} prefix
 * @param value the value, without surrounding whitespace
 * @param origin the place where the value was set
 */
public record ConfigEntry(String key, String value, Origin origin) {
    private static final String HIDDEN = "***";

    /** The prefix of a key in a system property, or in the file of a client. */
    private static final String PREFIX = "zookeeper.";

    /** A password or token inside another value, such as a database URL. */
    private static final Pattern EMBEDDED_CREDENTIALS =
            Pattern.compile("(?i)(passw(or)?d|pwd|secret|token|api[-_]?key)=|://([^/@]*|[^/@:]*:[^@]*)@");

    /** Formats this entry for a message, such as {@code zoo.cfg:14 plugin.storage=rocks}, with its {@link #shownValue()}. */
    public String shown() {
        return shown(false);
    }

    /** Like {@link #shown()}, with the value of {@link #shownValue(boolean)}. */
    public String shown(boolean declaredPublic) {
        String value = shownValue(declaredPublic);
        return switch (origin) {
            case Origin.FileLine(String file, int line) -> file + ":" + line + " " + key + "=" + value;
            case Origin.SystemProperty(String name) -> "-D" + name + "=" + value;
            case Origin.Argument(int position) -> "argument " + position + " " + key + "=" + value;
            case Origin.Application _ -> key + "=" + value;
            case Origin.Default _ -> key + "=" + value + " (default)";
        };
    }

    /**
     * Formats the value for a one-line message. Three asterisks replace a secret, and the value of any key that the server
     * does not define, because that may be a plugin's secret. Commas replace line breaks, and question marks other control characters.
     */
    public String shownValue() {
        return shownValue(false);
    }

    /**
     * Like {@link #shownValue()}, for a caller that knows the owner of the key.
     *
     * @param declaredPublic whether the owner allows showing the value. An evident secret, such as a password, is masked anyway
     */
    public String shownValue(boolean declaredPublic) {
        boolean hidden = (isSecret() || !(declaredPublic || isPublicKey(key))) && !value.isEmpty();
        return hidden ? HIDDEN : TextFile.legible(value).replace("\n", ", ").replaceAll("\\p{Cntrl}", "?");
    }

    /** Returns whether the name of the key or the form of the value indicates a secret. */
    public boolean isSecret() {
        return isNameOfSecret(key) || EMBEDDED_CREDENTIALS.matcher(value).find();
    }

    /** Returns whether the server defines a key, and the key holds no secret. */
    public static boolean isPublicKey(String key) {
        // The catalog accepts any key of a metrics provider, without knowing what it holds.
        return !isNameOfSecret(key)
                && KeyCatalogue.find(key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : key)
                        .filter(known -> !known.name().equals(MonitoringKey.METRICS_PROVIDER_OTHER.key()))
                        .isPresent();
    }

    /** A declared key states whether it is a secret. Any other key, such as a plugin's setting, is judged by its name. */
    private static boolean isNameOfSecret(String key) {
        Key known = KeyCatalogue.find(key).orElse(null);
        if (known != null && !known.isPattern()) {
            return known.has(KeyProperty.SECRET);
        }
        String name = key.toLowerCase(Locale.ROOT);
        return (name.contains("password") && !name.endsWith("passwordpath"))
                || (name.contains("secret") && !name.endsWith("file"))
                // Mask digests too: a short password can be recovered from its digest, and an operator may have entered
                // the password itself by mistake.
                || name.endsWith("superdigest")
                || name.endsWith("console.users")
                || name.endsWith("credentials")
                || name.endsWith("token");
    }
}
