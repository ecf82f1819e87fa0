package io.zookit.config;

import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.StorageKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the value in effect for each key that the server itself uses, including defaults and derived values.
 * Implements {@link Config#effectiveEntries}.
 */
final class EffectiveEntries {
    private static final Set<String> FROM_SERVER_LINE = Set.of(
            BasicKey.CLIENT_PORT.key(), BasicKey.CLIENT_PORT_ADDRESS.key(), BasicKey.SECURE_CLIENT_PORT_ADDRESS.key());

    private EffectiveEntries() {}

    static List<ConfigEntry> of(Config config) {
        Map<String, String> derived = derived(config);
        List<ConfigEntry> effective = new ArrayList<>();
        for (List<Key> group : KeyCatalogue.groups().values()) {
            for (Key key : group) {
                if (key.effect() != Effect.SERVER) {
                    continue;
                }
                if (key.isPattern()) {
                    config.entries().stream()
                            .filter(entry -> KeyCatalogue.find(entry.key()).equals(Optional.of(key)))
                            .forEach(effective::add);
                    continue;
                }
                Optional<ConfigEntry> written = config.entry(key.name());
                String value = derived.getOrDefault(
                        key.name(), written.map(config::meaning).orElse(key.defaultValue()));
                if (!value.isEmpty()) {
                    Origin origin = written.or(() -> serverLine(config, key))
                            .map(ConfigEntry::origin)
                            .orElse(new Origin.Default());
                    effective.add(new ConfigEntry(key.name(), value, origin));
                }
            }
        }
        return List.copyOf(effective);
    }

    private static Optional<ConfigEntry> serverLine(Config config, Key key) {
        return config.ownLine()
                .filter(member -> FROM_SERVER_LINE.contains(key.name())
                        && !member.clients().isEmpty())
                .map(Ensemble.Member::entry);
    }

    private static Map<String, String> derived(Config config) {
        Map<String, String> derived = new HashMap<>();
        derived.put(BasicKey.DATA_DIR.key(), config.dataDir().toAbsolutePath().toString());
        derived.put(
                BasicKey.DATA_LOG_DIR.key(),
                config.dataLogDir().toAbsolutePath().toString());
        derived.put(BasicKey.MIN_SESSION_TIMEOUT.key(), Integer.toString(config.minSessionTimeoutMillis()));
        derived.put(BasicKey.MAX_SESSION_TIMEOUT.key(), Integer.toString(config.maxSessionTimeoutMillis()));
        derived.put(StorageKey.SNAP_COUNT.key(), Integer.toString(config.snapCount()));
        derived.put(BasicKey.AUTOPURGE_SNAP_RETAIN_COUNT.key(), Integer.toString(config.autopurgeSnapRetainCount()));
        config.clientPort().ifPresent(port -> derived.put(BasicKey.CLIENT_PORT.key(), Integer.toString(port)));
        config.clientPortAddress().ifPresent(host -> derived.put(BasicKey.CLIENT_PORT_ADDRESS.key(), host));
        config.secureClientPortAddress()
                .ifPresent(host -> derived.put(BasicKey.SECURE_CLIENT_PORT_ADDRESS.key(), host));
        return derived;
    }
}
