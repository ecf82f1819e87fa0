package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Three members with {@code conf/zoo_production.cfg} and a protected root, and a shell with the variables of the runbook.
 * The scripts start the servers as daemons. Servers and tools cannot write the configuration, and run as the user
 * {@code nobody} if the test runs as root.
 */
final class ProductionEnsemble {
    static final List<Integer> IDS = List.of(1, 2, 3);

    private static final String NOBODY = "65534";

    private final Path directory;
    private final boolean isRoot;
    private final Keys keys;
    private final Path tls;
    private final ZKClientConfig clientSettings;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> commonLines = new ArrayList<>(Timing.CHECK.lines());

    /** Supplies only ports and directories. */
    private final Ensemble layout;

    private int adminPort;

    ProductionEnsemble(Path directory) throws Exception {
        this.directory = directory;
        isRoot = Files.getAttribute(directory, "unix:uid").equals(0);
        layout = Ensemble.ofOurs(directory, IDS.size());
        keys = new Keys(directory.resolve("keys"));
        tls = keys.secret("tls", keys.issue("server"));
        clientSettings = keys.client(keys.issue("app"));
        Path operator = keys.secret("operator", keys.issue("operator"));
        giveToServer(directory);
        Distribution installed = Distribution.built();
        if (shell("test -x '" + installed.script() + "'").exitCode() != 0) {
            // The build is in a private home directory.
            installed = installed.copyTo(directory.resolve("installed"));
            giveToServer(installed.directory());
        }
        set("PATH", installed.directory().resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        set("SERVERS", servers());
        set("ZK_AUTH", "digest:super:secret");
        set("ZK_CERT", operator.resolve("tls.crt"));
        set("ZK_KEY", Files.move(operator.resolve("tls.key"), operator.resolve("operator-key.pem")));
        set("ZK_CACERT", operator.resolve("ca.crt"));
    }

    void start() throws Exception {
        shell("umask 077; head -c 32 /dev/urandom > keys/secret").expect(0);
        for (int id : IDS) {
            configure(id);
            run("mkdir -p $DATA/version-2 $DATA_LOG/version-2; echo $ID > $DATA/myid; zkServer.sh start $CONFIG", id);
        }
        await("zkTool.sh status $SERVERS", 0, "HEALTHY");
        try (Client client = connect(servers())) {
            client.zk().setACL("/", Ids.CREATOR_ALL_ACL, -1);
        }
    }

    /** Gives server 1 an admin port, and returns it. Call before the start. */
    int enableAdminPort() {
        adminPort = Ports.free();
        return adminPort;
    }

    String servers() {
        return layout.connectString();
    }

    String address(int id) {
        return layout.member(id).connectString();
    }

    String serverLine(int id) {
        Member member = layout.member(id);
        return "server.%d=127.0.0.1:%d:%d;%s".formatted(id, member.quorumPort(), member.electionPort(), address(id));
    }

    /** Returns the parent of a member's directories {@code data} and {@code log}. */
    Path volume(int id) {
        return directory.resolve("volume-" + id);
    }

    Path tls() {
        return tls;
    }

    /** Returns a directory like {@link #tls} whose certificate has expired. */
    Path expiredTls() throws Exception {
        return giveToServer(keys.secret("expired", keys.issueExpired("server")));
    }

    /** Opens a session with the credentials of the application, which owns the root. */
    Client connect(String servers) throws Exception {
        return connect(servers, Ledger.SESSION_TIMEOUT_MILLIS);
    }

    Client connect(String servers, int timeoutMillis) throws Exception {
        Client client = Client.connect(servers, timeoutMillis, clientSettings);
        client.zk().addAuthInfo("digest", Client.bytes("app:password"));
        return client;
    }

    /** Starts a Curator client with the credentials of a user. */
    CuratorFramework curator(int id, String user, int timeoutMillis) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(address(id))
                .ensembleTracker(false)
                .sessionTimeoutMs(timeoutMillis)
                .zkClientConfig(clientSettings)
                .authorization("digest", Client.bytes(user + ":password"))
                .retryPolicy(new RetryOneTime(0))
                .build();
        client.start();
        return client;
    }

    /** Adds a line to all configurations that are written from now on. */
    void addCommonLine(String line) {
        commonLines.add(line);
    }

