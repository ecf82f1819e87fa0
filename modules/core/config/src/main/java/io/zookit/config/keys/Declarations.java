package io.zookit.config.keys;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the declarations of all keys. */
public final class Declarations {
    private static final Map<String, List<Declaration>> GROUPS = groupsInOrder();
    private static final Map<KeyProperty, List<Declaration>> BY_PROPERTY = byProperty();

    private Declarations() {}

    /** Returns the declarations by group title, in the order of the configuration reference. */
    public static Map<String, List<Declaration>> groups() {
        return GROUPS;
    }

    /** Returns the declarations that have a property. */
    public static List<Declaration> with(KeyProperty property) {
        return List.copyOf(BY_PROPERTY.getOrDefault(property, List.of()));
    }

    /** Returns whether a name matches a key that has a property. */
    public static boolean has(String name, KeyProperty property) {
        return with(property).stream().anyMatch(declaration -> declaration.matches(name));
    }

    private static Map<String, List<Declaration>> groupsInOrder() {
        Map<String, List<Declaration>> groups = new LinkedHashMap<>();
        for (KeyGroup group : List.of(
                BasicKey.KEYS,
                StorageKey.KEYS,
                NetworkKey.KEYS,
                EnsembleKey.KEYS,
                SecurityKey.KEYS,
                PeerSecurityKey.KEYS,
                MonitoringKey.KEYS)) {
            groups.put(group.title(), List.copyOf(group.declarations()));
        }
        groups.put("For clients and scripts", ForeignKeys.KEYS);
        return Collections.unmodifiableMap(groups);
    }

    private static Map<KeyProperty, List<Declaration>> byProperty() {
        Map<KeyProperty, List<Declaration>> byProperty = new EnumMap<>(KeyProperty.class);
        for (List<Declaration> group : GROUPS.values()) {
            for (Declaration declaration : group) {
                for (KeyProperty property : declaration.properties()) {
                    byProperty
                            .computeIfAbsent(property, absent -> new ArrayList<>())
                            .add(declaration);
                }
            }
        }
        return byProperty;
    }
}
