package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each incident of {@code docs/runbook.md} in a {@link SecureEnsemble}, and resolves it with the commands of
 * that page. Also runs the routine procedures of the manual. An application keeps writing.
 */
@Timeout(1_500)
class RunbookIT {
    private static final int WRITE_PAUSE_MILLIS = 100;
    private static final int JOBS_PER_WRITE = 2;
    private static final String ALL_DATA_LOST = "All data lost";

    @TempDir
    Path directory = Path.of("");

    private Manual manual;
    private SecureEnsemble ensemble;
    private String statusCommand;

    private Application live;
    private Client liveClient;

    @BeforeEach
    void start() throws Exception {
        manual = new Manual();
        statusCommand = manual.next("Runbook");
        ensemble = new SecureEnsemble(directory);
        ensemble.install();
        for (int id : SecureEnsemble.IDS) {
            // The runbook defines the superuser.
            ensemble.runAsOwner("sed -i.old /superDigest/d $CONFIG; rm $CONFIG.old", id);
        }
        ensemble.startDaemons();
        startApplication(ensemble.servers(), "/live");

        credentials();
        assertApplicationUnharmed();
    }

    @Test
    void theRoutineProceduresWorkAsShown() throws Exception {
        Transcript membership = transcript("docs/operate/membership.md");
        Transcript backup = transcript("docs/operate/backup.md");
        maintenance(membership);
        backup(backup);
        migrationAndUpgrade();
        replaceMember(membership);
        assertApplicationUnharmed();
        assertAll(membership::assertComplete, backup::assertComplete);
    }

    @Test
    void theCommandsResolveEveryIncident() throws Exception {
        leaderLost();
        assertApplicationUnharmed();
        quorumLost();
        diskFull();
        assertApplicationUnharmed();
        heapFull();
        assertApplicationUnharmed();
        dataDeleted();
        assertApplicationUnharmed();
        digestMismatch();
        assertApplicationUnharmed();

        certificateExpired();
        assertApplicationUnharmed();
        majorityLost();
        splitBrain();
        membership();
        majorityLostWithoutReconfiguration();
        manual.assertRunbookWasRun(Stream.concat(DiagnosticsIT.SECTIONS.stream(), Stream.of(ALL_DATA_LOST))
                .toList());
    }

    @Test
    void aBackupIsRestoredAfterAllDataIsLost() throws Exception {
        create("/saved", 1);
        Path backup = ensemble.volume(3).resolve("saved.zkb");
        ensemble.set("BACKUP", backup);
        run("zkTool.sh backup $BACKUP", 3);
        create("/later", 0);
        for (int id : SecureEnsemble.IDS) {
            ensemble.kill(id);
        }
        Files.move(ensemble.volume(2), directory.resolve("lost-2"));
        run("zkServer-initialize.sh --configfile $CONFIG --myid $ID", 2);

        String prepare = manual.next(ALL_DATA_LOST);
        runOnVolume(prepare, 1);
        run(prepare, 2);
        runOnVolume("unset ZK_AUTH; " + manual.next(ALL_DATA_LOST), 3);
        String start = manual.next(ALL_DATA_LOST);
        for (int id : SecureEnsemble.IDS) {
            run(start, id);
        }
        awaitStatus(0, "HEALTHY");
        try (Client client = ensemble.connect(ensemble.address(1))) {
            assertNotNull(client.zk().exists("/saved/0", false));
            assertNull(client.zk().exists("/later", false));
        }
        Waiting.until(() -> !liveClient.zk().getState().isAlive(), () -> "the expiry of the old session");
    }

