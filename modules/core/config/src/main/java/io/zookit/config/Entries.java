package io.zookit.config;

import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.Spelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Merges system properties into the configuration entries that come from a file, the command line or an embedding
 * application.
 */
final class Entries {
    private static final String PREFIX = "zookeeper.";

    private final Map<String, ConfigEntry> byKey = new LinkedHashMap<>();
    private final List<Problem> problems;

    private Entries(List<Problem> problems) {
        this.problems = problems;
    }

    /**
     * Returns the effective entry for each key, in the order in which the keys were first set.
     *
     * @param written the entries from the file, the arguments or the application; the last of duplicate keys wins
     * @param systemProperties the system properties; unrelated ones are ignored
     * @param problems receives warnings about conflicting values
     */
    static Map<String, ConfigEntry> merged(
            List<ConfigEntry> written, Map<String, String> systemProperties, List<Problem> problems) {
        Entries entries = new Entries(problems);
        written.forEach(entries::addWritten);
        new TreeMap<>(systemProperties).forEach(entries::addProperty);
        SecureClientAddress.derive(entries.byKey, problems);
        return entries.byKey;
    }

    private void addWritten(ConfigEntry entry) {
        ConfigEntry earlier = byKey.put(entry.key(), entry);
        if (earlier != null) {
            String where = earlier.origin() instanceof Origin.FileLine at ? at.file() + ":" + at.line() : "before";
            problems.add(Problem.warning(
                    entry,
                    "the same key is set in " + where + " to " + earlier.shownValue()
                            + "; the last one wins. Remove one."));
        }
    }

    private void addProperty(String name, String value) {
        if (name.startsWith(PREFIX) && name.length() > PREFIX.length()) {
            addPrefixed(
                    new ConfigEntry(name.substring(PREFIX.length()), value.trim(), new Origin.SystemProperty(name)));
            return;
        }
        Key key = KeyCatalogue.find(name).orElse(null);
        if (key != null && key.spelling() == Spelling.BARE) {
            addBare(new ConfigEntry(name, value.trim(), new Origin.SystemProperty(name)));
        }
    }

    private void addPrefixed(ConfigEntry property) {
        Key key = KeyCatalogue.find(property.key()).orElse(null);
        boolean fileOnly = key != null && key.spelling() == Spelling.FILE && !KeyCatalogue.isOwn(key.name());
        ConfigEntry written = byKey.get(property.key());
        if (fileOnly) {
            problems.add(Problem.warning(
                    property,
                    "has no effect as a system property. Set " + property.key() + " in the configuration file."));
        } else if (written == null) {
            byKey.put(property.key(), property);
        } else if (!written.value().equals(property.value())) {
            problems.add(
                    Problem.warning(written, "also given as " + property.shown() + "; the file wins. Remove one."));
        }
    }

    private void addBare(ConfigEntry property) {
        ConfigEntry written = byKey.put(property.key(), property);
        if (written != null && !written.value().equals(property.value())) {
            problems.add(Problem.warning(
                    written, "also given as " + property.shown() + "; the system property wins. Remove one."));
        }
    }
}
