package io.zookit.auth.ensemble;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;

/** The plugin's context, which records its metrics. */
final class MeasuringContext implements PluginContext {
    private final Settings settings;
    private final Map<String, DoubleSupplier> measured = new HashMap<>();

    MeasuringContext(Map<String, String> given) {
        this.settings = PluginUnderTest.settings(new EnsembleSchemeProvider(), given);
    }

    double number(String metric) {
        return measured.get(metric).getAsDouble();
    }

    @Override
    public void measure(String metric, DoubleSupplier number) {
        measured.put(metric, number);
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public ServerClock clock() {
        return ServerClock.system();
    }

    @Override
    public RandomGenerator random() {
        throw new UnsupportedOperationException("nothing here is left to chance");
    }

    @Override
    public ThreadFactory threads(String role) {
        throw new UnsupportedOperationException("it has no threads");
    }

    @Override
    public Path dataDirectory() {
        throw new UnsupportedOperationException("it writes no files");
    }

    @Override
    public Path logDirectory() {
        throw new UnsupportedOperationException("it writes no files");
    }
}