    /** Replaces the application. It keeps creating protected znodes, and runs a work queue. */
    private void startApplication(String servers, String home) throws Exception {
        stopApplication();
        liveClient = ensemble.connect(servers);
        ZooKeeper zk = liveClient.zk();
        zk.create(home, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        zk.create(home + "/queue", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        AtomicLong jobs = new AtomicLong();
        live = new Application(home, "", 0, Ids.CREATOR_ALL_ACL);
        live.startBackground(WRITE_PAUSE_MILLIS, () -> {
            for (int i = 0; i < JOBS_PER_WRITE; i++) {
                String job = home + "/queue/job-" + jobs.getAndIncrement();
                zk.create(job, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT, (code, path, of, name) -> {}, null);
                zk.delete(job, -1, (code, path, context) -> {}, null);
            }
            try {
                live.writeOne(zk);
            } catch (KeeperException incident) {
                // Requests may fail during an incident. Only the acknowledged writes are checked.
            }
        });
    }

    private void stopApplication() throws Exception {
        if (live != null) {
            liveClient.close();
            live.stopBackground();
        }
    }

    /** Checks that the application's first session still writes, and that nothing is lost. */
    private void assertApplicationUnharmed() throws Exception {
        Waiting.until(
                live.progress(), () -> "a write in the state " + liveClient.zk().getState());
        assertEquals(Set.of(), live.missingIn(liveClient.zk()));
    }

    private void credentials() throws Exception {
        ensemble.shell("zkTool.sh drain --server $SERVERS 1").expect(1, "docs/runbook.md");
        ensemble.await("env -u ZK_AUTH zkTool.sh status --server $SERVERS", 0, "HEALTHY");
        String define = manual.next("Credentials");
        String restart = manual.next("Credentials");
        for (int id : SecureEnsemble.IDS) {
            ensemble.runAsOwner(define, id);
            run(restart, id);
            awaitStatus(0, "HEALTHY");
        }
    }

    private Transcript transcript(String page) throws Exception {
        return new Transcript(page, command -> ensemble.shell(Manual.localize(command)));
    }

    private void maintenance(Transcript page) throws Exception {
        run("zkTool.sh move-leader", 1);
        awaitStatus(0, "HEALTHY");
        run("zkTool.sh move-leader 1", 1);
        awaitStatus(0, "HEALTHY");
        page.run("move-leader 2", 0);
        awaitStatus(0, "HEALTHY");
        page.run("drain 3", 0);
        page.run("drain 1", 1);
        page.run("drain --undo", 0);
        awaitStatus(0, "HEALTHY");
    }

    private void replaceMember(Transcript page) throws Exception {
        run("zkTool.sh move-leader 2", 1);
        awaitStatus(0, "HEALTHY");
        page.run("member remove", 0);
        ensemble.kill(1);
        Files.move(ensemble.volume(1), directory.resolve("removed"));
        run("mkdir -p $DATA/version-2 $DATA_LOG/version-2; echo $ID > $DATA/myid; zkServer.sh start $CONFIG", 1);
        ensemble.set("LINE", ensemble.serverLine(1));
        page.run("member add", 0);
        awaitStatus(0, "HEALTHY");
    }

    private void backup(Transcript page) throws Exception {
        create("/app", 2);
        page.runThrough("verify");
        String nightly =
                Files.readString(Page.of("docs/operate/backup.md").file()).split("```(sh)?", -1)[1];
        run(
                "touch backup.env\n"
                        + nightly.replaceAll("/etc/zookit|/var/backups", ".").replace("/opt/zookit/bin/", ""),
                1);
        run("zkTool.sh verify zookit/*.zkb", 1);

        try (Client client = ensemble.connect(ensemble.address(1))) {
            client.zk().setData("/app", Client.bytes("newer"), -1);
            long mistake =
                    client.zk().setData("/app", Client.bytes("wrong"), -1).getMzxid();
            run("zkTool.sh recover /app --data $CONFIG --yes --before 0x" + Long.toHexString(mistake), 1);
            assertEquals("newer", Client.text(client.zk().getData("/app", false, null)));
            client.zk().delete("/app/0", -1);

            page.run("--overwrite", 0);
            assertNotNull(client.zk().exists("/app/0", false));
            run(manual.command("docs/operate/backup.md", "for inspection"), 1);
            assertNotNull(client.zk().exists("/old/app/0", false));
            // Replaces ssh with a function that runs the command locally.
            String ssh = "ssh() { shift; sh -c \"$*\"; }; set -o pipefail; ";
            run(ssh + manual.command("docs/operate/backup.md", "| ssh"), 1);
            client.zk().delete("/app/0", -1);
            client.zk().delete("/app/1", -1);
            client.zk().delete("/app", -1);
            run(manual.command("docs/operate/backup.md", "one subtree"), 1);
            assertNotNull(client.zk().exists("/app/0", false));
        }
    }

    private void migrationAndUpgrade() throws Exception {
        ensemble.select(2);
        String plan = ensemble.shell("zkTool.sh takeover --back --server $SERVERS")
                .expect(1, "Apache ZooKeeper cannot read the storage")
                .text();
        assertFalse(plan.contains("does not let clients read"), plan);
        run(manual.command("docs/reference/upgrade-steps.md", "check-config"), 2);
        run("zkServer.sh stop $CONFIG", 2);
        run(manual.command("docs/operate/migrating-from-apache.md", "--set-aside mapdb:"), 2);
        run(manual.command("docs/operate/migrating-from-apache.md", "convert files:"), 2);
        run("zkServer.sh start $CONFIG", 2);
        awaitStatus(0, "HEALTHY");
    }

    private void majorityLost() throws Exception {
        long epoch;
        try (Client client = ensemble.connect(ensemble.address(1))) {
            epoch = client.zk().setData("/kept", Client.bytes("last"), -1).getMzxid() >>> 32;
            client.zk().create("/lock", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            ensemble.kill(1);
        }
        ensemble.select(1);
        ensemble.shell("zkTool.sh force-quorum $CONFIG --yes").expect(1, "server 2 responds");
        ensemble.kill(2);
        ensemble.kill(3);
        run("zkServer.sh start $CONFIG", 1);
        run(manual.next("Majority lost for good"), 1).expect(0, "forms its own quorum");
        ensemble.shell("zkTool.sh force-quorum $CONFIG").expect(1, "Nothing was changed");
        runOnVolume(manual.next("Majority lost for good"), 1);
        Waiting.until(() -> !liveClient.zk().getState().isAlive(), () -> "the session has expired");
        try (Client client = ensemble.connect(ensemble.address(1))) {
            Stat stat = client.zk().setData("/kept", Client.bytes("forced"), -1);
            assertTrue(stat.getMzxid() >>> 32 > epoch + 1_000 && stat.getVersion() > 1_000_000, stat::toString);
            assertNull(client.zk().exists("/lock", false));
        }
    }

    private void splitBrain() throws Exception {
        run("zkServer.sh start $CONFIG", 2);
        awaitStatus(1, "Server 2 is running but has no leader");
        run("zkServer.sh start $CONFIG", 3);
        awaitStatus(2, "Split brain");
        for (String commands : List.of("zkServer.sh stop $CONFIG", "zkTool.sh resync $CONFIG")) {
            run(commands, 2);
            run(commands, 3);
        }
    }

    private void membership() throws Exception {
        for (int id : List.of(2, 3)) {
            ensemble.set("LINE", ensemble.serverLine(id));
            run("zkServer.sh start $CONFIG", id);
            run(manual.command("docs/operate/membership.md", "member add"), id);
        }
        awaitStatus(0, "3 of 3 voters are serving");
        run(manual.command("docs/operate/membership.md", "member remove"), 1).expect(0, "Removed server 1");
    }

    private void majorityLostWithoutReconfiguration() throws Exception {
        for (int id : SecureEnsemble.IDS) {
            ensemble.kill(id);
        }
        ensemble.configure(2, "reconfigEnabled=false");
        String output = ensemble.shell("zkTool.sh force-quorum $CONFIG --yes")
                .expect(1, "run: cp")
                .text();
        ensemble.runAsOwner(output.replaceFirst("(?s).*run: (cp [^\n]*).*", "$1"), 2);
        run("zkServer.sh start $CONFIG", 2);
        try (Client client = ensemble.connect(ensemble.address(2))) {
            assertEquals("forced", Client.text(client.zk().getData("/kept", false, null)));
        }

        // Server 1 returns with the old data, and server 3 is replaced.
        Files.move(ensemble.volume(3), directory.resolve("old-3"));
        ensemble.restart(2, "reconfigEnabled=false");
        ensemble.configure(3, "reconfigEnabled=false");
        run("mkdir -p $DATA; zkServer-initialize.sh --configfile $CONFIG --myid $ID; zkServer.sh start $CONFIG", 3);
        awaitStatus(1, "2 of 3 voters are serving");
        ensemble.configure(1, "reconfigEnabled=false");
        run("zkServer.sh start $CONFIG", 1);
        ensemble.await("grep -r 'Conflicting data' $ZOO_LOG_DIR", 0, "another history");
        awaitStatus(1, "Server 1 is running but has no leader");
        run("zkServer.sh stop $CONFIG; zkTool.sh resync $CONFIG --server $SERVERS; zkServer.sh start $CONFIG", 1);
        awaitStatus(0, "HEALTHY");
    }

    private void leaderLost() throws Exception {
        int leader = (Integer) ensemble.shell("zkTool.sh status --json --server $SERVERS")
                .json()
                .get("leader");
        ensemble.kill(leader);
        awaitStatus(1, "Server " + leader + " is down");
        run(manual.next("Leader lost"), leader);
        awaitStatus(0, "HEALTHY");
        run(manual.next("Leader lost"), leader).expect(0, "to server " + leader);
    }

    private void quorumLost() throws Exception {
        create("/kept", 1);
        // Only what the survivor has acknowledged is certain to remain.
        startApplication(ensemble.address(1), "/on-survivor");
        assertApplicationUnharmed();
        ensemble.kill(2);
        ensemble.kill(3);
        awaitStatus(2, "leaderless");
        run(manual.next("Quorum lost"), 2);
        awaitStatus(1, "2 of 3 voters are serving");

        ensemble.kill(2);
        String startEmpty = manual.next("Quorum lost");
        for (int id : List.of(2, 3)) {
            Files.move(ensemble.volume(id), directory.resolve("lost-" + id));
            run(startEmpty, id);
        }
        awaitStatus(0, "HEALTHY");
        try (Client client = ensemble.connect(ensemble.address(3))) {
            assertNotNull(client.zk().exists("/kept", false));
            assertEquals(Set.of(), live.missingIn(client.zk()));
        }
        // The client library ends its session by itself if an outage is long.
        startApplication(ensemble.servers(), "/after-outage");
    }

    private void diskFull() throws Exception {
        String reclaim = manual.next("Disk full");
        if (SlowDisk.isAvailable()) {
            fillVolumeWithLog(reclaim);
        } else {
            System.err.println(SlowDisk.MISSING);
            run(reclaim, 3).expect(0, "left: snapshots");
        }
        run(manual.next("Disk full"), 3).expect(0, "left: snapshots");
        run(manual.next("Disk full"), 3).expect(0, "is drained");
        run(manual.next("Disk full"), 3).expect(0, "accepts clients again");
    }

    /** Lets the log fill a volume of 32 MB: first without automatic purging, and then with it. */
    private void fillVolumeWithLog(String reclaim) throws Exception {
        String restart = "zkServer.sh stop $CONFIG; VOLUME_BYTES=32000000 VOLUME_DIRECTORY=$DATA/.. LD_PRELOAD="
                + ensemble.giveToServer(SlowDisk.compile(directory, "small-volume")) + " zkServer.sh start $CONFIG";
        String limits = "preAllocSize=1024\nlimits.freeSpaceFloorBytes=20000000";
        ensemble.configure(3, limits, "autopurge.purgeInterval=0");
        run(restart, 3);
        try (Client client = ensemble.connect(ensemble.address(3))) {
            for (int writes = 0; overwrite(client); writes++) {
                assertTrue(writes < 64, "writes are rejected before the volume is full");
            }
            awaitStatus(1, "Server 3 has a full disk");
            run(reclaim, 3).expect(0, "server 3 left: snapshots");
            Waiting.until(() -> overwrite(client), () -> "writes resume");
        }

        ensemble.configure(3, limits);
        run(restart, 3);
        try (Client client = ensemble.connect(ensemble.address(3))) {
            for (int writes = 0; writes < 70; writes++) {
                Waiting.until(() -> overwrite(client), () -> "the server has reclaimed space");
            }
            client.zk().setData("/kept", null, -1);
        }
        ensemble.restart(3);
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
        ensemble.restart(3, "limits.dataBytes=1048576");
        awaitStatus(1, "Server 3 has a heap that is too small for the data");
        ensemble.set("ZNODE", "/big");
        run(manual.next("Heap full"), 3).expect(0, "/big");
        run(manual.next("Heap full"), 3);
        awaitStatus(0, "HEALTHY");
        ensemble.configure(3);
        run(manual.next("Heap full"), 3);
        awaitStatus(0, "HEALTHY");
    }

    private void dataDeleted() throws Exception {
        try (Client client = ensemble.connect(ensemble.address(1))) {
            assertNull(client.zk().exists("/big", false));
            run(manual.next("Data deleted"), 1).expect(0, "13 znodes /big");
            ensemble.shell("ZK_AUTH=digest:guest:password zkTool.sh undelete $ZNODE --data $CONFIG --dry-run")
                    .expect(1, "denied /big");
            assertNull(client.zk().exists("/big", false));
            run(manual.next("Data deleted"), 1);
            assertEquals(12, client.zk().getChildren("/big", false).size());
        }
    }

    /** Changes a znode in the log of a stopped member, and corrects the checksum. */
    private void digestMismatch() throws Exception {
        try (Client client = ensemble.connect(ensemble.address(3))) {
            client.zk().setData("/kept", Client.bytes("original"), -1);
        }
        run("zkServer.sh stop $CONFIG", 3);
        for (Path log : Distribution.list(ensemble.volume(3).resolve("log/version-2"))) {
            String bytes = Files.readString(log, StandardCharsets.ISO_8859_1);
            if (log.getFileName().toString().startsWith("log.") && bytes.contains("original")) {
                Files.writeString(log, bytes.replace("original", "diverged"), StandardCharsets.ISO_8859_1);
                ensemble.shell("zkTool.sh log -r -y " + log).expect(0);
                Files.move(Path.of(log + ".fixed"), log, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        ensemble.configure(3, "repair.auto=false");
        ensemble.shell(manual.next("Corruption")).expect(1, "does not match the last digest");
        run("zkServer.sh start $CONFIG", 3);
        awaitStatus(1, "Server 3 has diverged data");
        runOnVolume(manual.next("Digest mismatch"), 3);
        try (Client client = ensemble.connect(ensemble.address(3))) {
            assertEquals("original", Client.text(client.zk().getData("/kept", false, null)));
        }
        awaitStatus(0, "HEALTHY");
    }

    private void certificateExpired() throws Exception {
        Keys keys = ensemble.keys();
        Path expired = ensemble.giveToServer(keys.secret("expired", keys.issueExpired("server")));
        ensemble.set("TLS", expired);
        ensemble.set("RENEWED", ensemble.tls(1));
        ensemble.restart(1, "ssl.keyStore.location=" + expired);
        awaitStatus(1, "TLS failed");
        run(manual.next("Certificate expired"), 1).expect(0, "notAfter");
        run(manual.next("Certificate expired"), 1);
        awaitStatus(0, "HEALTHY");
    }

    /** Creates a znode with children of 100 kB each, through server 1. */
    private void create(String path, int children) throws Exception {
        try (Client client = ensemble.connect(ensemble.address(1))) {
            client.zk().create(path, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            for (int i = 0; i < children; i++) {
                client.zk().create(path + "/" + i, new byte[100_000], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
        }
    }

    private ToolRun run(String commands, int id) throws Exception {
        return ensemble.run(commands, id);
    }

    /** Runs commands that set data aside. They must not replace the data directory, which may be a mount point. */
    private void runOnVolume(String commands, int id) throws Exception {
        Path data = ensemble.volume(id).resolve("data");
        Object identity = Files.getAttribute(data, "fileKey");
        run(commands, id).expect(0, "The old data is kept");
        assertEquals(identity, Files.getAttribute(data, "fileKey"));
        assertTrue(Distribution.list(data).stream()
                .anyMatch(file -> file.toString().contains(".until-")));
    }

    private void awaitStatus(int exitCode, String text) throws Exception {
        ensemble.await(statusCommand, exitCode, text);
    }

    @AfterEach
    void killServers() throws Exception {
        if (ensemble != null) {
            ensemble.close();
        }
        stopApplication();
    }
}
