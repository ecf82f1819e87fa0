package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Running;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the chart's backup job, and restores the result in a server's pod. */
@Timeout(300)
class ChartBackupIT {
    /** The exit code after which Kubernetes does not retry the job. */
    private static final int DATA_LOST = 65;

    private static final String EXPIRED = "prod_zookit-20010101T000000Z.zkb";
    private static final String PREVIOUS = "prod_zookit-20020101T000000Z.zkb";
    private static final String COPY = PREVIOUS.replace(".zkb", "-kept.zkb");
    private static final Set<String> KEPT = Set.of(PREVIOUS, COPY, "prod_zookit-2-20000101T000000Z.zkb", "notes.txt");

    @TempDir
    Path directory = Path.of("");

    /** Requires a scheme that the pods cannot use. The password ends like a file from an editor on Windows. */
    private static final String ENFORCED = ",config.enforce\\.auth\\.enabled=true,config.enforce\\.auth\\.schemes=x509"
            + ",config.plugin\\.auth=world\\,digest\\,super\\,x509"
            + ",config.DigestAuthenticationProvider\\.digestAlg=SHA-512"
            + ",env.ZK_AUTH=digest:super:secret,env.ZOO_SUPER_PASSWORD=secret\r\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup.existingClaim=b" + ENFORCED,
                "backup.rclone.secret=s,backup.rclone.destination=store:/backups"
            })
    void onlyAStoredBackupReplacesAnOlderOne(String destination) throws Exception {
        assumeTrue(!destination.contains("rclone") || Running.program("rclone").isPresent(), "rclone is not installed");
        Chart chart = Chart.render(directory, "--set", "replicas=1,backup.enabled=true,backup.keep=2," + destination);
        Files.writeString(
                directory.resolve("backup.sh"),
                Documents.text(chart.resource("ConfigMap", "-zk-backup"), "data", "backup.sh"));
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Files.createFile(backups.resolve(EXPIRED));
        for (String name : KEPT) {
            Files.createFile(backups.resolve(name));
        }
        Pod.configure(directory, chart);
        Object server =
                Documents.at(chart.resource("StatefulSet", "zookit"), "spec", "template", "spec", "containers", 0);
        try (Hosts hosts = Hosts.named(directory, List.of("zookit.prod.svc"));
                Pod pod = new Pod(hosts, 0, directory, Documents.map(server))) {
            try (Running withoutBackup = run(hosts, chart, "containers")) {
                assertNotEquals(0, withoutBackup.exitCode(), withoutBackup::text);
                assertTrue(Files.exists(backups.resolve(EXPIRED)));
            }

            pod.start();
            pod.awaitMode("Mode: standalone");
            Files.writeString(backups.resolve(PREVIOUS), "good");
            assertEquals(DATA_LOST, runJob(hosts, chart));
            assertEquals("good", Files.readString(backups.resolve(COPY)));
            assertTrue(Files.exists(backups.resolve(EXPIRED)));
            Files.delete(backups.resolve("prod_zookit-empty.zkb"));

            pod.client("create", "/kept", "precious");
            assertEquals(0, runJob(hosts, chart));
            TreeSet<String> names = new TreeSet<>();
            Distribution.list(backups)
                    .forEach(file -> names.add(file.getFileName().toString()));
            Path newest = backups.resolve(names.pollLast());
            assertEquals(KEPT, names);

            pod.client("delete", "/kept");
            try (Running restore = pod.restore(newest)) {
                assertEquals(0, restore.exitCode(), restore::text);
            }
            assertTrue(pod.client("get", "/kept").contains("precious"));

            byte[] laterZxid = ByteBuffer.allocate(24)
                    .put("ZKBACKUP".getBytes(StandardCharsets.US_ASCII))
                    .putLong(16, Long.MAX_VALUE)
                    .array();
            Files.delete(newest);
            Files.write(backups.resolve(PREVIOUS), laterZxid);
            assertEquals(DATA_LOST, runJob(hosts, chart));
            assertArrayEquals(laterZxid, Files.readAllBytes(backups.resolve(COPY)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAMissingBucketIsCreated(boolean exists) throws Exception {
        assumeTrue(Running.program("rclone").isPresent(), "rclone is not installed");
        Files.writeString(directory.resolve("backup.zkb"), "content");
        try (S3Bucket bucket = new S3Bucket(exists)) {
            Map<String, String> variables = Map.of(
                    "TMPDIR", directory.toString(),
                    "BACKUP_PREFIX", "prod",
                    "BACKUP_KEEP", "2",
                    "AWS_EC2_METADATA_DISABLED", "true",
                    "RCLONE_CONFIG", "/dev/null",
                    "RCLONE_CONFIG_STORE_TYPE", "s3",
                    "RCLONE_CONFIG_STORE_PROVIDER", "Other",
                    "RCLONE_CONFIG_STORE_ENDPOINT", bucket.endpoint(),
                    "RCLONE_CONFIG_STORE_ACCESS_KEY_ID", "key\r\n",
                    "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY", "secret\n");
            // rclone cannot combine an inherited CA bundle with its own HTTP transport.
            List<String> command = List.of(
                    "env",
                    "-u",
                    "AWS_CA_BUNDLE",
                    "sh",
                    Chart.FOLDER.resolve("files/backup.sh").toString(),
                    "rclone",
                    "store:bucket/zookit");
            try (Running store = Running.start(directory, variables, command)) {
                assertEquals(0, store.exitCode(), store::text);
            }
            assertEquals(List.of("content"), bucket.contents());
        }
    }

    @Test
    void aJobThatFindsLostDataIsNotRetried() throws Exception {
        Chart chart = Chart.render(directory, "--set", "backup.enabled=true,backup.existingClaim=b");
        Object job = Documents.at(chart.resource("CronJob", "-zk-backup"), "spec", "jobTemplate", "spec");
        Object rule = Documents.at(job, "podFailurePolicy", "rules", 0);
        assertEquals("FailJob", Documents.text(rule, "action"));
        assertEquals(List.of(), Documents.at(rule, "onPodConditions"));
        assertEquals(DATA_LOST, Documents.at(rule, "onExitCodes", "values", 0));
        assertEquals(
                Documents.text(job, "template", "spec", "containers", 0, "name"),
                Documents.text(rule, "onExitCodes", "containerName"));
        // Kubernetes rejects the policy for pods whose containers restart.
        assertEquals("Never", Documents.text(job, "template", "spec", "restartPolicy"));
    }

    private int runJob(Hosts hosts, Chart chart) throws Exception {
        try (Running take = run(hosts, chart, "initContainers")) {
            assertEquals(0, take.exitCode(), take::text);
        }
        try (Running store = run(hosts, chart, "containers")) {
            return store.exitCode();
        }
    }

    private Running run(Hosts hosts, Chart chart, String step) throws Exception {
        Object container = Documents.at(
                chart.resource("CronJob", "-zk-backup"), "spec", "jobTemplate", "spec", "template", "spec", step, 0);
        Map<String, String> variables = new HashMap<>(Chart.environment(container));
        variables.put("PATH", Distribution.built().directory().resolve("bin") + ":" + System.getenv("PATH"));
        variables.put("TMPDIR", directory.toString());
        variables.put("RCLONE_CONFIG_STORE_TYPE", "local\n");
        List<String> command = ((List<?>) Documents.at(container, "command"))
                .stream()
                        .map(word -> word.toString()
                                .replace("/backups", directory + "/backups")
                                .replace("/scripts", directory.toString()))
                        .toList();
        return Running.start(directory, variables, hosts.on(0, command));
    }
}
