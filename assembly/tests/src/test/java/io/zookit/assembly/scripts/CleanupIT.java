package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code zkCleanup.sh}, the usual nightly job, while the server writes. */
class CleanupIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int SNAPSHOTS = 6;
    private static final int WRITES_MAX = 20_000;

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"mapdb, version-2, --config .", "files, version-2, --config . data", "mapdb, version-2, data data"})
    void oldSnapshotsArePurgedWhileTheServerRuns(String storage, String folder, String place) throws Exception {
        Path data = directory.resolve("data").resolve(folder);
        int written = 0;
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=" + storage, "snapCount=50");
                Client client = Client.connect(server)) {
            while (snapshots(data) < SNAPSHOTS && written < WRITES_MAX) {
                create(client, written++);
            }
            String output = cleanUp(place);
            assertTrue(output.contains("Removing file: ") && output.contains("snapshot."), output);
            assertTrue(snapshots(data) >= 3, "three stay, and there may be a new one");
            for (int i = 0; i < 100; i++) {
                create(client, written++);
            }
            server.process().kill();
        }
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=" + storage);
                Client client = Client.connect(server)) {
            for (int i = 0; i < written; i++) {
                assertNotNull(client.zk().exists("/" + i, false), "/" + i);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"mapdb, version-2", "files, version-2"})
    void reclaimLeavesOneNewSnapshotAndLosesNothing(String storage, String folder) throws Exception {
        Path data = directory.resolve("data").resolve(folder);
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=" + storage);
                Client client = Client.connect(server)) {
            create(client, 0);
            ToolRun.tool(directory, Map.of(), "purge", storage + ":data", "--reclaim")
                    .expect(0, "left: snapshots [0x2], no log");
            assertEquals(1, snapshots(data));
            create(client, 1);
            server.process().kill();
        }
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=" + storage);
                Client client = Client.connect(server)) {
            assertNotNull(client.zk().exists("/0", false));
            assertNotNull(client.zk().exists("/1", false));
        }
    }

    @ParameterizedTest
    @CsvSource({"mapdb, mapdb-1, 0, 1", "mapdb, mapdb-1, 1, 0", "mapdb, version-2, 0, 0", "files, version-2, 0, 0"})
    void aStorageThatNothingPurgesIsReportedOnce(String storage, String folder, int interval, long warnings)
            throws Exception {
        Files.createDirectories(directory.resolve("data").resolve(folder));
        try (Member server = Member.standalone(
                DISTRIBUTION, directory, "plugin.storage=" + storage, "autopurge.purgeInterval=" + interval)) {
            ToolRun check =
                    ToolRun.tool(directory, Map.of(), "check-config", "zoo.cfg").expect(0);
            for (String text : List.of(server.process().text(), check.text())) {
                assertEquals(
                        warnings,
                        text.lines()
                                .filter(line -> line.matches(".*WARN.*autopurge.purgeInterval=1.*zkCleanup.sh.*"))
                                .count(),
                        text);
            }
        }
    }

    private static void create(Client client, int number) throws Exception {
        client.zk().create("/" + number, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private String cleanUp(String place) throws InterruptedException {
        String script = DISTRIBUTION.directory().resolve("bin/zkCleanup.sh").toString();
        List<String> command = new ArrayList<>(List.of(script));
        command.addAll(List.of((place + " -n 3").split(" ", -1)));
        try (Running tool = Running.start(directory, Map.of(), command)) {
            assertEquals(0, tool.exitCode(), tool.text());
            return tool.text();
        }
    }

    private static long snapshots(Path data) throws Exception {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .count();
        }
    }
}
