package io.zookit.storagehost;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** The context of a storage plugin that needs only its directories and the clock. */
record DirectoryContext(Path dataDirectory, Path logDirectory) implements PluginContext {
    @Override
    public ServerClock clock() {
        return ServerClock.system();
    }

    @Override
    public Settings settings() {
        throw new UnsupportedOperationException();
    }

    @Override
    public RandomGenerator random() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ThreadFactory threads(String role) {
        throw new UnsupportedOperationException();
    }
}
