package io.zookit.assembly;

import io.zookit.status.FourLetterClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** A server of the distribution in a directory of its own, in the foreground of a process. */
final class Server implements AutoCloseable {
    /** What the server prints once it answers clients. */
    static final String READY = "(?i)\\bready\\b";

    private final Distribution distribution;
    private final Path directory;
    private final int port;
    private Running running;
    private GatewayProcess gateway;

    private Server(Distribution distribution, Path directory, int port, Running running) {
        this.distribution = distribution;
        this.directory = directory;
        this.port = port;
        this.running = running;
    }

    /** Starts a server with a stock configuration and some more lines, and waits until it is ready. */
    static Server start(Distribution distribution, Path directory, String... configuration)
            throws InterruptedException {
        return start(distribution, directory, Map.of(), configuration);
    }

    /** The same with an environment for its first process. */
    static Server start(
            Distribution distribution, Path directory, Map<String, String> environment, String... configuration)
            throws InterruptedException {
        int port = Ports.free();
        writeConfiguration(directory, port, configuration);
        Server server = new Server(distribution, directory, port, launch(distribution, directory, environment));
        server.running.awaitLine(READY);
        if (GatewayProcess.isRequested()) {
            server.gateway = new GatewayProcess(directory, server.connectString(), List.of("jute.maxbuffer=8000000"));
        }
        return server;
    }

    /** As {@link #start}, but clients come by TLS alone: {@link #port} is the port for that. */
    static Server startForTls(Distribution distribution, Path directory, String... configuration)
            throws InterruptedException, IOException {
        return startForTls(distribution, directory, Map.of(), configuration);
    }

    /** The same with an environment for its first process. */
    static Server startForTls(
            Distribution distribution, Path directory, Map<String, String> environment, String... configuration)
            throws InterruptedException, IOException {
        int port = Ports.free();
        Path file = writeConfiguration(directory, port, configuration);
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.removeIf(line -> line.startsWith("clientPort"));
        lines.addAll(List.of("secureClientPort=" + port, "secureClientPortAddress=127.0.0.1"));
        Files.write(file, lines);
        Server server = new Server(distribution, directory, port, launch(distribution, directory, environment));
        server.running.awaitLine(READY);
        return server;
    }

    /** A server that is expected to refuse: started like any other, but the test does not wait for it to be ready. */
    static Running refused(Distribution distribution, Path directory, String... configuration) {
        writeConfiguration(directory, Ports.free(), configuration);
        return launch(distribution, directory);
    }

    /** Writes {@code zoo.cfg} as people have it, with the data beside it. */
    static Path writeConfiguration(Path directory, int port, String... more) {
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + directory.resolve("data"),
                "clientPortAddress=127.0.0.1",
                "clientPort=" + port));
        lines.addAll(List.of(more));
        if (lines.stream().noneMatch(line -> line.startsWith("admin."))) {
            // Its port is the same for every server.
            lines.add("admin.enableServer=false");
        }
        try {
            Files.createDirectories(directory);
            return Files.write(directory.resolve("zoo.cfg"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Running launch(Distribution distribution, Path directory) {
        return launch(distribution, directory, Map.of());
    }

    private static Running launch(Distribution distribution, Path directory, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        return Running.start(
                directory,
                all,
                List.of(
                        distribution.script().toString(),
                        "start-foreground",
                        directory.resolve("zoo.cfg").toString()));
    }

    /** Starts the same server again after its end. */
    void restart() throws InterruptedException {
        running.exitCode();
        running = launch(distribution, directory);
        running.awaitLine(READY);
    }

    Running process() {
        return running;
    }

    Path data() {
        return directory.resolve("data");
    }

    int port() {
        return port;
    }

    String connectString() {
        return gateway == null ? "127.0.0.1:" + port : gateway.connectString();
    }

    /** The answer to a four-letter word. */
    static String word(int port, String word) throws IOException {
        return FourLetterClient.send("127.0.0.1", port, word, null, (int) Running.PATIENCE.toMillis());
    }

    @Override
    public void close() {
        running.close();
        if (gateway != null) {
            gateway.close();
        }
    }
}
