package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps for a return to the image of release 1.4.0, which exits on a new directory of {@code mapdb}. */
@Timeout(600)
class ChartDowngradeIT {
    @TempDir
    Path directory = Path.of("");

    private final List<Pod> pods = new ArrayList<>();

    @AfterEach
    void closePods() {
        pods.forEach(Pod::close);
    }

    @Test
    void eachPodCopiesTheDataToANewVolume() throws Exception {
        Distribution earlier = earlierImage();
        try (Hosts hosts = hosts(3)) {
            start(hosts, 3);
            pods.get(0).client("create", "/kept", "yes");
            // A StatefulSet begins with the highest ordinal.
            for (int place = 2; place >= 0; place--) {
                replace(pods.get(place), earlier);
                pods.get(place).awaitMode("Mode: follower", "Mode: leader");
                assertTrue(pods.get(place).client("get", "/kept").contains("yes"));
            }
        }
    }

    @Test
    void aSingleReplicaRestoresItsBackup() throws Exception {
        Distribution earlier = earlierImage();
        try (Hosts hosts = hosts(1)) {
            start(hosts, 1);
            Pod pod = pods.get(0);
            pod.client("create", "/kept", "yes");
            Path backup = directory.resolve("backup.zkb");
            pod.script(
                    "zkTool.sh",
                    Map.of("ZK_AUTH", "digest:super:secret"),
                    "backup",
                    "--server",
                    "127.0.0.1:2181",
                    backup.toString());

            replace(pod, earlier);
            pod.awaitMode("Mode: standalone");
            try (Running restore = pod.restore(backup)) {
                assertEquals(0, restore.exitCode(), restore::text);
            }
            assertTrue(pod.client("get", "/kept").contains("yes"));
        }
    }

    private Hosts hosts(int count) throws Exception {
        return Hosts.named(
                directory,
                IntStream.range(0, count)
                        .mapToObj(place -> "zookit-" + place + ".zookit-headless.prod.svc")
                        .toList());
    }

    private void start(Hosts hosts, int count) throws Exception {
        Chart chart = Chart.render(directory, "--set", "replicas=" + count, "--set", "env.ZOO_SUPER_PASSWORD=secret");
        Pod.configure(directory, chart);
        Object spec = Documents.at(chart.resource("StatefulSet", "zookit"), "spec", "template", "spec");
        for (int place = 0; place < count; place++) {
            pods.add(new Pod(
                    hosts, place, directory, Documents.list(spec, "containers").get(0)));
            pods.get(place).start();
        }
        for (Pod pod : pods) {
            pod.awaitMode("Mode: leader", "Mode: follower", "Mode: standalone");
        }
    }

    private void replace(Pod pod, Distribution image) throws Exception {
        pod.stop(pods.size());
        pod.runs(image);
        pod.start();
        pod.awaitEnd();
        assertTrue(pod.text().contains("mapdb-1"), pod::text);
        pod.deleteVolumes();
        pod.start();
    }

    private Distribution earlierImage() throws Exception {
        Distribution image = Release.oldestSupported().distribution().copyTo(directory.resolve("earlier"));
        List<String> extraction = List.of(
                "sh",
                "-c",
                "git archive \"$0:deploy\" image | tar -x -C \"$1\"",
                Release.oldestSupported().commit(),
                image.directory().toString());
        try (Running git = Running.start(Maven.source(), System.getenv(), extraction)) {
            assertEquals(0, git.exitCode(), git::text);
        }
        return image;
    }
}
