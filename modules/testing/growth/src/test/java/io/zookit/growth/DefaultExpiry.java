package io.zookit.growth;

import io.zookit.session.buckets.BucketExpiryProvider;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.spi.session.SessionExpiry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** Creates the session expiry of the standard distribution, which reads only its interval from its context. */
final class DefaultExpiry implements PluginContext, Settings {
    static final int INTERVAL_MILLIS = 2_000;

    private DefaultExpiry() {}

    static SessionExpiry create() {
        return new BucketExpiryProvider().create(new DefaultExpiry());
    }

    @Override
    public Settings settings() {
        return this;
    }

    @Override
    public long number(String name, long min, long max) {
        return INTERVAL_MILLIS;
    }

    @Override
    public Optional<String> text(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean flag(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SettingException invalid(String name, String expected) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ServerClock clock() {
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

    @Override
    public Path dataDirectory() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path logDirectory() {
        throw new UnsupportedOperationException();
    }
}
