package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.TreeReading;
import io.zookit.assembly.fixture.Znodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data migrates between Apache ZooKeeper and Zookit's storages with the same values, stats and sessions. Each server must have the tree that
 * the previous one had when it was killed.
 */
class ApacheDataIT {
    private static final int ZNODES = Integer.getInteger("zookit.moving.znodes", 5_000);
    private static final int DAMAGE_OFFSET = 2_000;
    private static final String FILES = "plugin.storage=files";
    private static final String SNAP_COUNT = "snapCount=700";

    /** Keeps the ephemerals while their owners are disconnected. */
    private static final int SESSION_TIMEOUT_MILLIS = 3_600_000;

    private static final Writes NO_WRITES = clients -> {};

    @TempDir
    Path directory = Path.of("");

    /** The directory of the next server. */
    private Path home;

    private Map<String, String> tree = Map.of();
    private int fills;

    /** What two sessions write to a server. */
    private interface Writes {
        void send(List<ZooKeeper> clients) throws Exception;
    }

    @BeforeEach
    void selectHome() {
        home = directory;
    }

    @Test
    void dataMigratesFromApacheAndBack() throws Exception {
        runApache(fill(2_500), SNAP_COUNT);
        assertTrue(
                files("snapshot.").size() > 1 && files("log.").size() > 1,
                "Apache's server has written several files of each kind");
        runZookit(fill(1_500), FILES, SNAP_COUNT);
        runZookit(NO_WRITES, FILES);
        runApache(fill(500));
        runZookit(NO_WRITES, FILES);
    }

    @Test
    void snappySnapshotsAreReadByBothServers() throws Exception {
        String snappy = "snapshot.compression.method=SNAPPY";
        runApache(fill(1_500), SNAP_COUNT, snappy);
        keepNewestSnapshot();
        String apaches = files("snapshot.").toString();
        assertTrue(apaches.endsWith(".snappy}"), apaches);

        runZookit(fill(1_500), FILES, SNAP_COUNT, snappy);
        keepNewestSnapshot();
        String own = files("snapshot.").toString();
        assertTrue(own.endsWith(".snappy}") && !own.equals(apaches), own);
        runApache(NO_WRITES);
    }

    @Test
    void apacheServerStartsOnDataCreatedByZookit() throws Exception {
        runZookit(fill(300), FILES, SNAP_COUNT, "snapshot.compression.method=gz", "preAllocSize=64");
        runApache(NO_WRITES);
    }

    /** Without digests, Apache ZooKeeper omits the digest from its snapshots, and rejects those that have one. */
    @Test
    void dataWithoutDigestsMigratesInBothDirections() throws Exception {
        String off = "digest.enabled=false";
        runApache(fill(1_500), SNAP_COUNT, off);
        keepNewestSnapshot();
        runZookit(fill(1_500), FILES, SNAP_COUNT, off);
        keepNewestSnapshot();
        runApache(NO_WRITES, off);
    }

    @Test
    void convertedDataIsReadableWithDigestsDisabled() throws Exception {
        runZookit(fill(300));
        tool("convert", "mapdb:" + data(), "files:" + data()).expect(0);
        runApache(NO_WRITES, "digest.enabled=false");
    }

    @Test
    void aLargeTreeIsConvertedToOtherDirectoriesAndBack() throws Exception {
        runApache(ApacheDataIT::fillLargeTree, "snapCount=" + Math.max(1_000, ZNODES / 3));
        runZookit(NO_WRITES, FILES);
        convertToNewHome("files", "mapdb").expect(0);
        runZookit(NO_WRITES);
        convertToNewHome("mapdb", "files").expect(0);
        runApache(NO_WRITES);
    }

    @Test
    void aDirectoryIsConvertedInPlaceRepeatedlyAndRefusesTheEmptyStorage() throws Exception {
        String[] there = {"convert", "files:" + data(), "mapdb:" + data()};
        String[] back = {"convert", "--set-aside", "mapdb:" + data(), "files:" + data()};
        runApache(fill(10));
        tool(there).expect(0);
        runZookit(fill(10));
        assertRefused(FILES);
        tool(back).expect(0);
        runApache(fill(10));
        assertRefused("plugin.storage=mapdb");
        runZookit(fill(10));
        tool(there).expect(0);
        runZookit(fill(10));
        tool(back).expect(0);
        runApache(NO_WRITES);
    }

