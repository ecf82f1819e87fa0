package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.OrderedWriter;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Znodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up running servers with the script, and restores the backups to other servers. */
class BackupIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int FILLING = 5_000;
    private static final int BACKUPS = 2;
    private static final String TTL = "extendedTypesEnabled=true";

    @TempDir
    Path directory = Path.of("");

    private Running tool(int exitCode, String... arguments) throws InterruptedException {
        return toolOf("digest:" + Znodes.USER, exitCode, arguments);
    }

    private Running toolOf(String credentials, int exitCode, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(DISTRIBUTION.directory().resolve("bin/zkTool.sh").toString());
        command.addAll(List.of(arguments));
        try (Running tool = Running.start(directory, Map.of("ZK_AUTH", credentials), command)) {
            assertEquals(exitCode, tool.exitCode(), tool.text());
            return tool;
        }
    }

    @Test
    void backupIsConsistentDuringWrites() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("from"))) {
            checkBesideWriter(server.connectString());
        }
    }

    @Test
    void backupOfApacheIsConsistentDuringWrites() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory.resolve("from"))) {
            checkBesideWriter(server.connectString());
        }
    }

    private void checkBesideWriter(String servers) throws Exception {
        List<Long> moments = new ArrayList<>();
        try (Client client = Client.connect(servers);
                Client other = Client.connect(servers)) {
            fill(client.zk());
            OrderedWriter writer = BackupTransactions.start(other.zk());
            for (int i = 0; i < BACKUPS; i++) {
                long before = writer.lastAcknowledged();
                tool(0, "backup", "--server", servers, "backup-" + i);
                assertTrue(writer.lastAcknowledged() > before, "clients wrote meanwhile");
            }
            writer.stop();
        }
        try (Member target = Member.standalone(DISTRIBUTION, directory.resolve("to"));
                Client client = Client.connect(target)) {
            for (int i = 0; i < BACKUPS; i++) {
                tool(0, "restore", "backup-" + i, "--server", target.connectString() + "/copy-" + i);
                Map<String, String> copy = new TreeMap<>();
                read(client.zk(), "/copy-" + i, "/copy-" + i, copy, false);
                moments.add(BackupTransactions.check(copy));
                assertTrue(copy.size() > FILLING, "all else is there, too");
            }
        }
        assertTrue(moments.get(0) < moments.get(1), moments.toString());
    }

    /** Creates the znodes that do not change during the backup. */
    private static void fill(ZooKeeper client) throws Exception {
        client.create("/many", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int begin = 0; begin < FILLING; begin += 500) {
            List<Op> creations = new ArrayList<>();
            for (int i = begin; i < begin + 500; i++) {
                creations.add(Op.create("/many/" + i, new byte[100], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            }
            client.multi(creations);
        }
    }

    @Test
    void everyKindOfZnodeIsRestored() throws Exception {
        Map<String, String> expected = new TreeMap<>();
        String next;
        String content;
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("from"), TTL);
                Client client = Client.connect(server)) {
            Znodes.authenticate(client.zk());
            Znodes.fill(client.zk(), "/app", 500, 42);
            client.zk().create("/app/large", new byte[1_048_400], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.zk().create("/queue", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < 20; i++) {
                String job =
                        client.zk().create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                client.zk().delete(job, -1);
            }
            read(client.zk(), "/", "", expected, true);
            String taken = tool(0, "backup", "--server", server.connectString(), "nightly")
                    .text();
            content = taken.replaceFirst("(?s).* as of (.* znodes).*", "$1");
            next = client.zk().create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
        String sound = tool(0, "verify", "nightly").text();
        assertTrue(sound.contains("backup: valid") && sound.contains(content), sound + " instead of " + content);
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("to"), TTL);
                Client client = Client.connect(server)) {
            Znodes.authenticate(client.zk());
            tool(0, "restore", "nightly", "--server", server.connectString(), "--counter-margin=0");
            Map<String, String> restored = new TreeMap<>();
            read(client.zk(), "/", "", restored, true);
            assertEquals(expected, restored);
            assertEquals(
                    next,
                    client.zk().create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
            checkWhatExistsStays(server, client.zk());
        }
    }

    private void checkWhatExistsStays(Member server, ZooKeeper client) throws Exception {
        client.setData("/queue", Client.bytes("newer"), -1);
        String refused = tool(3, "restore", "nightly", "--server", server.connectString())
                .text();
        assertTrue(refused.contains("exist already") && refused.contains("nothing was written"), refused);
        assertEquals("newer", Client.text(client.getData("/queue", false, null)));

        tool(
                0,
                "restore",
                "nightly",
                "--server",
                server.connectString(),
                "--path",
                "/old/tree",
                "--only",
                "/app/container",
                "--no-acl");
        assertEquals(List.of("tree"), client.getChildren("/old", false));
        assertEquals(List.of("app"), client.getChildren("/old/tree", false));
        assertEquals(List.of("container"), client.getChildren("/old/tree/app", false));
        assertNotNull(client.exists("/old/tree/app/container/child", false));

        tool(0, "restore", "nightly", "--server", server.connectString(), "--overwrite");
        assertNull(client.getData("/queue", false, null));
    }

    /** Takes a backup in which /numbers has version 2 and /queue has the counter 31. */
    private void backUpNumbers() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("from"));
                Client client = Client.connect(server)) {
            ZooKeeper zk = client.zk();
            zk.create("/numbers", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zk.setData("/numbers", null, -1);
            zk.setData("/numbers", null, -1);
            zk.create("/queue", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
            zk.create("/queue/job-0000000030", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            tool(0, "backup", "--server", server.connectString(), "numbers");
        }
    }

    private static void assertContinues(ZooKeeper client, long epochMin, int versionMin, String nextName)
            throws Exception {
        Stat stat = client.setData("/numbers", null, -1);
        assertTrue(stat.getMzxid() >> 32 >= epochMin, stat::toString);
        assertTrue(stat.getVersion() > versionMin, stat::toString);
        assertEquals(
                nextName, client.create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
    }

    @Test
    void zxidsVersionsAndCountersContinueAfterARestore() throws Exception {
        backUpNumbers();
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory.resolve("ensemble"), 3).startAll()) {
            String follower = ensemble.awaitFollower().connectString();
            String restored =
                    tool(0, "restore", "numbers", "--server", follower).text();
            assertFalse(restored.contains("warning"), restored);
            try (Client client = ensemble.client()) {
                assertContinues(client.zk(), 1_000, 1_000_002, "/queue/job-0001000031");
            }
        }
        // Apache ZooKeeper replays the log of the restore.
        Path files = directory.resolve("files");
        try (Member server = Member.standalone(DISTRIBUTION, files, "plugin.storage=files")) {
            tool(
                    0,
                    "restore",
                    "numbers",
                    "--server",
                    server.connectString(),
                    "--epoch-margin",
                    "7",
                    "--version-margin",
                    "50",
                    "--counter-margin",
                    "100");
        }
        try (ApacheProcess server = ApacheProcess.start(files);
                Client client = Client.connect(server.connectString())) {
            assertContinues(client.zk(), 7, 52, "/queue/job-0000000131");
        }
    }

    @Test
    void aRestoreToApacheWarnsThatZxidsAndVersionsMayRepeat() throws Exception {
        backUpNumbers();
        try (ApacheProcess server = ApacheProcess.start(directory.resolve("to"));
                Client client = Client.connect(server.connectString())) {
            String restored = tool(1, "restore", "numbers", "--server", server.connectString())
                    .text();
            assertTrue(restored.contains("warning: The epoch was not raised"), restored);
            assertTrue(restored.contains("warning: 1 znode did not get the backup's data version"), restored);
            assertTrue(restored.contains("Only Zookit servers can add it"), restored);
            assertContinues(client.zk(), 0, 0, "/queue/job-0000000031");
            tool(
                    0,
                    "restore",
                    "numbers",
                    "--server",
                    server.connectString(),
                    "--overwrite",
                    "--epoch-margin=0",
                    "--version-margin=0");
        }
    }

    @Test
    void aDamagedBackupIsNamedAndNotRestored() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("server"));
                Client client = Client.connect(server)) {
            client.zk().create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            tool(0, "backup", "--server", server.connectString(), "nightly", "--path", "/app");
            client.zk().delete("/app", -1);
            byte[] bytes = Files.readAllBytes(directory.resolve("nightly"));
            bytes[bytes.length / 2] ^= 1;
            Files.write(directory.resolve("nightly"), bytes);
            String found = tool(1, "verify", "nightly").text();
            assertTrue(found.contains("INVALID: nightly: is corrupt"), found);
            tool(3, "restore", "nightly", "--server", server.connectString());
            assertNull(client.zk().exists("/app", false));
        }
    }

    @Test
    void authenticationRequirementIsReportedAsTheCause() throws Exception {
        String[] enforced = {"enforce.auth.enabled=true", "enforce.auth.schemes=digest"};
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("server"), enforced)) {
            String reason = "requires authentication";
            String refused = toolOf("ip:", 3, "backup", "--server", server.connectString(), "nightly")
                    .text();
            assertTrue(refused.contains(reason) && refused.contains("--auth"), refused);
            assertFalse(Files.exists(directory.resolve("nightly")));
            tool(0, "backup", "--server", server.connectString(), "nightly");
            refused = toolOf("ip:", 3, "restore", "nightly", "--server", server.connectString())
                    .text();
            assertTrue(refused.contains(reason), refused);
        }
    }

    /** Reads the data, ACL and type of the znodes below a root by path, without ephemerals. */
    private static void read(ZooKeeper client, String path, String root, Map<String, String> all, boolean withFacts)
            throws Exception {
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        boolean ephemeral = stat.getEphemeralOwner() > 0;
        if (!path.equals("/") && !ephemeral && !path.endsWith("/" + Quotas.statNode)) {
            String text = data == null ? "null" : Client.text(data);
            List<ACL> acl = withFacts ? client.getACL(path, null) : List.of();
            String facts = withFacts ? " " + Long.toHexString(stat.getEphemeralOwner()) + " " + acl : "";
            all.put(path.substring(root.length()), text + facts);
        }
        for (String child : client.getChildren(path, false)) {
            String below = (path.equals("/") ? "" : path) + "/" + child;
            if (!below.equals("/zookeeper/config")) {
                read(client, below, root, all, withFacts);
            }
        }
    }
}
