package io.zookit.benchmarks;

import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The command that starts a server process. In the arguments and environment, {@code {config}} is replaced with the
 * generated configuration file, {@code {directory}} with its directory, and {@code {port}} with the client port. A launcher script must {@code exec} the
 * server, because CPU time is read from the process started here.
 *
 * @param name the name used in tables
 * @param words the command and its arguments
 * @param environment variables added to the caller's environment
 * @param settings configuration keys that take precedence over those of the trial
 */
record ServerCommand(String name, List<String> words, Map<String, String> environment, Map<String, String> settings) {
    static final String APACHE = "apache";
    static final String NULL = "null";
    static final String ZOOKIT = "zookit";

    /** Ends the name of a Zookit distribution whose clients connect through its gateway. */
    static final String GATEWAY_SUFFIX = "+gateway";

    private static final String APACHE_MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /** Makes defensive copies. */
    ServerCommand {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
        settings = Map.copyOf(settings);
    }

    private ServerCommand(String name, List<String> words, Map<String, String> environment) {
        this(name, words, environment, Map.of());
    }

    /** Parses {@code name=command line}, with arguments separated by spaces. */
    static ServerCommand parse(String text) {
        int split = text.indexOf('=');
        if (split < 1) {
            throw new IllegalArgumentException("'%s' is not of the form name=command".formatted(text));
        }
        List<String> words = List.of(text.substring(split + 1).trim().split(" +", -1));
        return new ServerCommand(text.substring(0, split), words, Map.of());
    }

    /** Apache ZooKeeper from the jars of a class path. */
    static ServerCommand apache(String classPath, JavaProgram java, List<String> javaOptions) {
        List<String> words = new ArrayList<>();
        words.add(java.program("java").toString());
        words.addAll(javaOptions);
        words.addAll(List.of("-cp", classPath, APACHE_MAIN, "{config}"));
        return new ServerCommand(APACHE, words, Map.of());
    }

    /** The {@link NullServer}, from the classes of this program. */
    static ServerCommand nullServer(JavaProgram java, List<String> javaOptions) {
        URL classes = NullServer.class.getProtectionDomain().getCodeSource().getLocation();
        List<String> words = new ArrayList<>();
        words.add(java.program("java").toString());
        words.addAll(javaOptions);
        words.addAll(List.of(
                "-cp", Path.of(URI.create(classes.toString())).toString(), NullServer.class.getName(), "{config}"));
        return new ServerCommand(NULL, words, Map.of());
    }

    /** Returns a copy with another name. */
    ServerCommand named(String otherName) {
        return new ServerCommand(otherName, words, environment, settings);
    }

    /** Zookit from its distribution, started by its own script. */
    static ServerCommand zookit(Path distribution, JavaProgram java, List<String> javaOptions) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("JAVA_HOME", java.home().toString());
        environment.put("SERVER_JVMFLAGS", String.join(" ", javaOptions));
        environment.put("JVMFLAGS", "");
        environment.put("JMXDISABLE", "true");
        environment.put("ZOO_LOG_DIR", "{directory}/logs");
        environment.put("ZOO_LOG4J_PROP", "WARN,CONSOLE");
        String script = distribution.resolve("bin/zkServer.sh").toString();
        return new ServerCommand(ZOOKIT, List.of(script, "start-foreground", "{config}"), environment);
    }

    /** Returns whether the command starts a Zookit distribution. */
    boolean isZookit() {
        return environment.containsKey("SERVER_JVMFLAGS");
    }

    /** Returns whether the command starts Apache ZooKeeper, with any transport. */
    boolean isApache() {
        return words.contains(APACHE_MAIN);
    }

    /** Returns a copy that logs at the level INFO, and writes its collections and safepoints to a file of its directory. */
    ServerCommand withLogs(String jvmLog) {
        ServerCommand logging = withJavaOptions(
                List.of("-Xlog:async", "-Xlog:gc,safepoint:file={directory}/" + jvmLog + ":time,tags:filecount=0"));
        return isZookit()
                ? logging.with(name, "ZOO_LOG4J_PROP", "INFO,CONSOLE")
                : logging.withJavaOptions(List.of("-Dbenchmark.log.level=INFO"));
    }

    /** Returns the command that runs another script of this Zookit distribution in the same environment. */
    ServerCommand script(String script, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(words.get(0)).resolveSibling(script).toString());
        command.addAll(List.of(arguments));
        return new ServerCommand(name, command, environment);
    }

    /** Returns a copy with another name and an additional environment variable. */
    ServerCommand with(String otherName, String variable, String value) {
        Map<String, String> more = new LinkedHashMap<>(environment);
        more.put(variable, value);
        return new ServerCommand(otherName, words, more, settings);
    }

    /**
     * Returns a copy with additional JVM options, which take precedence.
     *
     * @throws IllegalArgumentException if the command is neither a Zookit distribution nor {@code java -cp}
     */
    ServerCommand withJavaOptions(List<String> options) {
        String flags = environment.get("SERVER_JVMFLAGS");
        if (flags != null) {
            return with(name, "SERVER_JVMFLAGS", flags + " " + String.join(" ", options));
        }
        if (!words.contains("-cp")) {
            throw new IllegalArgumentException("cannot add JVM options to " + name + ": its command has no -cp");
        }
        List<String> more = new ArrayList<>(words);
        more.addAll(words.indexOf("-cp"), options);
        return new ServerCommand(name, more, environment, settings);
    }

    /** Returns a copy with an additional configuration key. */
    ServerCommand withSetting(String key, String value) {
        Map<String, String> more = new LinkedHashMap<>(settings);
        more.put(key, value);
        return new ServerCommand(name, words, environment, more);
    }

    /** Returns the process builder for a site. */
    ProcessBuilder at(ServerResources resources) {
        ProcessBuilder builder = new ProcessBuilder(
                words.stream().map(word -> filled(word, resources)).toList());
        Map<String, String> variables = builder.environment();
        // Remove server settings inherited from the caller's shell, which would affect only one of the compared
        // servers.
        variables.keySet().removeIf(name -> name.startsWith("ZOO") || name.startsWith("ZK_"));
        environment.forEach((name, value) -> variables.put(name, filled(value, resources)));
        return builder.directory(resources.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(resources.output().toFile()));
    }

    private static String filled(String text, ServerResources resources) {
        return text.replace("{config}", resources.config().toString())
                .replace("{directory}", resources.directory().toString())
                .replace("{port}", Integer.toString(resources.address().getPort()));
    }
}
