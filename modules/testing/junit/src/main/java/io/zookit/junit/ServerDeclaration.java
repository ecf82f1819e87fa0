package io.zookit.junit;

import io.zookit.spi.PluginProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings and plugins that a test has declared. Changes apply to servers created afterwards. Thread-safe. */
final class ServerDeclaration {
    private static final String STORAGE = "plugin.storage";
    private static final String TRANSPORT = "plugin.transport";

    private static final Map<String, Integer> TEST_CLOCK = Map.of(
            "tickTime",
            100,
            "initLimit",
            100,
            "syncLimit",
            100,
            "maxSessionTimeout",
            60_000,
            // Short election intervals let partitioned or stopped members rejoin quickly.
            "fastleader.minNotificationInterval",
            50,
            "fastleader.maxNotificationInterval",
            100);

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<PluginProvider<?>> own = new ArrayList<>();

    /** Defaults to in-memory storage and the transport that uses only the JDK, because both start quickly. */
    ServerDeclaration() {
        set(STORAGE, "memory");
        set(TRANSPORT, "selector");
    }

    synchronized void set(String key, Object value) {
        settings.put(key, value.toString());
    }

    /** Shortens the tick and the elections of an ensemble, and tolerates members that are slow on a busy machine. */
    synchronized void useEnsembleTimeouts() {
        TEST_CLOCK.forEach(this::set);
    }

    /** Selects file storage, as used in production. */
    synchronized void onDisk() {
        set(STORAGE, "mapdb");
        // Preallocating log segments of the production size would take longer than most tests run.
        set("preAllocSize", 1024);
    }

    synchronized void plugin(PluginProvider<?> provider) {
        own.add(provider);
    }

    /** Returns a copy of the {@code zoo.cfg} keys and values. */
    synchronized Map<String, String> settings() {
        return new LinkedHashMap<>(settings);
    }

    /** Returns the plugins that the test supplies. */
    synchronized List<PluginProvider<?>> own() {
        return List.copyOf(own);
    }
}
