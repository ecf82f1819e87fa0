package io.zookit.assembly;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A standalone server of Apache ZooKeeper in a process of its own, to compare ours with, or on data of ours. */
final class ApacheServer implements AutoCloseable {
    private static final int ANSWER_MILLIS = 1_000;

    private final int port;
    private final Running running;

    private ApacheServer(int port, Running running) {
        this.port = port;
        this.running = running;
    }

    /** Starts a server with a stock configuration and some more lines, and waits until it serves. */
    static ApacheServer start(Path directory, String... configuration) {
        return start(directory, List.of(), "", configuration);
    }

    /** The same with a log, which other servers do without. */
    static ApacheServer startLogging(Path directory, Path logback, String... configuration) {
        return start(directory, logOptions(logback.toString()), logbackJars(), configuration);
    }

    /** Returns the Java options that make a server log with this Logback configuration, a file or a resource. */
    static List<String> logOptions(String configuration) {
        return List.of(
                "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider",
                "-Dlogback.configurationFile=" + configuration);
    }

    /** Returns the class path prefix that {@link #logOptions} needs. */
    static String logbackJars() {
        return Distribution.list(Distribution.built().lib()).stream()
                .map(Path::toString)
                .filter(jar -> jar.contains("logback-"))
                .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator));
    }

    /** A server of an older version, whose jars the build has put below {@code target/apache}. */
    static ApacheServer startVersion(String version, Path directory) {
        String jars = Distribution.list(Path.of("target/apache", version)).stream()
                .map(jar -> jar.toAbsolutePath() + File.pathSeparator)
                .collect(Collectors.joining());
        return start(directory, List.of("-Dzookeeper.jmx.log4j.disable=true"), jars);
    }

    private static ApacheServer start(Path directory, List<String> options, String classPath, String... configuration) {
        int port = Server.freePort();
        Path file = Server.writeConfiguration(directory, port, configuration);
        Running running = Running.start(directory, Map.of(), command(options, classPath, file));
        ApacheServer server = new ApacheServer(port, running);
        server.awaitServing();
        return server;
    }

    /**
     * Returns the command that starts a server.
     *
     * @param options Java options, which override the defaults
     * @param classPath a prefix for the class path of the tests
     */
    static List<String> command(List<String> options, String classPath, Path configuration) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Dzookeeper.admin.enableServer=false",
                "-Dzookeeper.extendedTypesEnabled=true"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                classPath + System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
        return command;
    }

    /** It does not say when it is ready, so it is asked until it answers; a question that comes too early it leaves open. */
    private void awaitServing() {
        long deadline = System.nanoTime() + Running.PATIENCE.toNanos();
        while (System.nanoTime() < deadline && running.lives()) {
            if (serves()) {
                return;
            }
        }
        running.close();
        throw new AssertionError("Apache ZooKeeper does not serve:\n" + running.text());
    }

    private boolean serves() {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(ANSWER_MILLIS);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.contains("Mode: standalone");
        } catch (IOException notYet) {
            return false;
        }
    }

    Running process() {
        return running;
    }

    int port() {
        return port;
    }

    String connectString() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() {
        running.close();
    }
}
