package io.zookit.localserver;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.ZookitServer;
import io.zookit.status.FourLetterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A server in this process, with its data in memory. */
public final class LocalServer implements AutoCloseable {
    private final ZookitServer server;

    public LocalServer(Path directory) {
        this(directory, Map.of());
    }

    public LocalServer(Path directory, Map<String, String> settings) {
        var config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false")
                .set("plugin.transport", "selector")
                .set("plugin.storage", "memory")
                .set("plugin.auth", "world,ip,digest");
        settings.forEach(config::set);
        server = ZookitServer.start(config.build(), PluginSource.services(LocalServer.class.getClassLoader()));
    }

    public String connectString() {
        return "127.0.0.1:" + port();
    }

    public int port() {
        return server.clientAddress().getPort();
    }

    /** Returns the number of requests that the server has received. */
    public long requests() throws IOException {
        return Long.parseLong(
                FourLetterClient.send("127.0.0.1", port(), "srvr").replaceAll("(?s).*Received: (\\d+).*", "$1"));
    }

    @Override
    public void close() {
        server.close();
    }
}
