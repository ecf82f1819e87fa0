package io.zookit.junit;

import io.zookit.spi.MemoryBudget;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.spi.StatusFact;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A plugin context that replaces the peer socket factory and delegates everything else. */
record NetworkedContext(PluginContext context, PeerSockets peerSockets) implements PluginContext {
    @Override
    public Settings settings() {
        return context.settings();
    }

    @Override
    public ServerClock clock() {
        return context.clock();
    }

    @Override
    public RandomGenerator random() {
        return context.random();
    }

    @Override
    public ThreadFactory threads(String role) {
        return context.threads(role);
    }

    @Override
    public void statusFact(Supplier<Optional<StatusFact>> source) {
        context.statusFact(source);
    }

    @Override
    public void measure(String metric, DoubleSupplier number) {
        context.measure(metric, number);
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier number) {
        context.gauge(name, meaning, number);
    }

    @Override
    public void counter(String name, String meaning, DoubleSupplier number) {
        context.counter(name, meaning, number);
    }

    @Override
    public void readinessCheck(Supplier<Optional<String>> check) {
        context.readinessCheck(check);
    }

    @Override
    public void warningCheck(Supplier<Optional<String>> check) {
        context.warningCheck(check);
    }

    @Override
    public boolean hasFlatLayout() {
        return context.hasFlatLayout();
    }

    @Override
    public Path dataDirectory() {
        return context.dataDirectory();
    }

    @Override
    public Path logDirectory() {
        return context.logDirectory();
    }

    @Override
    public MemoryBudget memoryBudget() {
        return context.memoryBudget();
    }
}
