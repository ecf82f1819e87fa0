package io.zookit.junit;

import io.zookit.config.Config;
import io.zookit.server.ZookitServer;
import io.zookit.spi.consensus.Role;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One test server, which keeps its data and its address across restarts. Thread-safe. */
final class TestServer implements Servers {
    private static final String CLIENT_PORT = "clientPort";
    private static final String SECURE_CLIENT_PORT = "secureClientPort";
    private static final String WHITELIST = "4lw.commands.whitelist";
    private static final String NONE = "0";
    private static final String HOST = "127.0.0.1";

    private final Map<String, String> settings;
    private final TestPlugins plugins;
    private final TemporaryDirectory directory;
    private volatile Optional<ZookitServer> running = Optional.empty();
    private volatile int port;
    private boolean readsSystemProperties;

    /**
     * @param settings the {@code zoo.cfg} keys and values
     * @param plugins the server's plugins, through which a test controls it
     * @param directory the data directory, which is deleted on close
     */
    TestServer(Map<String, String> settings, TestPlugins plugins, TemporaryDirectory directory) {
        this.settings = Map.copyOf(settings);
        this.plugins = plugins;
        this.directory = directory;
    }

    /** Makes every later start apply the system properties that are set at that time. */
    synchronized void readSystemProperties() {
        readsSystemProperties = true;
    }

    /**
     * Returns the plugins of the running server.
     *
     * @throws IllegalStateException if the server is not running
     */
    TestPlugins plugins() {
        if (!isRunning()) {
            throw new IllegalStateException("the server is stopped. Call start() first.");
        }
        return plugins;
    }

    /** Returns whether the server was started and has not stopped since, on request or by itself. */
    boolean isRunning() {
        return running.filter(server -> !server.isStopped()).isPresent();
    }

    /** Returns the server's role, or LOOKING while it is stopped. */
    Role role() {
        return running.map(ZookitServer::role).orElse(Role.LOOKING);
    }

    /**
     * Starts the server, unless it is running. The first start uses a free port and later starts reuse it, so that
     * clients can reconnect.
     */
    @Override
    public synchronized void start() {
        if (isRunning()) {
            return;
        }
        Config.Builder config = Config.builder().dataDir(directory.path());
        if (readsSystemProperties) {
            config.systemProperties(Config.processProperties());
        }
        if (config.build().entry(WHITELIST).isEmpty()) {
            // As in Curator's TestingServer.
            config.set(WHITELIST, "*");
        }
        boolean isSecure = !settings.getOrDefault(SECURE_CLIENT_PORT, NONE).equals(NONE);
        if (isSecure) {
            config.set("secureClientPortAddress", HOST);
        }
        // If only a secure port is set, no plaintext port is opened. The secure port always comes from the settings.
        boolean isPlain = !isSecure || settings.containsKey(CLIENT_PORT);
        if (isPlain) {
            config.set("clientPortAddress", HOST);
        }
        settings.forEach(config::set);
        if (isPlain && port != 0) {
            config.set(CLIENT_PORT, port);
        }
        ZookitServer started = ZookitServer.start(config.build(), plugins.source());
        running = Optional.of(started);
        port = started.clientAddress().getPort();
    }

    /** Stops the server and keeps its data. */
    synchronized void stop() {
        Optional<ZookitServer> last = running;
        running = Optional.empty();
        last.ifPresent(ZookitServer::close);
    }

    /** Closes all client connections and returns their number. */
    int cutConnections() {
        return plugins().transport().cut();
    }

    /** Expires a session of a standalone server, and waits until it is closed. */
    void expire(long sessionId) {
        EarlyExpiry expiry = plugins().expiry();
        Polling.await(expiry.begun(), () -> "the server has not started tracking sessions");
        CompletableFuture<Void> end =
                expiry.expire(sessionId).orElseThrow(() -> EarlyExpiry.noSuchSession(sessionId, "the server has"));
        Polling.await(end, () -> EarlyExpiry.hasNotEnded(sessionId));
    }

    /** Returns the connect string, which remains valid while the server is stopped. */
    String connectString() {
        return HOST + ":" + port;
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            directory.close();
        }
    }
}
