package io.zookit.differential;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.ports.Ports;
import io.zookit.server.ZookitServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An embedded Zookit server with in-memory storage, because the storage does not affect responses. If the property
 * {@code zookit.distribution} names a distribution, its server runs in a separate process instead, with the default
 * storage.
 */
final class OwnServer implements AutoCloseable {
    private static final String A_DAY_MILLIS = "86400000";

    private final InetSocketAddress address;
    private final Runnable stop;

    private OwnServer(InetSocketAddress address, Runnable stop) {
        this.address = address;
        this.stop = stop;
    }

    static OwnServer start(Path directory, Map<String, String> settings) throws IOException {
        String distribution = System.getProperty("zookit.distribution");
        if (distribution != null) {
            return startProcess(Path.of(distribution), directory, settings);
        }
        Config.Builder config = Config.builder().dataDir(directory.resolve("zookit"));
        settings.forEach(config::set);
        config.set("plugin.storage", "memory");
        config.set("znode.container.checkIntervalMs", A_DAY_MILLIS);
        ZookitServer server =
                ZookitServer.start(config.build(), PluginSource.services(OwnServer.class.getClassLoader()));
        return new OwnServer(server.clientAddress(), server::close);
    }

    private static OwnServer startProcess(Path distribution, Path directory, Map<String, String> settings)
            throws IOException {
        int port = Ports.free();
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + directory.resolve("zookit"),
                "clientPort=" + port,
                "forceSync=no",
                "admin.enableServer=false",
                "znode.container.checkIntervalMs=" + A_DAY_MILLIS));
        settings.forEach((key, value) -> lines.add(key + "=" + value));
        Path file = Files.write(directory.resolve("zookit.cfg"), lines);
        Path output = directory.resolve("zookit.out");
        ProcessBuilder builder = new ProcessBuilder(
                        distribution.resolve("bin/zkServer.sh").toString(), "start-foreground", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        Process process = builder.start();
        Runnable stop = () -> process.destroyForcibly().onExit().join();
        if (!ApacheProcess.awaitServing(port, process::isAlive)) {
            stop.run();
            throw new IOException(distribution + " did not start:\n" + Files.readString(output));
        }
        return new OwnServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), stop);
    }

    InetSocketAddress address() {
        return address;
    }

    @Override
    public void close() {
        stop.run();
    }
}