    @Test
    void corruptDataIsRejectedWithItsLocationAndNothingIsWritten() throws Exception {
        runApache(ApacheDataIT::fillLargeTree, "snapCount=1000");
        // Adds a log file that no snapshot covers. With a low snapCount, ZooKeeper may start a new file at any write.
        runApache(
                clients -> {
                    for (int i = 0; i < 5; i++) {
                        byte[] value = new byte[DAMAGE_OFFSET];
                        clients.get(0).create("/more-" + i, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    }
                },
                "snapCount=1000000");
        Path target = directory.resolve("target");
        String[] convert = {"convert", "files:" + data(), "mapdb:" + target.resolve("data")};

        Path log = files("log.").lastEntry().getValue();
        flip(log, DAMAGE_OFFSET);
        Map<Path, Long> before = sizes();
        tool(convert).expect(3, log.getFileName().toString(), "offset");
        assertFalse(Files.exists(target), "something was written");
        assertEquals(before, sizes(), "the source was changed");
        flip(log, DAMAGE_OFFSET);

        NavigableMap<Long, Path> snapshots = files("snapshot.");
        Path snapshot = snapshots.pollLastEntry().getValue();
        for (Path older : snapshots.values()) {
            Files.delete(older);
        }
        flip(snapshot, (int) Files.size(snapshot) / 2);
        Files.delete(files("log.").firstEntry().getValue());
        tool(convert).expect(3, "missing");
        assertFalse(Files.exists(target), "something was written");
    }

    private Writes fill(int count) {
        int number = ++fills;
        return clients -> Znodes.fill(clients.get(0), "/fill-" + number, count, number);
    }

    private static void fillLargeTree(List<ZooKeeper> clients) throws Exception {
        ManyZnodes.fill(clients, ZNODES, 1);
    }

    private void runApache(Writes writes, String... lines) throws Exception {
        try (ApacheProcess server = ApacheProcess.start(home, withCommonLines(lines))) {
            checkWriteAndKill(server.connectString(), server, writes);
        }
    }

    private void runZookit(Writes writes, String... lines) throws Exception {
        try (Member server = Member.standalone(Distribution.built(), home, withCommonLines(lines))) {
            checkWriteAndKill(server.connectString(), server.process(), writes);
        }
    }

    private static String[] withCommonLines(String... lines) {
        return Stream.concat(
                        Stream.of("extendedTypesEnabled=true", "maxSessionTimeout=" + SESSION_TIMEOUT_MILLIS),
                        Stream.of(lines))
                .toArray(String[]::new);
    }

    private void checkWriteAndKill(String address, AutoCloseable server, Writes writes) throws Exception {
        List<ZooKeeper> clients =
                List.of(connect(address, SESSION_TIMEOUT_MILLIS), connect(address, SESSION_TIMEOUT_MILLIS));
        if (!tree.isEmpty()) {
            TreeReading.assertSame(tree, TreeReading.of(clients.get(0)));
        }
        if (writes != NO_WRITES) {
            writes.send(clients);
            tree = TreeReading.of(clients.get(0));
        }
        // Kills the server first, so that the sessions and their ephemerals survive.
        server.close();
        for (ZooKeeper client : clients) {
            // Otherwise close() would first try to reach the dead server.
            client.getTestable().injectSessionExpiration();
            client.close();
        }
    }

    /** Asserts that the server refuses to start with a storage that no longer has the data, and that the tools predict it. */
    private void assertRefused(String storage) throws Exception {
        try (Running refused = Member.refused(Distribution.built(), home, storage)) {
            assertEquals(3, refused.exitCode(), refused.text());
            assertTrue(refused.text().contains("zkTool.sh convert"), refused.text());
        }
        String file = home.resolve("zoo.cfg").toString();
        tool("check-config", file).expect(2, "would serve an empty tree");
    }

    private ToolRun convertToNewHome(String from, String to) throws Exception {
        Path source = data();
        home = directory.resolve(to);
        return tool("convert", from + ":" + source, to + ":" + data());
    }

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(directory, Map.of(), arguments);
    }

    private Path data() {
        return home.resolve("data");
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 0x55;
        Files.write(file, bytes);
    }

    private Map<Path, Long> sizes() throws IOException {
        return Stream.concat(files("log.").values().stream(), files("snapshot.").values().stream())
                .collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
    }

    /** Deletes all files that the newest snapshot does not need, so that recovery must use it. */
    private void keepNewestSnapshot() throws IOException {
        NavigableMap<Long, Path> snapshots = files("snapshot.");
        long newest = snapshots.lastKey();
        assertTrue(newest > 0, "a snapshot was written while znodes were created");
        NavigableMap<Long, Path> logs = files("log.");
        for (Path old : snapshots.headMap(newest, false).values()) {
            Files.delete(old);
        }
        for (Path old : logs.headMap(logs.floorKey(newest + 1), false).values()) {
            Files.delete(old);
        }
    }

    private NavigableMap<Long, Path> files(String prefix) throws IOException {
        NavigableMap<Long, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(data().resolve("version-2"))) {
            files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .forEach(file -> found.put(
                            Long.parseLong(file.getFileName().toString().split("\\.", -1)[1], 16), file));
        }
        return found;
    }

    /** A client that may read everything. */
    static ZooKeeper connect(String connectString, int sessionTimeoutMillis) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(connectString, sessionTimeoutMillis, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        assertTrue(connected.await(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS), "no connection");
        Znodes.authenticate(client);
        return client;
    }
}
