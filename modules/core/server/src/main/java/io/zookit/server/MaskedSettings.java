package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.SecurityKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration and the system properties, as anyone may see them.
 *
 * @param isPublicKey tests whether a plugin has declared a key public
 */
record MaskedSettings(Predicate<String> isPublicKey) {
    private static final String PREFIX = "zookeeper.";

    /** The first parts of the properties of the JDK, the scripts and the bundled libraries. Any other may be a plugin's. */
    private static final String KNOWN_PROPERTIES =
            "(javax?|jdk|sun|com\\.sun|os|user|file|path|line|native|std(in|out|err)|zookit|io\\.netty|logback|slf4j)\\..*";

    /** The keys whose values name users or znodes, which only operators may see. */
    private static final List<DeclaredKey> NAMING_KEYS = List.of(
            SecurityKey.SUPER_USER,
            SecurityKey.OTHER_SUPER_USER,
            SecurityKey.X509_AUTH_SUPER_USER,
            SecurityKey.GATEWAY_TRUSTED,
            NetworkKey.LIMITS_USER,
            NetworkKey.LIMITS_PATH);

    /** Returns a line for each key that the file or the embedding program has set. */
    String configuration(Config config) {
        return lines(config.entries().stream()
                .filter(entry ->
                        entry.origin() instanceof Origin.FileLine || entry.origin() instanceof Origin.Application)
                .map(MaskedSettings::withoutNames));
    }

    /** Also hides the label in a key, which usually repeats the name, as in {@code limits.user.bob}. */
    private static ConfigEntry withoutNames(ConfigEntry entry) {
        return NAMING_KEYS.stream()
                .filter(key -> !entry.value().isEmpty() && key.matches(entry.key()))
                .findFirst()
                .map(key -> new ConfigEntry(key.key(), "***", entry.origin()))
                .orElse(entry);
    }

    /** Returns a line for each entry, except those that the server sets itself. Users and paths are not masked, so this is only for operators. */
    String lines(Stream<ConfigEntry> entries) {
        return entries.filter(entry -> !entry.key().matches("config\\.(file|serverId)"))
                .map(entry -> entry.key() + "=" + entry.shownValue(isPublicKey.test(entry.key())) + "\n")
                .collect(Collectors.joining());
    }

    Map<String, String> properties(Map<String, String> properties) {
        Map<String, String> shown = new LinkedHashMap<>();
        properties.forEach((name, value) -> {
            String key = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
            boolean isPublic = name.matches(KNOWN_PROPERTIES) || isPublicKey.test(key);
            ConfigEntry entry = withoutNames(new ConfigEntry(key, value, new Origin.SystemProperty(name)));
            shown.put((name.startsWith(PREFIX) ? PREFIX : "") + entry.key(), entry.shownValue(isPublic));
        });
        return shown;
    }
}
