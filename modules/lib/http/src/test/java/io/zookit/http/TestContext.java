package io.zookit.http;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;

/** The context of a plugin with a port. It records how the plugin uses it. */
final class TestContext implements PluginContext {
    private final TlsSettings tls;
    private final Map<String, String> given = new HashMap<>();
    private final Map<String, DoubleSupplier> measured = new HashMap<>();
    private final Map<String, AtomicInteger> threadRequests = new ConcurrentHashMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile ServerClock clock = ServerClock.system();

    /**
     * @param tls declares the settings
     */
    TestContext(TlsSettings tls) {
        this.tls = tls;
    }

    /** The settings that have a value, by name. */
    Map<String, String> given() {
        return given;
    }

    Map<String, DoubleSupplier> measured() {
        return measured;
    }

    /** Returns how often the plugin has requested threads of a role. */
    int threadRequests(String role) {
        return threadRequests.getOrDefault(role, new AtomicInteger()).get();
    }

    void use(ServerClock other) {
        clock = other;
    }

    List<Thread> threads() {
        return threads;
    }

    @Override
    public Settings settings() {
        return PluginUnderTest.settings(tls.declared(), given);
    }

    @Override
    public ServerClock clock() {
        return clock;
    }

    @Override
    public RandomGenerator random() {
        return RandomGenerator.getDefault();
    }

    @Override
    public ThreadFactory threads(String role) {
        threadRequests.computeIfAbsent(role, first -> new AtomicInteger()).incrementAndGet();
        return work -> {
            Thread thread = new Thread(work);
            threads.add(thread);
            return thread;
        };
    }

    @Override
    public void measure(String metric, DoubleSupplier number) {
        measured.put(metric, number);
    }

    @Override
    public Path dataDirectory() {
        throw new UnsupportedOperationException("a port writes no files");
    }

    @Override
    public Path logDirectory() {
        return dataDirectory();
    }
}
