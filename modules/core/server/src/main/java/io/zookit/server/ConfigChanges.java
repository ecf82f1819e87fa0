package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.wire.PropertiesText;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The keys in which a configuration file differs from the configuration of a running server. */
final class ConfigChanges {

    private final Config running;
    private final Config read;
    private final SortedSet<String> keys = new TreeSet<>();

    /** Compares the running configuration with the one that was read from the file. */
    ConfigChanges(Config running, Config read) {
        this.running = running;
        this.read = read;
        running.entries().forEach(entry -> keys.add(entry.key()));
        read.entries().forEach(entry -> keys.add(entry.key()));
        keys.removeIf(key -> written(running, key).equals(written(read, key)));
        keys.removeIf(this::isManagedByReconfiguration);
        keys.removeIf(this::isUnchangedClientAddress);
    }

    /** With a dynamic file, the server writes the membership keys itself, so the file's values are already in effect. */
    private boolean isManagedByReconfiguration(String key) {
        return running.reconfigEnabled()
                && EnsembleKey.DYNAMIC_CONFIG_FILE.isSet(read)
                && PropertiesText.isMembershipKey(key);
    }

    /** A reconfiguration moves {@code clientPort} and {@code clientPortAddress} into the server line, with the same values. */
    private boolean isUnchangedClientAddress(String key) {
        return key.startsWith(BasicKey.CLIENT_PORT.key())
                && effective(running, key).equals(effective(read, key));
    }

    /** Returns whether a key is a limit that the pipeline can change while it runs. */
    static boolean isReloadableLimit(String key) {
        return KeyCatalogue.has(key, KeyProperty.RELOADABLE);
    }

    /** Returns the value in effect, which may be a default or come from a server line. */
    private static Optional<String> effective(Config config, String key) {
        return config.effectiveEntries().stream()
                .filter(entry -> entry.key().equals(key))
                .map(ConfigEntry::value)
                .findFirst();
    }

    /** Returns the normalized value of a key that is explicitly set. */
    private static Optional<String> written(Config config, String key) {
        return config.entry(key).map(config::meaning);
    }

    /**
     * Describes the changes of some keys, with their old and new values. Secrets are masked.
     */
    List<String> withValues(Predicate<String> selected) {
        return keys.stream()
                .filter(selected)
                .map(key -> key + ": " + shown(running, key) + " -> " + shown(read, key))
                .toList();
    }

    /** Returns some of the changed keys without values, because a plugin's setting may hold a secret under any name. */
    List<String> names(Predicate<String> selected) {
        return keys.stream().filter(selected).toList();
    }

    /** Returns the added and changed {@code server.N} entries. */
    List<String> newServerEntries() {
        return names(key -> key.startsWith("server.")).stream()
                .flatMap(key -> read.entry(key).map(entry -> key + "=" + entry.value()).stream())
                .toList();
    }

    /**
     * Returns an error for each changed limit whose value would be replaced. Startup only warns about such a value, as
     * ZooKeeper tolerates it, but a typing error must not remove a limit from a running server.
     */
    List<String> invalidLimits() {
        // The problems of this copy are only about values, and omit warnings such as that about a duplicate key.
        Config withNewLimits = running.withKeysOf(read, ConfigChanges::isReloadableLimit);
        return warningsAbout(ConfigChanges::isReloadableLimit, withNewLimits.problems());
    }

    /** Returns the warnings about the new values of some changed keys. */
    List<String> warningsAbout(Predicate<String> selected, List<Problem> problems) {
        List<ConfigEntry> entries = keys.stream()
                .filter(selected)
                .flatMap(key -> read.entry(key).stream())
                .toList();
        return problems.stream()
                .filter(problem -> problem.severity() == Problem.Severity.WARNING)
                .filter(problem -> entries.stream().anyMatch(problem::isAbout))
                .map(Problem::message)
                .toList();
    }

    private static String shown(Config config, String key) {
        return config.entry(key).map(ConfigEntry::shownValue).orElse("(not set)");
    }
}
