package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Problem;
import io.zookit.config.RateLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The keys in which a configuration file differs from the configuration of a running server. */
final class ConfigChanges {
    private static final Set<String> LIMITS = Set.of(
            "maxClientCnxns",
            "maxCnxns",
            "throttled_op_wait_time",
            "enforceQuota",
            "largeRequestMaxBytes",
            "largeRequestThreshold",
            "limits.unreadAnswerBytes",
            "multiRead.maxOps",
            "multiRead.maxResponseBytes",
            "limits.dataBytes",
            "limits.ignoreDisconnectedVoters",
            "limits.freeSpaceFloorBytes",
            "limits.refuseWithOperationTimeout",
            "limits.watchesPerConnection",
            "limits.watchBytes",
            "limits.watchBytesPerConnection",
            "limits.ephemeralsPerSession",
            "limits.enforceRates");

    private static final List<String> LIMIT_PREFIXES =
            List.of("connection_throttle_", RateLine.PATHS, RateLine.USERS, TrustedGateways.PREFIX);

    /** The keys that the server rewrites when the membership changes. They are in effect without a restart. */
    private static final Pattern MEMBERSHIP =
            Pattern.compile("(server|group|weight)\\.[0-9]+|dynamicConfigFile|(consensus\\.zab\\.)?peerType");

    private final Config running;
    private final Config read;
    private final SortedSet<String> keys = new TreeSet<>();

    ConfigChanges(Config running, Config read) {
        this.running = running;
        this.read = read;
        running.entries().forEach(entry -> keys.add(entry.key()));
        read.entries().forEach(entry -> keys.add(entry.key()));
        Map<String, String> before = effective(running);
        Map<String, String> after = effective(read);
        boolean reconfigured = read.entry("dynamicConfigFile").isPresent() && running.reconfigEnabled();
        keys.removeIf(key -> written(running, key).equals(written(read, key))
                || (reconfigured && MEMBERSHIP.matcher(key).matches())
                // A reconfiguration moves the client address into the server line.
                || (key.startsWith("clientPort") && Objects.equals(before.get(key), after.get(key))));
    }

    /** Returns whether a key is a limit that the pipeline can change while it runs. */
    static boolean isReloadableLimit(String key) {
        return LIMITS.contains(key) || LIMIT_PREFIXES.stream().anyMatch(key::startsWith);
    }

    private static Map<String, String> effective(Config config) {
        Map<String, String> values = new HashMap<>();
        config.effectiveEntries().forEach(entry -> values.put(entry.key(), entry.value()));
        return values;
    }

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

    /**
     * Returns an error for each changed limit whose value would be replaced. Startup only warns about such a value, as
     * ZooKeeper tolerates it, but a typing error must not remove a limit from a running server.
     */
    List<String> invalidLimits() {
        return warningsAbout(
                ConfigChanges::isReloadableLimit,
                running.withKeysOf(read, ConfigChanges::isReloadableLimit).problems());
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
