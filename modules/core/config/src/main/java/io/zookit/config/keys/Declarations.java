package io.zookit.config.keys;

import io.zookit.config.Spelling;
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
        groups.put("Basics", of(BasicKey.values()));
        groups.put("Storage", of(StorageKey.values()));
        groups.put("Connections and limits", of(NetworkKey.values()));
        groups.put("Ensemble", of(EnsembleKey.values()));
        groups.put("Security", of(SecurityKey.values(), SecurityKey.SSL_PROTOCOL, tls("ssl.")));
        groups.put(
                "Security between servers",
                of(PeerSecurityKey.values(), PeerSecurityKey.SSL_QUORUM_PROTOCOL, tls("ssl.quorum.")));
        groups.put(
                "Monitoring",
                of(
                        MonitoringKey.values(),
                        MonitoringKey.METRICS_PROVIDER_SSL_NEED_CLIENT_AUTH,
                        new TlsPortKeys("metricsProvider.ssl.", Spelling.FILE).stores()));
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

    private static List<Declaration> of(DeclaredKey[] constants) {
        return of(constants, constants[0], List.of());
    }

    /** Returns the declarations of an enum, with further ones inserted before one of its constants. */
    private static List<Declaration> of(DeclaredKey[] constants, DeclaredKey before, List<Declaration> inserted) {
        List<Declaration> group = new ArrayList<>();
        for (DeclaredKey constant : constants) {
            if (constant == before) {
                group.addAll(inserted);
            }
            group.add(constant.declaration());
        }
        return List.copyOf(group);
    }

    private static List<Declaration> tls(String prefix) {
        TlsPortKeys port = new TlsPortKeys(prefix, Spelling.PREFIXED);
        List<Declaration> keys = new ArrayList<>(port.stores());
        keys.addAll(port.handshakes());
        return keys;
    }
}
