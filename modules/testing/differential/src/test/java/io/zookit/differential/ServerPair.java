package io.zookit.differential;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.kernel.PluginSource;
import io.zookit.localserver.LocalServer;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Two fresh standalone servers with the same configuration: Zookit in this process, and Apache ZooKeeper in a separate one. Zookit keeps its data
 * in memory, because the storage does not affect responses. The property {@code zookit.distribution} selects a distribution's server instead.
 */
final class ServerPair implements AutoCloseable {
    /** The minimum session timeout. */
    static final int SESSION_TIMEOUT_MILLIS_MIN = 100_000;

    /** The superuser's credentials. */
    static final String SUPER_CREDENTIALS = "super:test";

    /** The digest identity for {@link #SUPER_CREDENTIALS}. */
    private static final String SUPER_DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private static final String A_DAY_MILLIS = "86400000";

    private final Path directory;
    private final ApacheProcess apache;
    private Runnable stopOurs = () -> {};
    private int port;

    private ServerPair(Path directory, ApacheProcess apache) {
        this.directory = directory;
        this.apache = apache;
    }

    /** @param extendedTypes whether TTL znodes are enabled */
    static ServerPair start(boolean extendedTypes) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("zookit-differential-");
        Map<String, String> settings = settings(extendedTypes);
        ApacheProcess apache = ApacheProcess.start(
                directory.resolve("apache"),
                List.of("-Dfile.encoding=UTF-8", "-Dznode.container.checkIntervalMs=" + A_DAY_MILLIS),
                "",
                lines(settings));
        ServerPair pair = new ServerPair(directory, apache);
        try {
            pair.startOurs(settings);
            return pair;
        } catch (IOException | RuntimeException | Error failure) {
            pair.close();
            throw failure;
        }
    }

    private void startOurs(Map<String, String> settings) throws IOException {
        String distribution = System.getProperty("zookit.distribution");
        port = Ports.free();
        settings.put("clientPort", Integer.toString(port));
        settings.put("znode.container.checkIntervalMs", A_DAY_MILLIS);
        if (distribution == null) {
            LocalServer server = LocalServer.stopped(
                    directory.resolve("zookit"),
                    PluginSource.services(getClass().getClassLoader()));
            settings.forEach(server::set);
            stopOurs = server.set("plugin.storage", "memory")
                    .set("plugin.transport", "netty")
                    .start()::close;
            return;
        }
        settings.putAll(Map.of("dataDir", directory.resolve("zookit").toString(), "admin.enableServer", "false"));
        Path file = Files.write(directory.resolve("zookit.cfg"), List.of(lines(settings)));
        Path output = directory.resolve("zookit.out");
        ProcessBuilder builder = new ProcessBuilder(
                        distribution + "/bin/zkServer.sh", "start-foreground", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        Process process = builder.start();
        stopOurs = () -> process.destroyForcibly().onExit().join();
        if (!ApacheProcess.awaitServing(port, process::isAlive)) {
            throw new IOException(distribution + " did not start:\n" + Files.readString(output));
        }
    }

    private static String[] lines(Map<String, String> settings) {
        return settings.entrySet().stream().map(Object::toString).toArray(String[]::new);
    }

    /** Returns settings that prevent background changes: no session expires, and no container is removed. */
    private static Map<String, String> settings(boolean extendedTypes) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("clientPortAddress", "127.0.0.1");
        settings.put("forceSync", "no");
        settings.put("tickTime", "2000");
        settings.put("minSessionTimeout", Integer.toString(SESSION_TIMEOUT_MILLIS_MIN));
        settings.put("maxSessionTimeout", "200000");
        settings.put("maxClientCnxns", "0");
        settings.put("extendedTypesEnabled", Boolean.toString(extendedTypes));
        settings.put("DigestAuthenticationProvider.superDigest", SUPER_DIGEST);
        return settings;
    }

    InetSocketAddress ours() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    InetSocketAddress theirs() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), apache.port());
    }

    @Override
    public void close() throws IOException {
        stopOurs.run();
        apache.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
