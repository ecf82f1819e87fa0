package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each incident of {@code docs/runbook.md} in one ensemble, and resolves it with the commands of that page.
 * ACLs protect every znode, including the root, and an application keeps writing.
 */
@Timeout(900)
class RunbookIT {
    private static final Pattern PART =
            Pattern.compile("^#+ (.*?)$|^```sh\n(.*?)^```", Pattern.MULTILINE | Pattern.DOTALL);
    private static final List<Integer> IDS = List.of(1, 2, 3);

    @TempDir
    Path directory = Path.of("");

    /** The command blocks that have not been run yet, by section. */
    private final Map<String, Deque<String>> blocks = new LinkedHashMap<>();

    private final Map<String, String> variables = new HashMap<>();
    private final int securePort = Server.freePort();
    private Ensemble layout;
    private String statusCommand;

    private LiveApplication live;

    private boolean hasSuperuser;
    private String superDigest;

    @Test
    void theCommandsResolveEveryIncident() throws Exception {
        readPage();
        Keys keys = new Keys(directory.resolve("keys"));
        variables.put("TLS", keys.secret("first", keys.issue("server")).toString());
        variables.put("RENEWED", keys.secret("renewed", keys.issue("server")).toString());
        startEnsemble();

        try (Client client = LiveApplication.connect(layout.connectString())) {
            client.zk().setACL("/", Ids.CREATOR_ALL_ACL, -1);
        }
        live = new LiveApplication(layout.connectString(), "/live");

        credentials();
        live.assertUnharmed();
        leaderLost();
        live.assertUnharmed();
        quorumLost();
        diskFull();
        live.assertUnharmed();
        heapFull();
        live.assertUnharmed();
        dataDeleted();
        live.assertUnharmed();
        digestMismatch();
        live.assertUnharmed();
        variables.put("TLS", keys.secret("expired", keys.issueExpired("server")).toString());
        certificateExpired();
        live.assertUnharmed();
        majorityLost();

        blocks.values().removeIf(Deque::isEmpty);
        assertEquals(Map.of(), blocks, "commands that were not run");
    }

    private void credentials() throws Exception {
        shell("zkTool.sh drain $SERVERS 1").expect(1, "docs/runbook.md");
        String commands = next("Credentials");
        for (int id : IDS) {
            run(commands, id);
            awaitStatus(0, "HEALTHY");
        }
        hasSuperuser = true;
    }

