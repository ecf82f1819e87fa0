package io.zookit.backup;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.ZookitServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** A server in this process, with its data in memory, which refuses what is above a hard quota. */
final class LocalServer implements AutoCloseable {
    private final ZookitServer server;

    LocalServer(Path directory) {
        this(directory, false);
    }

    LocalServer(Path directory, boolean withTtl) {
        this(directory, withTtl, Map.of());
    }

    LocalServer(Path directory, boolean withTtl, Map<String, String> settings) {
        var config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false")
                .set("extendedTypesEnabled", Boolean.toString(withTtl))
                .set("enforceQuota", "true")
                .set("plugin.transport", "selector")
                .set("plugin.storage", "memory")
                .set("plugin.auth", "world,ip,digest");
        settings.forEach(config::set);
        server = ZookitServer.start(config.build(), PluginSource.services(LocalServer.class.getClassLoader()));
    }

    String connectString() {
        return "127.0.0.1:" + server.clientAddress().getPort();
    }

    /** Returns the number of requests that the server has received. */
    long requests() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.clientAddress().getPort())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return Long.parseLong(text.replaceAll("(?s).*Received: (\\d+).*", "$1"));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