    /** Writes the example with local addresses and paths. The given lines replace those with the same keys. */
    void configure(int id, String... more) throws Exception {
        List<String> lines = new ArrayList<>(
                Files.readString(Distribution.built().directory().resolve("conf/zoo_production.cfg"))
                        .replace("/var/lib/zookit", volume(id).toString())
                        .replace("/etc/zookit", directory.resolve("keys").toString())
                        .lines()
                        .toList());
        List<String> changes = new ArrayList<>(commonLines);
        IDS.forEach(member -> changes.add(serverLine(member)));
        changes.add("secureClientPort=" + layout.member(id).clientPort());
        changes.add(id == 1 && adminPort != 0 ? "admin.serverPort=" + adminPort : "admin.enableServer=false");
        if (id == 3) {
            // Covers both storages. The tools can correct checksums only in this format.
            changes.add("plugin.storage=files");
        }
        changes.addAll(List.of(more));
        for (String change : changes) {
            lines.removeIf(line -> line.startsWith(change.substring(0, change.indexOf('=') + 1)));
            lines.add(change);
        }
        runAsOwner("cat > $CONFIG <<'END'\n" + String.join("\n", lines) + "\nEND", id);
    }

    void restart(int id, String... lines) throws Exception {
        configure(id, lines);
        run("zkServer.sh stop $CONFIG; zkServer.sh start $CONFIG", id);
    }

    void set(String variable, Object value) {
        variables.put(variable, value.toString());
    }

    /** Sets the variables that refer to the affected server. */
    void select(int id) {
        set("ID", id);
        set("CONFIG_DIR", directory.resolve("etc-" + id));
        set("CONFIG", directory.resolve("etc-" + id + "/zoo.cfg"));
        set("DATA", volume(id).resolve("data"));
        set("DATA_LOG", volume(id).resolve("log"));
        set("ZOO_LOG_DIR", directory.resolve("logs-" + id));
        set("ZOOPIDFILE", pidFile(id));
    }

    /** Runs commands for one server. All of them must succeed. */
    ToolRun run(String commands, int id) throws Exception {
        select(id);
        ToolRun result = shell(commands);
        assertEquals(0, result.exitCode(), () -> commands + "\n" + result.text());
        return result;
    }

    /** Runs commands that may write a server's configuration. */
    void runAsOwner(String commands, int id) throws Exception {
        select(id);
        String script = "mkdir -p $CONFIG_DIR; chmod -R u+w $CONFIG_DIR\n" + commands + "\nchmod -R a=rX $CONFIG_DIR";
        ToolRun.of(directory, variables, List.of("bash", "-euc", script)).expect(0);
    }

    /** Runs commands as the server's user. */
    ToolRun shell(String commands) throws Exception {
        List<String> command = new ArrayList<>();
        if (isRoot) {
            command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        command.addAll(List.of("bash", "-euc", commands));
        return ToolRun.of(directory, variables, command);
    }

    void await(String commands, int exitCode, String text) throws Exception {
        AtomicReference<ToolRun> last = new AtomicReference<>();
        Waiting.until(
                () -> {
                    last.set(shell(commands));
                    return last.get().exitCode() == exitCode
                            && last.get().text().contains(text);
                },
                () -> text + " in " + last.get());
    }

    /** Makes the server's user the owner of files that the test has written. */
    Path giveToServer(Path path) throws Exception {
        if (isRoot) {
            ToolRun.of(directory, Map.of(), List.of("chown", "-R", NOBODY + ":" + NOBODY, path.toString()))
                    .expect(0);
        }
        return path;
    }

    private Path pidFile(int id) {
        return directory.resolve("server-" + id + ".pid");
    }

    long pid(int id) throws Exception {
        return Long.parseLong(Files.readString(pidFile(id)).strip());
    }

    void kill(int id) throws Exception {
        ProcessHandle server = ProcessHandle.of(pid(id)).orElse(null);
        Files.delete(pidFile(id));
        if (server != null) {
            server.destroyForcibly();
            // An orphan may remain a zombie, which has no command.
            Waiting.until(() -> server.info().command().isEmpty(), () -> "server " + id + " has ended");
        }
    }

    /** Kills the servers, and makes their configurations deletable. */
    void stop() throws Exception {
        for (int id : IDS) {
            if (Files.exists(pidFile(id))) {
                kill(id);
            }
        }
        ToolRun.of(directory, Map.of(), List.of("chmod", "-R", "u+w", ".")).expect(0);
    }
}
