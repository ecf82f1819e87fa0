package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.kernel.diagnostics.PluginMetrics;
import io.zookit.kernel.diagnostics.ReadinessChecks;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.spi.StatusFact;
import io.zookit.spi.metrics.Metric;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The context that the kernel passes to one plugin.
 *
 * @param loader the plugin's class loader, which becomes the context class loader of its threads
 * @param numbers receives the metric sources that the plugin registers
 */
record ServerPluginContext(
        Settings settings,
        ServerClock clock,
        RandomGenerator random,
        String serverName,
        Path dataDirectory,
        Path logDirectory,
        boolean hasFlatLayout,
        ClassLoader loader,
        PluginName plugin,
        PluginMetrics numbers,
        ReadinessChecks readiness,
        Config config)
        implements PluginContext {
    @Override
    public MemoryBudget memoryBudget() {
        return ServerMemory.budget(config);
    }

    @Override
    public void measure(String metric, DoubleSupplier number) {
        numbers.add(plugin, metric, number);
    }

    @Override
    public void statusFact(Supplier<Optional<StatusFact>> source) {
        numbers.add(plugin, source);
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier number) {
        numbers.publish(plugin, name, Metric.Type.GAUGE, meaning, number);
    }

    @Override
    public void counter(String name, String meaning, DoubleSupplier number) {
        numbers.publish(plugin, name, Metric.Type.COUNTER, meaning, number);
    }

    @Override
    public void readinessCheck(Supplier<Optional<String>> check) {
        readiness.add(plugin, check);
    }

    @Override
    public void warningCheck(Supplier<Optional<String>> check) {
        readiness.addWarning(plugin, check);
    }

    @Override
    public ThreadFactory threads(String role) {
        ThreadFactory named = new NamedThreads(serverName, role);
        return work -> {
            Thread thread = named.newThread(work);
            thread.setContextClassLoader(loader);
            return thread;
        };
    }
}
