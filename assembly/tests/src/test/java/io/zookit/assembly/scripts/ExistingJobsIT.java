package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cleanup, backup and service scripts that were written for Apache ZooKeeper. */
class ExistingJobsIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    @Test
    void keepingOnlyTheNewestLogAndSnapshotLosesNothing() throws Exception {
        try (Member server = Member.standalone(distribution, directory, "plugin.storage=files")) {
            for (int restart = 0; restart < 2; restart++) {
                List<Path> before = snapshots(server);
                create(server.connectString(), "/before" + restart);
                server.process().kill();
                server.restart();
                Waiting.until(
                        () -> snapshots(server).stream()
                                .anyMatch(file -> !before.contains(file) && !file.endsWith("snapshot.0")),
                        server.process()::text);
            }
            create(server.connectString(), "/last");
            ToolRun.of(
                            server.data().resolve("version-2"),
                            Map.of(),
                            List.of(
                                    "bash",
                                    "-c",
                                    "for kind in log snapshot; do ls -t $kind* | tail -n +2 | xargs rm; done"))
                    .expect(0);
            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                assertEquals(
                        Set.of("before0", "before1", "last", "zookeeper"),
                        Set.copyOf(client.zk().getChildren("/", false)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopEndsZooKeeperAndAConversionOutOfItsFolderIsReported(boolean outside) throws Exception {
        Path data = directory.resolve("data");
        String file = directory.resolve("zoo.cfg").toString();
        try (ApacheProcess apache = ApacheProcess.start(directory)) {
            create(apache.connectString(), "/before");
            for (String verb : List.of("start", "start-foreground")) {
                ToolRun.of(directory, Map.of(), List.of(distribution.script().toString(), verb, file))
                        .expect(1, "Process " + apache.process().pid() + " has a log in");
            }
            Files.writeString(
                    data.resolve("zookeeper_server.pid"),
                    Long.toString(apache.process().pid()));
            ToolRun.of(directory, Map.of(), List.of(distribution.script().toString(), "start", file))
                    .expect(1, "already running");
            ToolRun.of(directory, Map.of(), List.of(distribution.script().toString(), "stop", file))
                    .expect(0, "STOPPED");
            assertEquals(143, apache.exitCode());
        }
        String unconverted =
                ToolRun.tool(directory, Map.of(), "check-config", file).text();
        assertTrue(unconverted.contains("would start") && !unconverted.contains("no longer updated"), unconverted);
        if (outside) {
            Files.createDirectory(data.resolve("mapdb-1"));
        }
        String converted = ToolRun.tool(directory, Map.of(), "convert", "files:" + data, "mapdb:" + data)
                .expect(0)
                .text();
        assertEquals(outside, converted.contains("version-2 will no longer be updated"), converted);
        String checked = ToolRun.tool(directory, Map.of(), "check-config", file)
                .expect(0)
                .text();
        assertEquals(outside, checked.contains("version-2 is no longer updated"), checked);
        try (Member server = Member.standalone(distribution, directory)) {
            assertEquals(
                    outside,
                    server.process().text().contains("version-2 is no longer updated"),
                    server.process()::text);
            if (outside) {
                Files.move(data.resolve("version-2"), data.resolve("version-2.converted"));
            }
            create(server.connectString(), "/after");
        }
        ToolRun.tool(directory, Map.of(), "convert", "--set-aside", "mapdb:" + data, "files:" + data)
                .expect(0);
        try (ApacheProcess apache = ApacheProcess.start(directory);
                Client client = Client.connect(apache.connectString())) {
            assertNotNull(client.zk().exists("/after", false));
        }
    }

    private static List<Path> snapshots(Member server) {
        return Distribution.list(server.data().resolve("version-2")).stream()
                .filter(file -> file.getFileName().toString().startsWith("snapshot."))
                .toList();
    }

    private static void create(String servers, String path) throws Exception {
        try (Client client = Client.connect(servers)) {
            client.zk().create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}
