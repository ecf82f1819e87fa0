package io.zookit.localserver;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.memberstatus.FourLetterClient;
import io.zookit.server.ZookitServer;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.consensus.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A server in this process, on the loopback address. It can be stopped and started repeatedly. */
public class LocalServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final Map<String, String> settings = new LinkedHashMap<>();
    private PluginSource plugins;
    private volatile @Nullable ZookitServer running;

    /** Starts a server with its data in memory. */
    public LocalServer(Path directory) {
        this(directory, Map.of());
    }

    /** Starts a server with its data in memory, with the plugins on the class path and the given ones. */
    public LocalServer(Path directory, Map<String, String> overrides, PluginProvider<?>... more) {
        this(
                directory,
                PluginSource.several(
                        PluginSource.services(LocalServer.class.getClassLoader()),
                        new PluginSource.Instances(List.of(more))));
        settings.put("admin.enableServer", "false");
        settings.put("plugin.transport", "selector");
        settings.put("plugin.storage", "memory");
        settings.put("plugin.auth", "world,ip,digest");
        settings.putAll(overrides);
        running = ZookitServer.start(Config.of(settings), plugins);
    }

    protected LocalServer(Path dataDir, PluginSource plugins) {
        this.plugins = plugins;
        settings.put("dataDir", dataDir.toAbsolutePath().toString());
        settings.put("clientPortAddress", HOST);
    }

    /** Returns a server with the default configuration, which is not started yet. */
    public static LocalServer stopped(Path dataDir, PluginSource plugins) {
        return new LocalServer(dataDir, plugins);
    }

    /** Sets a key for the next start, or removes it if the value is null. */
    public LocalServer set(String key, @Nullable Object value) {
        settings.compute(key, (name, old) -> value == null ? null : value.toString());
        return this;
    }

    protected final Map<String, String> settings() {
        return Collections.unmodifiableMap(settings);
    }

    protected final PluginSource plugins() {
        return plugins;
    }

    /** Replaces the plugins from the next start on. */
    protected final void usePlugins(PluginSource other) {
        plugins = other;
    }

    /** Returns the configuration for the next start. */
    protected Config startupConfig() {
        return Config.of(settings);
    }

    /** Starts the server. An ensemble member serves only once it has a leader. */
    public LocalServer start() {
        running = ZookitServer.start(startupConfig(), plugins);
        return this;
    }

    public LocalServer awaitServing() {
        await("server " + port() + " to serve", () -> role() != Role.LOOKING);
        return this;
    }

    /** Returns the role, which is LOOKING while the server is stopped. */
    public Role role() {
        ZookitServer server = running;
        return server == null ? Role.LOOKING : server.role();
    }

    /** Returns whether the server has stopped by itself. */
    public boolean hasFailed() {
        ZookitServer server = running;
        return server != null && server.isStopped();
    }

    public String connectString() {
        return HOST + ":" + port();
    }

    /** Returns the configured client port, or else the free port that the running server has taken. */
    public int port() {
        String configured = settings.get("clientPort");
        return configured != null
                ? Integer.parseInt(configured)
                : Objects.requireNonNull(running).clientAddress().getPort();
    }

    /** Returns the response to a four-letter command. */
    public String command(String name) {
        try {
            return FourLetterClient.send(HOST, port(), name);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the number of requests that the server has received. */
    public long requests() {
        return Long.parseLong(command("srvr").replaceAll("(?s).*Received: (\\d+).*", "$1"));
    }

    /** Polls a condition. The timeout only ends a test that hangs. */
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                throw new AssertionError("gave up waiting for " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    /** Stops the server, unless it is stopped. */
    public void stop() {
        ZookitServer server = running;
        if (server != null) {
            server.close();
            running = null;
        }
    }

    @Override
    public void close() {
        stop();
    }
}
