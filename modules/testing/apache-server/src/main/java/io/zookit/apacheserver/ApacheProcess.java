package io.zookit.apacheserver;

import io.zookit.memberstatus.FourLetterClient;
import io.zookit.ports.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A standalone Apache ZooKeeper server in its own process, started from the class path of the tests. */
public final class ApacheProcess implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** ZooKeeper may never respond on a connection that it accepts during startup. */
    private static final int PROBE_MILLIS = 1_000;

    private final Process process;
    private final int port;

    private ApacheProcess(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param directory for its {@code zoo.cfg}, its output and the data directory {@code data}
     * @param configuration additional lines of {@code zoo.cfg}
     */
    public static ApacheProcess start(Path directory, String... configuration) {
        return start(directory, List.of(), "", configuration);
    }

    /** Starts a server with the Java options and the class path prefix of {@link #command}. */
    public static ApacheProcess start(Path directory, List<String> options, String classPath, String... configuration) {
        int port = Ports.free();
        List<String> lines =
                new ArrayList<>(List.of("tickTime=2000", "initLimit=10", "syncLimit=5", "admin.enableServer=false"));
        lines.addAll(
                List.of("dataDir=" + directory.resolve("data"), "clientPortAddress=" + HOST, "clientPort=" + port));
        lines.addAll(List.of(configuration));
        try {
            Path file = Files.write(Files.createDirectories(directory).resolve("zoo.cfg"), lines);
            Path output = directory.resolve("apache.out");
            ProcessBuilder builder = new ProcessBuilder(command(options, classPath, file))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().keySet().retainAll(List.of("PATH", "HOME", "USER", "LANG", "LC_ALL"));
            ApacheProcess server = new ApacheProcess(builder.start(), port);
            if (!awaitServing(port, server.process::isAlive)) {
                server.close();
                throw new AssertionError("Apache ZooKeeper did not start:\n" + Files.readString(output));
            }
            return server;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Starts a server of an older version; see {@link #jars}. */
    public static ApacheProcess startVersion(String version, Path directory) {
        return start(directory, List.of("-Dzookeeper.jmx.log4j.disable=true"), jars(version));
    }

    /** Returns the versions with which a shadow and a migration under load are tested. The soak profile adds older ones. */
    public static List<String> versions() {
        return List.of(System.getProperty("zookit.apacheVersions", "3.10").split(",", -1));
    }

    /** Returns the class path prefix for a version. The tests have 3.10, and the build puts older versions below {@code target/apache}. */
    public static String jars(String version) {
        if (version.equals("3.10")) {
            return "";
        }
        try (Stream<Path> jars = Files.list(Path.of("target/apache", version))) {
            return jars.sorted()
                    .map(jar -> jar.toAbsolutePath() + File.pathSeparator)
                    .collect(Collectors.joining());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the Java options for logging with a Logback configuration, a file or a resource. Logback must be on the class path. */
    public static List<String> logOptions(String configuration) {
        return List.of(
                "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider",
                "-Dlogback.configurationFile=" + configuration);
    }

    /**
     * Returns the command that starts a server, with TTL znodes enabled.
     *
     * @param options Java options, which override the defaults
     * @param classPath a prefix for the class path of the tests
     */
    public static List<String> command(List<String> options, String classPath, Path configuration) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Dzookeeper.extendedTypesEnabled=true",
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

    private static boolean serves(int port) {
        try {
            return FourLetterClient.send(HOST, port, "srvr", null, PROBE_MILLIS).contains("Mode: ");
        } catch (IOException notListening) {
            return false;
        }
    }

    public int port() {
        return port;
    }

    public String connectString() {
        return HOST + ":" + port;
    }

    public Process process() {
        return process;
    }

    /** Waits for the exit, and returns the exit code. */
    public int exitCode() {
        return process.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue();
    }

    /** Kills the server and waits for its exit. */
    @Override
    public void close() {
        process.destroyForcibly();
        exitCode();
    }
}