    private void majorityLost() throws Exception {
        long epoch;
        try (Client client = LiveApplication.connect(layout.member(1).connectString())) {
            epoch = client.zk().setData("/kept", Client.bytes("last"), -1).getMzxid() >>> 32;
            client.zk().create("/lock", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            kill(1);
        }
        run("true", 1);
        shell("zkTool.sh force-quorum $CONFIG --yes").expect(1, "server 2 responds");
        kill(2);
        kill(3);
        run("zkServer.sh start $CONFIG", 1);
        run(next("Majority lost for good"), 1).expect(0, "forms its own quorum");
        shell("zkTool.sh force-quorum $CONFIG").expect(1, "Nothing was changed");
        runOnVolume(next("Majority lost for good"), 1);
        live.awaitExpiry();
        try (Client client = LiveApplication.connect(layout.member(1).connectString())) {
            Stat stat = client.zk().setData("/kept", Client.bytes("forced"), -1);
            assertTrue(stat.getMzxid() >>> 32 > epoch + 1_000 && stat.getVersion() > 1_000_000, stat::toString);
            assertNull(client.zk().exists("/lock", false));
        }

        // Server 2 returns with the old data, and server 3 is replaced.
        Files.move(layout.member(3).data(), directory.resolve("old-3"));
        Files.writeString(Files.createDirectories(layout.member(3).data()).resolve("myid"), "3");
        restart(1, "");
        String both = "zkTool.sh status " + layout.member(1).connectString();
        run("touch $DATA/initialize; zkServer.sh start $CONFIG", 3);
        await(both, 1, "2 of 3 voters are serving");
        run("zkServer.sh start $CONFIG", 2);
        await("grep -r 'Conflicting data' $ZOO_LOG_DIR", 0, "another history");
        awaitStatus(1, "Server 2 is running but has no leader");
        run("zkServer.sh stop $CONFIG; zkTool.sh resync $CONFIG $SERVERS; zkServer.sh start $CONFIG", 2);
        awaitStatus(0, "HEALTHY");
    }

    private void leaderLost() throws Exception {
        int leader = (Integer) shell("zkTool.sh status --json $SERVERS").json().get("leader");
        kill(leader);
        awaitStatus(1, "Server " + leader + " is down");
        run(next("Leader lost"), leader);
        awaitStatus(0, "HEALTHY");
        run(next("Leader lost"), leader).expect(0, "to server " + leader);
    }

    private void quorumLost() throws Exception {
        create("/kept", 1);
        // Only what the survivor has acknowledged is certain to remain.
        live.stop();
        live = new LiveApplication(layout.member(1).connectString(), "/on-survivor");
        live.assertUnharmed();
        kill(2);
        kill(3);
        awaitStatus(2, "leaderless");
        run(next("Quorum lost"), 2);
        awaitStatus(1, "2 of 3 voters are serving");

        kill(2);
        String startEmpty = next("Quorum lost");
        for (int id : List.of(2, 3)) {
            Files.move(layout.member(id).data(), directory.resolve("lost-" + id));
            run(startEmpty, id);
        }
        awaitStatus(0, "HEALTHY");
        try (Client client = LiveApplication.connect(layout.member(3).connectString())) {
            assertNotNull(client.zk().exists("/kept", false));
            live.assertStored(client);
        }
        // The client library ends its session by itself if an outage is long.
        live.stop();
        live = new LiveApplication(layout.connectString(), "/after-outage");
    }

    private void diskFull() throws Exception {
        String reclaim = next("Disk full");
        if (SlowDisk.isAvailable()) {
            fillVolumeWithLog(reclaim);
        } else {
            System.err.println(SlowDisk.MISSING);
            run(reclaim, 3).expect(0, "left: snapshots");
        }
        run(next("Disk full"), 3).expect(0, "is drained");
        run(next("Disk full"), 3).expect(0, "accepts clients again");
    }

    /** Lets the log fill a volume of 64 MB: first without automatic purging, and then with it. */
    private void fillVolumeWithLog(String reclaim) throws Exception {
        String restart = "zkServer.sh stop $CONFIG; VOLUME_BYTES=64000000 VOLUME_DIRECTORY=$DATA LD_PRELOAD="
                + SlowDisk.compile(directory, "small-volume") + " zkServer.sh start $CONFIG";
        String limits = "preAllocSize=1024\nlimits.freeSpaceFloorBytes=24000000";
        configure(3, limits);
        run(restart, 3);
        try (Client client = LiveApplication.connect(layout.member(3).connectString())) {
            for (int writes = 0; overwrite(client); writes++) {
                assertTrue(writes < 128, "writes are rejected before the volume is full");
            }
            awaitStatus(1, "Server 3 has a full disk");
            run(reclaim, 3).expect(0, "left: snapshots");
            Waiting.until(() -> overwrite(client), () -> "writes resume");
        }

        configure(3, limits, "autopurge.purgeInterval=1");
        run(restart, 3);
        try (Client client = LiveApplication.connect(layout.member(3).connectString())) {
            for (int writes = 0; writes < 200; writes++) {
                Waiting.until(() -> overwrite(client), () -> "the server has reclaimed space");
            }
            client.zk().setData("/kept", null, -1);
        }
        restart(3, "");
        awaitStatus(0, "HEALTHY");
    }

    /** Adds half a megabyte to the log. Returns false if the disk is full. */
    private static boolean overwrite(Client client) throws Exception {
        try {
            client.zk().setData("/kept", new byte[500_000], -1);
            return true;
        } catch (KeeperException.APIErrorException | KeeperException.ConnectionLossException full) {
            // A member with a full disk also closes the connection.
            return false;
        }
    }

    private void heapFull() throws Exception {
        create("/big", 12);
        restart(3, "limits.dataBytes=1048576");
        awaitStatus(1, "Server 3 has a heap that is too small for the data");
        variables.put("ZNODE", "/big");
        run(next("Heap full"), 3).expect(0, "/big");
        run(next("Heap full"), 3);
        awaitStatus(0, "HEALTHY");
        configure(3);
        run(next("Heap full"), 3);
        awaitStatus(0, "HEALTHY");
    }

    private void dataDeleted() throws Exception {
        try (Client client = LiveApplication.connect(layout.member(1).connectString())) {
            assertNull(client.zk().exists("/big", false));
            run(next("Data deleted"), 1).expect(0, "delete");
            shell("env -u ZK_AUTH zkTool.sh undelete $ZNODE --data $CONFIG --dry-run")
                    .expect(1, "denied /big");
            assertNull(client.zk().exists("/big", false));
            run(next("Data deleted"), 1);
            assertEquals(12, client.zk().getChildren("/big", false).size());
        }
    }

    /** Changes a znode in the log of a stopped member, and corrects the checksum. */
    private void digestMismatch() throws Exception {
        try (Client client = LiveApplication.connect(layout.member(3).connectString())) {
            client.zk().setData("/kept", Client.bytes("original"), -1);
        }
        run("zkServer.sh stop $CONFIG", 3);
        for (Path log : Distribution.list(layout.member(3).data().resolve("version-2"))) {
            String bytes = Files.readString(log, StandardCharsets.ISO_8859_1);
            if (log.getFileName().toString().startsWith("log.") && bytes.contains("original")) {
                Files.writeString(log, bytes.replace("original", "diverged"), StandardCharsets.ISO_8859_1);
                shell("zkTool.sh log -r -y " + log).expect(0);
                Files.move(Path.of(log + ".fixed"), log, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        configure(3, "repair.auto=false");
        shell(next("Corruption")).expect(1, "does not match the last digest");
        run("zkServer.sh start $CONFIG", 3);
        awaitStatus(1, "Server 3 has diverged data");
        runOnVolume(next("Digest mismatch"), 3);
        try (Client client = LiveApplication.connect(layout.member(3).connectString())) {
            assertEquals("original", Client.text(client.zk().getData("/kept", false, null)));
        }
        awaitStatus(0, "HEALTHY");
    }

    private void certificateExpired() throws Exception {
        restart(1, "");
        awaitStatus(1, "Server 1 has an expired certificate");
        String secureStatus = "CLIENT_JVMFLAGS=\"$CLIENT_JVMFLAGS -Dzookeeper.client.secure=true"
                + " -Dzookeeper.ssl.keyStore.location=$RENEWED -Dzookeeper.ssl.trustStore.location=$RENEWED\""
                + " zkTool.sh status 127.0.0.1:" + securePort;
        shell(secureStatus).expect(3, "TLS failed");
        run(next("Certificate expired"), 1).expect(0, "notAfter");
        run(next("Certificate expired"), 1);
        await(secureStatus, 0, "HEALTHY");
    }

    private void readPage() throws IOException {
        Matcher part =
                PART.matcher(Files.readString(Distribution.built().directory().resolve("docs/runbook.md")));
        Deque<String> section = new ArrayDeque<>();
        while (part.find()) {
            if (part.group(1) == null) {
                section.add(part.group(2));
            } else {
                section = new ArrayDeque<>();
                blocks.put(part.group(1), section);
            }
        }
        statusCommand = next("Runbook");
    }

    private String next(String section) {
        return blocks.get(section).remove();
    }

    /** The servers are started by the scripts, as daemons; {@link Ensemble} only supplies ports and directories. */
    private void startEnsemble() throws Exception {
        layout = Ensemble.ofOurs(directory, IDS.size());
        superDigest = DigestAuthenticationProvider.generateDigest("super:secret");
        variables.put(
                "PATH", Distribution.built().directory().resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        variables.put("SERVERS", layout.connectString());
        variables.put("ZK_AUTH", "digest:super:secret");
        for (int id : IDS) {
            configure(id);
            Files.writeString(Files.createDirectories(layout.member(id).data()).resolve("myid"), Integer.toString(id));
            run("zkServer.sh start $CONFIG", id);
        }
        awaitStatus(0, "HEALTHY");
    }

    private void configure(int id, String... more) throws IOException {
        Member member = layout.member(id);
        List<String> lines = new ArrayList<>(layout.lines(member));
        lines.addAll(List.of(
                "dataDir=" + member.data(), "clientPortAddress=127.0.0.1", "clientPort=" + member.clientPort()));
        if (id == 1) {
            lines.addAll(List.of("secureClientPortAddress=127.0.0.1", "secureClientPort=" + securePort));
            lines.addAll(List.of(Keys.linesFor(Path.of(variables.get("TLS")))));
        } else if (id == 3) {
            // The tool can correct checksums only in this format.
            lines.add("plugin.storage=files");
        }
        if (hasSuperuser) {
            lines.add("DigestAuthenticationProvider.superDigest=" + superDigest);
        }
        lines.addAll(List.of(more));
        Files.createDirectories(member.configuration().getParent());
        Files.write(member.configuration(), lines);
    }

    private void restart(int id, String line) throws Exception {
        configure(id, line);
        run("zkServer.sh stop $CONFIG; zkServer.sh start $CONFIG", id);
    }

    /** Creates a znode with children of 100 kB each, through server 1. */
    private void create(String path, int children) throws Exception {
        try (Client client = LiveApplication.connect(layout.member(1).connectString())) {
            client.zk().create(path, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            for (int i = 0; i < children; i++) {
                client.zk().create(path + "/" + i, new byte[100_000], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
        }
    }

    /** Runs commands for one server. All of them must succeed. */
    private ToolRun run(String commands, int id) throws Exception {
        Member member = layout.member(id);
        variables.put("ID", Integer.toString(id));
        variables.put("CONFIG", member.configuration().toString());
        variables.put("DATA", member.data().toString());
        variables.put("ZOO_LOG_DIR", directory.resolve("logs-" + id).toString());
        variables.put("ZOOPIDFILE", pidFile(id).toString());
        ToolRun result = shell(commands);
        assertEquals(0, result.exitCode(), () -> commands + "\n" + result.text());
        return result;
    }

    /** Runs commands that set data aside. They must not replace the data directory, which may be a mount point. */
    private void runOnVolume(String commands, int id) throws Exception {
        Path data = layout.member(id).data();
        Object identity = Files.getAttribute(data, "fileKey");
        run(commands, id).expect(0, "The old data is kept");
        assertEquals(identity, Files.getAttribute(data, "fileKey"));
        assertTrue(Distribution.list(data).stream()
                .anyMatch(file -> file.toString().contains(".until-")));
    }

    private ToolRun shell(String commands) throws Exception {
        return ToolRun.of(directory, variables, List.of("bash", "-euc", commands));
    }

    private void awaitStatus(int exitCode, String text) throws Exception {
        await(statusCommand, exitCode, text);
    }

    private void await(String commands, int exitCode, String text) throws Exception {
        AtomicReference<ToolRun> last = new AtomicReference<>();
        Waiting.until(
                () -> {
                    last.set(shell(commands));
                    return last.get().exitCode() == exitCode
                            && last.get().text().contains(text);
                },
                () -> text + " in " + last.get());
    }

    private Path pidFile(int id) {
        return directory.resolve("server-" + id + ".pid");
    }

    private void kill(int id) throws Exception {
        ProcessHandle server = ProcessHandle.of(
                        Long.parseLong(Files.readString(pidFile(id)).strip()))
                .orElse(null);
        Files.delete(pidFile(id));
        if (server != null) {
            server.destroyForcibly();
            // An orphan may remain a zombie, which has no command.
            Waiting.until(() -> server.info().command().isEmpty(), () -> "server " + id + " has ended");
        }
    }

    @AfterEach
    void killServers() throws Exception {
        if (live != null) {
            live.stop();
        }
        for (int id : IDS) {
            if (Files.exists(pidFile(id))) {
                kill(id);
            }
        }
    }
}
