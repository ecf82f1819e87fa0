package io.zookit.launchers;

import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.MDCAdapter;

/** Adds the server id to the diagnostic context of every thread, for {@code %X{myid}}. Thread-safe. */
final class ServerIdContext extends LogbackMDCAdapter {
    static final String KEY = "myid";

    private final @Nullable MDCAdapter threads;
    private final Supplier<Map<String, String>> properties;
    /** Null until the server has read its configuration, which it does while logging starts. */
    private volatile @Nullable String id;

    /** @param threads the context that the application writes to */
    ServerIdContext(@Nullable MDCAdapter threads, Supplier<Map<String, String>> properties) {
        this.threads = threads;
        this.properties = properties;
    }

    @Override
    public Map<String, String> getPropertyMap() {
        String known = id;
        if (known == null) {
            known = properties.get().get("zookit.myid");
            id = known;
        }
        Map<String, String> own = threads == null ? null : threads.getCopyOfContextMap();
        Map<String, String> all = own == null ? new HashMap<>() : own;
        if (known != null && !known.isEmpty()) {
            all.putIfAbsent(KEY, known);
        }
        return all;
    }

    @Override
    public Map<String, String> getCopyOfContextMap() {
        return getPropertyMap();
    }
}
