package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import java.util.LinkedHashMap;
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

    /** Returns a line for each key that the file or the embedding program has set. */
    String configuration(Config config) {
        return lines(config.entries().stream()
                .filter(entry ->
                        entry.origin() instanceof Origin.FileLine || entry.origin() instanceof Origin.Application));
    }

    /** Returns a line for each entry, except those that the server sets itself. */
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
            shown.put(name, new ConfigEntry(key, value, new Origin.SystemProperty(name)).shownValue(isPublic));
        });
        return shown;
    }
}
