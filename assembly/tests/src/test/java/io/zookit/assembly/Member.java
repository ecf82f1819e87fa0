package io.zookit.assembly;

import io.zookit.status.FourLetterClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member of an ensemble: a directory and its ports, and at times a process, of our server or of Apache's. It can be killed, stopped,
 * emptied, and be exchanged for the other kind.
 */
final class Member implements AutoCloseable {
    private static final int ANSWER_MILLIS = 5_000;

    /** Whose server it is. */
    enum Kind {
        OURS,
        APACHE
    }

    private final int id;
    private final Path directory;
    private final int clientPort = Ports.free();
    private final int quorumPort = Ports.free();
    private final int electionPort = Ports.free();
    private volatile Kind kind;
    private List<String> options = List.of();
    private Distribution distribution;
    private Map<String, String> environment = Map.of();
    private Optional<ProductionSecurity> production = Optional.empty();
    private boolean apacheLogs;
    private String apacheJars = "";
    private boolean paused;
    private boolean stopped;
    private Running running;
    /** What earlier processes have said. */
    private String past = "";

    Member(Distribution distribution, int id, Kind kind, Path directory) {
        this.distribution = distribution;
        this.id = id;
        this.kind = kind;
        this.directory = directory;
    }

    int id() {
        return id;
    }

    Kind kind() {
        return kind;
    }

    /** The line by which a reconfiguration names this server. */
    String line(String role, int port) {
        return "server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d".formatted(id, quorumPort, electionPort, role, port);
    }

    int clientPort() {
        return clientPort;
    }

    int quorumPort() {
        return quorumPort;
    }

    int electionPort() {
        return electionPort;
    }

    Path data() {
        return directory.resolve("data");
    }

    /** Its configuration, as the last start or the server itself has written it. */
    Path configuration() {
        return directory.resolve(production.isPresent() ? "etc/zoo.cfg" : "zoo.cfg");
    }

    String connectString() {
        return "127.0.0.1:" + clientPort;
    }

    Running process() {
        return running;
    }

    boolean lives() {
        return running != null && running.lives();
    }

    /** Returns whether the process has ended although no test has stopped or killed it. */
    boolean exitedByItself() {
        return running != null && !stopped && !running.lives();
    }

    boolean isPaused() {
        return paused;
    }

    /** The next process has these options of Java. */
    void startsWith(List<String> more) {
        options = more;
    }

    /** Sets additional environment variables for the next process. */
    void environment(Map<String, String> variables) {
        environment = variables;
    }

    /** Gives the member only a TLS port, a separate log directory and a configuration that it cannot write. Call before its first start. */
    void useProduction(ProductionSecurity security) {
        production = Optional.of(security);
    }

    /** Opens a session on this member. */
    Client connect() throws Exception {
        return production.isPresent()
                ? production.get().connect(connectString(), Client.SESSION_TIMEOUT_MILLIS)
                : Client.connect(connectString());
    }

    /** Sets the distribution of the next Zookit process. */
    void runs(Distribution other) {
        distribution = other;
    }

    /** Returns whether the member runs this build, and not ZooKeeper or another distribution. */
    boolean runsThisBuild() {
        return kind == Kind.OURS && distribution.equals(Distribution.built());
    }

    /** Selects the version of the next Apache ZooKeeper process; see {@link ApacheServer#jars}. */
    void apacheVersion(String version) {
        apacheJars = ApacheServer.jars(version);
    }

    /** Makes an Apache ZooKeeper process write a log, which it otherwise omits to save time. */
    void enableApacheLog() {
        apacheLogs = true;
    }

    /** The next process is one of this kind. */
    void becomes(Kind other) {
        kind = other;
    }

    /** Starts a process, and does not wait for it. */
    void start(List<String> configuration) throws IOException {
        startAs(Integer.toString(id), configuration);
    }

    /** Starts a process that is told to be another member; with no number at all if that is empty. */
    void startAs(String number, List<String> configuration) throws IOException {
        String port = production.isPresent() ? "secureClientPort" : "clientPort";
        List<String> lines = new ArrayList<>(
                List.of("dataDir=" + data(), port + "Address=127.0.0.1", port + "=" + clientPort, "maxClientCnxns=0"));
        lines.addAll(configuration);
        createDirectories();
        Files.deleteIfExists(data().resolve("myid"));
        if (!number.isEmpty()) {
            Files.writeString(data().resolve("myid"), number);
        }
        if (production.isPresent()) {
            lines.add("dataLogDir=" + log());
            lines.addAll(production.get().lines());
        }
        Files.write(configuration(), lines);
        protectConfiguration(true);
        startAgain();
    }

