package io.zookit.apacheserver;

import io.zookit.status.FourLetterClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** An Apache ZooKeeper server in its own process, started from the class path of the tests. */
public final class ApacheProcess implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** ZooKeeper may never respond on a connection that it accepts during startup. */
    private static final int PROBE_MILLIS = 1_000;

    private final Process process;
    private final int port;
    private final Path output;

    /**
     * Starts a server, without waiting until it serves.
     *
     * @param directory for its configuration, data and output
     * @param configuration additional lines of {@code zoo.cfg}
     */
    public ApacheProcess(Path directory, long id, int port, String configuration, String... javaOptions) {
        this.port = port;
        this.output = directory.resolve("output.txt");
        try {
            Files.writeString(Files.createDirectories(directory).resolve("myid"), Long.toString(id));
            Path file = Files.write(
                    directory.resolve("zoo.cfg"),
                    List.of("dataDir=" + directory, "clientPort=" + port, "clientPortAddress=" + HOST, configuration));
            ProcessBuilder builder = new ProcessBuilder(command(List.of(javaOptions), "", file))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().keySet().retainAll(List.of("PATH", "HOME", "USER", "LANG", "LC_ALL"));
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Returns the command that starts a server.
     *
     * @param options Java options, which override the defaults
     * @param classPath a prefix for the class path of the tests
     */
    public static List<String> command(List<String> options, String classPath, Path configuration) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Dzookeeper.admin.enableServer=false"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                classPath + System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
        return command;
    }

    /** Waits until a server serves, and returns false if it exits or times out. Opens no session, which would use a zxid. */
    public static boolean awaitServing(int port, BooleanSupplier alive) {
        long start = System.nanoTime();
        while (alive.getAsBoolean() && System.nanoTime() - start < STARTUP_NANOS) {
            if (serves(port)) {
                return true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }

    /** Waits until this server serves, and kills it if it does not. */
    public void awaitServing() throws IOException {
        if (!awaitServing(port, process::isAlive)) {
            close();
            throw new IOException("Apache ZooKeeper did not start:\n" + output());
        }
    }

    private static boolean serves(int port) {
        try {
            return FourLetterClient.send(HOST, port, "srvr", null, PROBE_MILLIS).contains("Mode: ");
        } catch (IOException notListening) {
            return false;
        }
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    public String connectString() {
        return HOST + ":" + port;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns what the server has printed so far. */
    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Kills the server and waits for its exit. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().orTimeout(30, TimeUnit.SECONDS).join();
    }
}
