package io.zookit.assembly;

import io.zookit.apacheserver.ApacheProcess;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A standalone Apache ZooKeeper with the same configuration and process control as {@link Server}. */
final class ApacheServer implements AutoCloseable {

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
        return start(directory, List.of("-Dzookeeper.jmx.log4j.disable=true"), jars(version));
    }

    /** Returns the class path prefix for a version. Version 3.9 is on the class path of the tests. */
    static String jars(String version) {
        return version.equals("3.9")
                ? ""
                : Distribution.list(Path.of("target/apache", version)).stream()
                        .map(jar -> jar.toAbsolutePath() + File.pathSeparator)
                        .collect(Collectors.joining());
    }

    /** Returns the versions with which a migration is tested. The soak profile adds older ones. */
    static List<String> versions() {
        return List.of(System.getProperty("zookit.apacheVersions", "3.9").split(","));
    }

    private static ApacheServer start(Path directory, List<String> options, String classPath, String... configuration) {
        int port = Ports.free();
        Path file = Server.writeConfiguration(directory, port, configuration);
        Running running = Running.start(directory, Map.of(), command(options, classPath, file));
        if (!ApacheProcess.awaitServing(port, running::lives)) {
            running.close();
            throw new AssertionError("Apache ZooKeeper does not serve:\n" + running.text());
        }
        return new ApacheServer(port, running);
    }

    /** Like {@link ApacheProcess#command}, with TTL znodes enabled. */
    static List<String> command(List<String> options, String classPath, Path configuration) {
        List<String> all = new ArrayList<>(List.of("-Dzookeeper.extendedTypesEnabled=true"));
        all.addAll(options);
        return ApacheProcess.command(all, classPath, configuration);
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