    private Path log() {
        return directory.resolve("log");
    }

    private void createDirectories() throws IOException {
        Files.createDirectories(data());
        if (production.isPresent()) {
            for (Path each : List.of(
                    data().resolve("version-2"),
                    log().resolve("version-2"),
                    configuration().getParent())) {
                Files.createDirectories(each);
            }
        }
    }

    private void protectConfiguration(boolean readOnly) {
        if (production.isPresent()) {
            configuration().toFile().setWritable(!readOnly);
            configuration().getParent().toFile().setWritable(!readOnly);
        }
    }

    /** Starts a process with the files as they are: a server may have written to them. */
    void startAgain() throws IOException {
        Path file = configuration();
        past = text();
        running = kind == Kind.OURS ? ours(file) : apache(file);
        paused = false;
        stopped = false;
    }

    private Running ours(Path file) throws IOException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        variables.put(
                "SERVER_JVMFLAGS", "-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 " + String.join(" ", options));
        List<String> command = new ArrayList<>();
        if (production.isPresent() && Files.getAttribute(directory, "unix:uid").equals(0)) {
            // Like any other user, root then cannot write a read-only file.
            command.addAll(List.of("setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"));
        }
        command.addAll(List.of(distribution.script().toString(), "start-foreground", file.toString()));
        return Running.start(directory, variables, command);
    }

    private Running apache(Path file) {
        List<String> all =
                new ArrayList<>(List.of("-Xmx256m", "-XX:+UseSerialGC", "-Dzookeeper.jmx.log4j.disable=true"));
        if (apacheLogs) {
            all.addAll(ApacheServer.logOptions("io/zookit/assembly/apache-logback.xml"));
        }
        all.addAll(options);
        return Running.start(
                directory,
                environment,
                ApacheServer.command(all, apacheJars + (apacheLogs ? ApacheServer.logbackJars() : ""), file));
    }

    /** What it says it is: {@code leader}, {@code follower}, {@code observer}; empty when it does not serve. */
    String mode() {
        if (!lives() || paused) {
            return "";
        }
        return word("srvr")
                .lines()
                .filter(line -> line.startsWith("Mode: "))
                .map(line -> line.substring("Mode: ".length()))
                .findFirst()
                .orElse("");
    }

    /** The answer to a four-letter word, empty when there is none. */
    String word(String word) {
        try {
            return FourLetterClient.send(
                    "127.0.0.1",
                    clientPort,
                    word,
                    production.map(ProductionSecurity::sockets).orElse(null),
                    ANSWER_MILLIS);
        } catch (IOException notNow) {
            return "";
        }
    }

    boolean serves() {
        return List.of("leader", "follower", "observer").contains(mode());
    }

    /** The signal of {@code kill -9}, and its effect. */
    void kill() throws InterruptedException {
        stopped = true;
        running.kill();
        paused = false;
    }

    /** Ends it in order. */
    void end() throws InterruptedException {
        stopped = true;
        running.terminate();
        running.exitCode();
    }

    /** The signal of {@code kill -STOP}: it stands still, and its connections stay. */
    void pause() throws Exception {
        signal("-STOP");
        paused = true;
    }

    /** It goes on where it was. */
    void resume() throws Exception {
        signal("-CONT");
        paused = false;
    }

    private void signal(String signal) throws Exception {
        Process kill = new ProcessBuilder("kill", signal, Long.toString(running.pid())).start();
        if (kill.waitFor() != 0) {
            throw new AssertionError("kill " + signal + " of server " + id + " failed");
        }
    }

    /** Deletes the stored data, except for {@code myid}. */
    void wipeKeepingId() throws IOException {
        wipe();
        createDirectories();
        Files.writeString(data().resolve("myid"), Integer.toString(id));
    }

    /** Takes away everything it has stored. */
    void wipe() throws IOException {
        Distribution.delete(data());
        if (production.isPresent()) {
            Distribution.delete(log());
        }
    }

    /** Returns the directories to which repairs have moved its data. */
    List<Path> setAside() {
        return Distribution.list(data()).stream()
                .filter(entry -> entry.getFileName().toString().startsWith("data.until-"))
                .toList();
    }

    /** Waits until a text stands in a file of its data. */
    void awaitStored(String text) throws Exception {
        Waiting.until(() -> stores(text), () -> text + " is stored\n" + text());
    }

    private boolean stores(String text) throws IOException {
        try (Stream<Path> files = Files.walk(data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** All it has said. */
    String text() {
        return past + "\n---- server " + id + ", " + kind + "\n" + (running == null ? "" : running.text());
    }

    @Override
    public void close() {
        protectConfiguration(false);
        if (running != null) {
            running.close();
        }
    }
}
