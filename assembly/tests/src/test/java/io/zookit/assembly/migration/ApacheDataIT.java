package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.ApacheServer;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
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
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data migrates from Apache ZooKeeper to Zookit and back with the same values, stats and sessions. */
class ApacheDataIT {
    private static final int SESSION_TIMEOUT_MILLIS = 40_000;
    private static final String OURS = "plugin.storage=files";
    private static final String TTL = "extendedTypesEnabled=true";
    private static final String SNAP_COUNT = "snapCount=700";

    @TempDir
    Path directory = Path.of("");

    @Test
    void dataMigratesFromApacheAndBack() throws Exception {
        Map<String, String> written;
        try (ApacheServer apache = ApacheServer.start(directory, SNAP_COUNT)) {
            ZooKeeper client = connect(apache.connectString());
            Znodes.fill(client, "/one", 2_500, 1);
            written = TreeReading.of(client);
            // Kills the server first, so that the session and its ephemerals survive.
            apache.process().kill();
            client.close();
        }
        assertTrue(
                files("snapshot.").size() > 1 && files("log.").size() > 1,
                "Apache's server has written several files of each kind");

        try (Member ours = Member.standalone(Distribution.built(), directory, OURS, TTL, SNAP_COUNT)) {
            ZooKeeper client = connect(ours.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            Znodes.fill(client, "/two", 1_500, 2);
            written = TreeReading.of(client);
            ours.process().kill();
            client.close();
        }
        try (Member ours = Member.standalone(Distribution.built(), directory, OURS, TTL)) {
            ZooKeeper client = connect(ours.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            ours.process().kill();
            client.close();
        }

        try (ApacheServer apache = ApacheServer.start(directory)) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            Znodes.fill(client, "/three", 500, 3);
            written = TreeReading.of(client);
            apache.process().kill();
            client.close();
        }
        try (Member ours = Member.standalone(Distribution.built(), directory, OURS, TTL)) {
            ZooKeeper client = connect(ours.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
    }

    @Test
    void snappySnapshotsAreReadByBothServers() throws Exception {
        String snappy = "snapshot.compression.method=SNAPPY";
        Map<String, String> written;
        try (ApacheServer apache = ApacheServer.start(directory, SNAP_COUNT, snappy)) {
            ZooKeeper client = connect(apache.connectString());
            Znodes.fill(client, "/one", 1_500, 1);
            written = TreeReading.of(client);
            apache.process().kill();
            client.close();
        }
        keepNewestSnapshot();
        String apaches = files("snapshot.").toString();
        assertTrue(apaches.endsWith(".snappy}"), apaches);
        try (Member ours = Member.standalone(Distribution.built(), directory, OURS, TTL, SNAP_COUNT, snappy)) {
            ZooKeeper client = connect(ours.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            Znodes.fill(client, "/two", 1_500, 2);
            written = TreeReading.of(client);
            ours.process().kill();
            client.close();
        }
        keepNewestSnapshot();
        String own = files("snapshot.").toString();
        assertTrue(own.endsWith(".snappy}") && !own.equals(apaches), own);
        try (ApacheServer apache = ApacheServer.start(directory)) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
    }

    @Test
    void apacheServerStartsOnDataCreatedByZookit() throws Exception {
        Map<String, String> written;
        try (Member ours = Member.standalone(
                Distribution.built(),
                directory,
                OURS,
                TTL,
                SNAP_COUNT,
                "snapshot.compression.method=gz",
                "preAllocSize=64")) {
            ZooKeeper client = connect(ours.connectString());
            Znodes.fill(client, "/ours", 300, 4);
            written = TreeReading.of(client);
            ours.process().kill();
            client.close();
        }
        try (ApacheServer apache = ApacheServer.start(directory)) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
    }

    /** Without digests, Apache ZooKeeper omits the digest from its snapshots, and rejects those that have one. */
    @Test
    void dataWithoutDigestsMigratesInBothDirections() throws Exception {
        String off = "digest.enabled=false";
        Map<String, String> written;
        try (ApacheServer apache = ApacheServer.start(directory, SNAP_COUNT, off)) {
            ZooKeeper client = connect(apache.connectString());
            Znodes.fill(client, "/one", 1_500, 1);
            written = TreeReading.of(client);
            apache.process().kill();
            client.close();
        }
        keepNewestSnapshot();
        try (Member ours = Member.standalone(Distribution.built(), directory, OURS, TTL, SNAP_COUNT, off)) {
            ZooKeeper client = connect(ours.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            Znodes.fill(client, "/two", 1_500, 2);
            written = TreeReading.of(client);
            ours.process().kill();
            client.close();
        }
        keepNewestSnapshot();
        try (ApacheServer apache = ApacheServer.start(directory, off)) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
    }

    @Test
    void convertedDataIsReadableWithDigestsDisabled() throws Exception {
        Map<String, String> written;
        try (Member ours = Member.standalone(Distribution.built(), directory, TTL)) {
            ZooKeeper client = connect(ours.connectString());
            Znodes.fill(client, "/ours", 300, 5);
            written = TreeReading.of(client);
            ours.process().kill();
            client.close();
        }
        Path data = directory.resolve("data");
        Path tool = Distribution.built().directory().resolve("bin/zkTool.sh");
        List<String> convert = List.of(tool.toString(), "convert", "mapdb:" + data, "files:" + data);
        try (Running conversion = Running.start(directory, Map.of(), convert)) {
            assertEquals(0, conversion.exitCode(), conversion.text());
        }
        try (ApacheServer apache = ApacheServer.start(directory, "digest.enabled=false")) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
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
        try (Stream<Path> files = Files.list(directory.resolve("data/version-2"))) {
            files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .forEach(file -> found.put(
                            Long.parseLong(file.getFileName().toString().split("\\.", -1)[1], 16), file));
        }
        return found;
    }

    private static ZooKeeper connect(String connectString) throws Exception {
        return connect(connectString, SESSION_TIMEOUT_MILLIS);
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
