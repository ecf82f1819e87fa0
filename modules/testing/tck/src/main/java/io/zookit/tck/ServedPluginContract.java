package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract test for a plugin of any kind in a real server: the server loads the built directory, serves clients and
 * shuts down on request. Unlike in class path tests, the plugin can access only the libraries that it bundles.
 *
 * <p>The server runs in a separate process with the plugin selected, and listens on a free port of 127.0.0.1. The
 * directory exists only after the package phase, so run this as an integration test. It requires
 * {@code io.zookit:zookit-junit}, which supplies the server, as a test dependency. Storage plugins should extend
 * {@link ServedStorageContract} instead.
 */
public abstract class ServedPluginContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(30));

    private static final int ZNODES = 100;

    @TempDir
    Path home = Path.of("");

    /** Constructor for subclasses. */
    protected ServedPluginContract() {}

    /** Returns the directory as it would be installed under {@code plugins/}, such as {@code target/plugin}. */
    protected abstract Path pluginDirectory();

    /** Returns additional {@code zoo.cfg} keys, such as plugin settings that have no default. For a storage codec or wrapper, include
     * the keys that select it with the storage {@code files}, which must be a test dependency. */
    protected Map<String, String> configuration() {
        return Map.of();
    }

    interface Requests {
        void send(MinimalClient client) throws IOException;
    }

    /** Sends requests in a new session. If the connection fails, the test fails with the server's reason. */
    final void withClient(ServerProcess server, Requests requests) throws IOException {
        try (MinimalClient client = new MinimalClient(connect(server.port()))) {
            requests.send(client);
        } catch (IOException lost) {
            throw new RuleViolation(
                    "the connection to the server failed with " + lost + ". " + server.failure(),
                    "Correct the error that the server reports, here or in the output of this test.",
                    lost);
        }
    }

    /**
     * Connects a client to the server. Override this for a transport that does not use TCP.
     *
     * @param clientPort the client port on 127.0.0.1
     */
    protected ClientLink connect(int clientPort) throws IOException {
        return ClientLink.tcp(new InetSocketAddress(InetAddress.getLoopbackAddress(), clientPort));
    }

    /**
     * Hook for checking the plugin's behavior in the running server. Called once, before the server is stopped.
     *
     * @param clientPort the client port on 127.0.0.1
     */
    protected void whileItServes(int clientPort) throws Exception {}

    private void installPlugins() throws IOException {
        Path plugin = pluginDirectory().toAbsolutePath();
        PluginPackagingContract.requireBuilt(plugin);
        ServerProcess.install(plugin, home, configuration());
    }

    final ServerProcess startedOrNot() throws IOException {
        if (!Files.exists(home.resolve("plugins"))) {
            installPlugins();
        }
        return ServerProcess.start(home, configuration());
    }

    final ServerProcess start() throws IOException {
        ServerProcess server = startedOrNot();
        RuleViolation.require(
                server.isReady(),
                "the server has not started: " + server.output(),
                "Correct the error in this output. Return required settings from configuration(), and bundle each library.");
        return server;
    }

    @Test
    @Remedy("Pass the clients' data on unchanged, and let close() return without throwing. Check whileItServes().")
    void aServerServesWithThePluginAndStopsCleanly() throws Exception {
        try (ServerProcess server = start()) {
            withClient(server, client -> {
                for (int i = 0; i < ZNODES; i++) {
                    client.create("/served-" + i, LogRecords.record(i, i));
                }
                for (int i = 0; i < ZNODES; i++) {
                    client.awaitCreated();
                }
                for (int i = 0; i < ZNODES; i++) {
                    assertArrayEquals(LogRecords.record(i, i), client.read("/served-" + i), "the data of /served-" + i);
                }
            });
            whileItServes(server.port());
            assertEquals(0, server.stop(), "the exit code after a clean shutdown. " + server.failure());
        }
    }
}
