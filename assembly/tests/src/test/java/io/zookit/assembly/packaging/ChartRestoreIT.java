package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the chart's restore jobs on the volumes of stopped pods, and then starts the pods. */
@Timeout(300)
class ChartRestoreIT {
    private static final String FILE = "saved.zkb";

    @TempDir
    Path directory = Path.of("");

    private static Object podOf(Chart chart, int ordinal) {
        return Documents.at(chart.resource("Job", "-" + ordinal), "spec", "template", "spec");
    }

    @Test
    void thePodsServeTheBackupAndARollbackDoesNotRepeatIt() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        try (Member server = Member.standalone(Distribution.built(), directory.resolve("source"));
                Client client = Client.connect(server)) {
            client.zk().create("/kept", Client.bytes("precious"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            ToolRun.tool(backups, Map.of(), "backup", FILE, "--server", server.connectString())
                    .expect(0);
        }
        Chart chart = Chart.render(
                directory, "--set", "backup.existingClaim=b,restore.options={--set-aside},restore.file=" + FILE);
        Object servers = chart.resource("StatefulSet", "zookit");
        assertEquals(0, Documents.at(servers, "spec", "replicas"));
        assertEquals(
                Documents.at(servers, "spec", "volumeClaimTemplates", 0, "spec"),
                Documents.at(chart.resource("PersistentVolumeClaim", "data-zookit-2"), "spec"));
        Pod.configure(directory, chart);
        Map<String, Object> container =
                Documents.map(Documents.at(servers, "spec", "template", "spec", "containers", 0));
        List<String> names = IntStream.range(0, 3)
                .mapToObj(ordinal -> "zookit-" + ordinal + ".zookit-headless.prod.svc")
                .toList();
        try (Hosts hosts = Hosts.named(directory, names);
                Pod first = new Pod(hosts, 0, directory, container);
                Pod second = new Pod(hosts, 1, directory, container);
                Pod third = new Pod(hosts, 2, directory, container)) {
            assertTrue(runJob(hosts, chart, 2).contains("will wait"));
            assertTrue(runJob(hosts, chart, 1).contains("will wait"));
            assertTrue(runJob(hosts, chart, 0).contains("1 znode created"));
            List<Pod> pods = List.of(third, second, first);
            for (Pod pod : pods) {
                pod.start();
            }
            for (Pod pod : pods) {
                pod.awaitMode("Mode: leader", "Mode: follower");
            }
            assertTrue(third.client("get", "/kept").contains("precious"));
            first.stop(0);
            assertTrue(runJob(hosts, chart, 0).contains("has already"));
        }
    }

    private String runJob(Hosts hosts, Chart chart, int ordinal) throws Exception {
        Map<String, Object> container =
                new HashMap<>(Documents.map(Documents.at(podOf(chart, ordinal), "containers", 0)));
        container.put(
                "command",
                ((List<?>) container.get("command"))
                        .stream()
                                .map(word -> word.toString().replaceFirst("^/backups", "backups"))
                                .toList());
        try (Pod pod = new Pod(hosts, ordinal, directory, container);
                Running job = pod.command()) {
            assertEquals(0, job.exitCode(), job::text);
            return job.text();
        }
    }

    @Test
    void onlyTheFirstJobFetchesTheBackup() throws Exception {
        assumeTrue(Running.program("rclone").isPresent(), "rclone is not installed");
        Path remote = Files.createDirectory(directory.resolve("remote"));
        Files.writeString(remote.resolve(FILE), "content");
        Chart chart = Chart.render(
                directory,
                "--set",
                "backup.rclone.secret=s,backup.rclone.destination=store:" + remote + ",restore.file=" + FILE);
        assertFalse(Documents.map(podOf(chart, 1)).containsKey("initContainers"));
        List<String> command = ((List<?>) Documents.at(podOf(chart, 0), "initContainers", 0, "command"))
                .stream()
                        .map(word -> word.toString()
                                .replace(
                                        "/scripts",
                                        Chart.FOLDER.resolve("files").toString()))
                        .toList();
        Map<String, String> variables = Map.of(
                "TMPDIR", directory.toString(), "RCLONE_CONFIG", "/dev/null", "RCLONE_CONFIG_STORE_TYPE", "local\n");
        ToolRun.of(directory, variables, command).expect(0);
        assertEquals("content", Files.readString(directory.resolve("backup.zkb")));
    }
}
