package io.zookit.config.keys;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The catalog of all known keys, in groups. Any other key is reported as unknown, so no key is ignored silently. */
public final class KeyCatalogue {
    private static final Map<String, List<Key>> GROUPS = groupsInOrder();
    private static final Map<String, Key> BY_NAME = byName();

    /**
     * The prefixes of Zookit's own keys. {@code plugin.<kind>} selects a plugin, and {@code <kind>.<id>.<name>} is a
     * plugin setting. The prefixes also cover names that no key declares.
     */
    private static final List<String> OWN_PREFIXES = List.of(
            "plugin.",
            "transport.",
            "consensus.",
            "storage.",
            "auth.",
            "authorization.",
            "session.",
            "shadow.",
            "metrics.",
            "management.",
            "protocol.",
            "config.");

    private KeyCatalogue() {}

    /** Returns the keys by group title, in the order of the configuration reference. */
    public static Map<String, List<Key>> groups() {
        return GROUPS;
    }

    /** Returns the key that matches a name, either exactly or through a pattern such as {@code server.N}. */
    public static Optional<Key> find(String name) {
        Key whole = BY_NAME.get(name);
        if (whole != null && !whole.isPattern()) {
            return Optional.of(whole);
        }
        // The longest pattern wins.
        int dot = name.lastIndexOf('.');
        while (dot > 0) {
            Key pattern = BY_NAME.get(name.substring(0, dot + 1));
            if (pattern != null && name.length() > dot + 1) {
                return Optional.of(pattern);
            }
            dot = name.lastIndexOf('.', dot - 1);
        }
        return Optional.empty();
    }

    /** Returns the keys that have a property. */
    public static List<Key> with(KeyProperty property) {
        return BY_NAME.values().stream().filter(key -> key.has(property)).toList();
    }

    /** Returns whether a name matches a key that has a property. */
    public static boolean has(String name, KeyProperty property) {
        return with(property).stream().anyMatch(key -> key.matches(name));
    }

    /** Returns the names of all keys except patterns, as candidates for spelling suggestions. */
    public static Collection<String> names() {
        return BY_NAME.values().stream()
                .filter(key -> !key.isPattern())
                .map(Key::name)
                .toList();
    }

    /** Returns the names of the keys that only clients read, without the prefix {@code zookeeper.}. */
    public static Collection<String> clientNames() {
        return ForeignKeys.CLIENT_KEYS.stream().map(Key::name).toList();
    }

    /**
     * Returns whether a name has one of Zookit's own prefixes, under which a misspelled key is an error rather than a
     * warning.
     */
    public static boolean isOwn(String name) {
        for (String prefix : OWN_PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a key is for clients, start scripts or logging, and is thus expected among a server's system
     * properties.
     */
    public static boolean isForeign(Key key) {
        return ForeignKeys.KEYS.stream().anyMatch(each -> each == key);
    }

    private static Map<String, List<Key>> groupsInOrder() {
        Map<String, List<Key>> groups = new LinkedHashMap<>();
        for (KeyGroup group : List.of(
                BasicKey.KEYS,
                StorageKey.KEYS,
                NetworkKey.KEYS,
                EnsembleKey.KEYS,
                SecurityKey.KEYS,
                PeerSecurityKey.KEYS,
                MonitoringKey.KEYS)) {
            groups.put(group.title(), List.copyOf(group.keys()));
        }
        groups.put("For clients and scripts", ForeignKeys.KEYS);
        return Collections.unmodifiableMap(groups);
    }

    private static Map<String, Key> byName() {
        Map<String, Key> byName = new LinkedHashMap<>();
        for (List<Key> group : GROUPS.values()) {
            for (Key key : group) {
                if (byName.put(key.prefix(), key) != null) {
                    throw new IllegalStateException("the key " + key.name() + " is in the catalogue twice");
                }
            }
        }
        return Collections.unmodifiableMap(byName);
    }
}
