package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Migrates an Apache ensemble with {@code zkTool.sh takeover} and typical scripts, and rolls it back. */
@Timeout(600)
class TakeoverIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int CLIENTS = 12;
    private static final int LOG_LINES = 100;

    @TempDir
    Path directory = Path.of("");

    private final List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
    private final List<Client> clients = new ArrayList<>();

    /** A folder for each member, named after its port, and a script for each kind of server that starts and stops it there. */
    @BeforeEach
    void install() throws IOException {
        List<String> members = new ArrayList<>();
        for (int port : ports) {
            members.add("server.%d=127.0.0.1:%d:%d".formatted(members.size() + 1, Ports.free(), Ports.free()));
        }
        for (int place = 0; place < ports.size(); place++) {
            Path home = directory.resolve(ports.get(place).toString());
            Files.createDirectories(home.resolve("data"));
            Files.writeString(home.resolve("data/myid"), Integer.toString(place + 1));
            List<String> lines = new ArrayList<>(List.of(
                    "tickTime=400",
                    "initLimit=50",
                    "syncLimit=10",
                    "maxSessionTimeout=60000",
                    "dataDir=" + home.resolve("data"),
                    "clientPort=" + ports.get(place),
                    "clientPortAddress=127.0.0.1",
                    "admin.enableServer=false"));
            lines.addAll(members);
            Files.write(home.resolve("zookit.cfg"), lines);
            // ZooKeeper ignores this line, with which the check for Zookit fails.
            lines.add("plugin.storage=mapdb");
            Files.write(home.resolve("zoo.cfg"), lines);
        }
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Files.writeString(directory.resolve("apache.sh"), """
                cd "%s/$ZK_PORT" || exit 1
                case "$1" in
                  start)
                    "%s" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "%s" org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg \\
                      > apache.log 2>&1 < /dev/null &
                    echo $! > apache.pid
                    ;;
                  stop)
                    pid="$(cat apache.pid)"
                    kill "$pid"
                    while kill -0 "$pid" 2> /dev/null; do sleep 0.1; done
                    ;;
                esac
                """.formatted(directory, java, classPath));
        Files.writeString(directory.resolve("zookit.sh"), """
                export ZOO_LOG_DIR="%1$s/$ZK_PORT/logs" ZOO_CLASS_ARCHIVE=none ZK_SERVER_HEAP=128
                exec "%2$s" "$1" "%1$s/$ZK_PORT/zookit.cfg"
                """.formatted(directory, DISTRIBUTION.script()));
    }

    @AfterEach
    void end() throws Exception {
        clients.forEach(Client::close);
        for (int port : ports) {
            for (String pidFile : List.of("apache.pid", "data/zookeeper_server.pid")) {
                Path file = directory.resolve(port + "/" + pidFile);
                if (Files.exists(file)) {
                    ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                            .ifPresent(ProcessHandle::destroyForcibly);
                }
            }
        }
    }

    private String connectString() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    private Set<String> versions() throws IOException {
        Set<String> versions = new HashSet<>();
        for (int port : ports) {
            versions.add(FourLetterWords.send(port, "srvr").contains("zookit") ? "zookit" : "apache");
        }
        return versions;
    }

    private String takeover(int exitCode, String... options) throws Exception {
        return takeover(
                exitCode, ports.stream().map(port -> "127.0.0.1:" + port).toList(), options);
    }

    private String takeover(int exitCode, List<String> members, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                DISTRIBUTION.directory().resolve("bin/zkTool.sh").toString(),
                "takeover",
                "--server",
                String.join(",", members)));
        words.addAll(List.of(options));
        try (Running run = Running.start(directory, Map.of("ZK_SERVER_HEAP", "64"), words)) {
            int actual = run.exitCode(Running.PATIENCE.multipliedBy(5));
            assertEquals(exitCode, actual, actual == exitCode ? "" : run.text() + serverLogs());
            return run.text();
        }
    }

    /** Returns the end of each server's log, for a failure message. */
    private String serverLogs() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path log : files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                List<String> lines = Files.readAllLines(log);
                text.append("\n").append(log).append(":\n");
                text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
            }
        }
        return text.toString();
    }

    /** The option that checks the named configuration file of each member. */
    private String check(String file) {
        return "--check-zookit=\"%s\" check-config \"$ZK_PORT/%s\""
                .formatted(DISTRIBUTION.directory().resolve("bin/zkTool.sh"), file);
    }

    private String exchange(int exitCode, String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("--yes", "--patience", "60"));
        for (String kind : List.of("apache", "zookit")) {
            for (String verb : List.of("start", "stop")) {
                all.addAll(List.of("--" + verb + "-" + kind, "sh " + kind + ".sh " + verb));
            }
        }
        all.addAll(List.of(options));
        return takeover(exitCode, all.toArray(String[]::new));
    }

    @Test
    void takeoverAndRollbackLoseNoSession() throws Exception {
        for (int port : ports) {
            try (Running start = Running.start(
                    directory, Map.of("ZK_PORT", Integer.toString(port)), List.of("sh", "apache.sh", "start"))) {
                start.exitCode();
            }
        }
        for (int port : ports) {
            Waiting.until(() -> serves(port), () -> "Apache's server on port " + port + " serves");
        }
        for (int number = 0; number < CLIENTS; number++) {
            Client client = Client.connect(connectString(), 30_000);
            clients.add(client);
            client.zk().create("/client-" + number, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }

        String plan = takeover(0);
        assertTrue(plan.contains("The quorum is 2 of 3 voters") && plan.contains("Nothing was changed"), plan);
        assertEquals(Set.of("apache"), versions());
        String unnamed = takeover(1, List.of("127.0.0.1:" + ports.get(0), "127.0.0.1:" + ports.get(2)));
        assertTrue(unnamed.contains("Add the client address of server.2=127.0.0.1:"), unnamed);

        String refused = exchange(1, check("zoo.cfg"));
        assertTrue(refused.contains("plugin.storage=files") && refused.contains("No member was stopped"), refused);
        String start = "--start-zookit=\"%s\" start \"$ZK_PORT/zoo.cfg\"".formatted(DISTRIBUTION.script());
        String derived =
                takeover(1, "--yes", start, "--stop-apache=false", "--start-apache=false", "--stop-zookit=false");
        assertTrue(derived.contains("plugin.storage=files") && derived.contains("No member was stopped"), derived);
        assertTrue(exchange(1).contains("add --skip-data-size"));
        for (String waiver : List.of("--skip-data-size", "--check-zookit=true")) {
            String stop = takeover(
                    1,
                    "--yes",
                    waiver,
                    "--stop-apache=false",
                    "--start-apache=false",
                    "--stop-zookit=false",
                    "--start-zookit=false");
            assertTrue(stop.contains("the command to stop Apache ZooKeeper"), stop);
        }
        assertEquals(Set.of("apache"), versions());

        AtomicInteger written = new AtomicInteger();
        Thread writer = new Thread(() -> write(clients.get(0), written), "writer");
        writer.start();
        try {
            exchange(0, check("zookit.cfg"));
            assertEquals(Set.of("zookit"), versions());
            assertAllAreThere();
            exchange(0, "--back");
            assertEquals(Set.of("apache"), versions());
            assertAllAreThere();
        } finally {
            writer.interrupt();
            writer.join();
        }
        clients.get(1).zk().sync("/");
        int found = clients.get(1).zk().getChildren("/", false).size();
        assertTrue(found >= written.get() + CLIENTS, found + " znodes, " + written + " were acknowledged");
    }

    private static boolean serves(int port) {
        try {
            return FourLetterWords.send(port, "srvr").contains("Mode: ");
        } catch (IOException notYet) {
            return false;
        }
    }

    private void assertAllAreThere() throws Exception {
        for (int number = 0; number < CLIENTS; number++) {
            Client client = clients.get(number);
            Waiting.until(() -> client.zk().getState().isConnected(), () -> "a client is connected");
            String path = "/client-" + number;
            assertNotNull(clients.get(1).zk().exists(path, false), path);
            assertTrue(client.zk().getState().isAlive(), path);
        }
    }

    /** Writes until it is interrupted. An unacknowledged write may have taken effect. */
    private static void write(Client client, AtomicInteger written) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                client.zk().create("/written-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                written.incrementAndGet();
            } catch (KeeperException.ConnectionLossException unknown) {
                // The next one goes to another member.
            } catch (KeeperException ended) {
                throw new AssertionError(ended);
            } catch (InterruptedException over) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
