package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.TreeReading;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin commands {@code snapshot} and {@code restore}, between Zookit and Apache ZooKeeper. */
class SnapshotStreamIT {
    private static final int SESSION_TIMEOUT_MILLIS = 40_000;
    private static final String EACH_TIME = "admin.rateLimiterIntervalInMS=0";
    private static final String TTL = "extendedTypesEnabled=true";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path directory = Path.of("");

    private static ZooKeeper connect(String servers) throws Exception {
        return ApacheDataIT.connect(servers, SESSION_TIMEOUT_MILLIS);
    }

    private static HttpRequest.Builder command(int port, String name) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/commands/" + name))
                .header("Authorization", "digest " + Znodes.USER);
    }

    private static HttpResponse<byte[]> snapshot(int port) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = HTTP.send(command(port, "snapshot").build(), BodyHandlers.ofByteArray());
        assertEquals(200, answer.statusCode(), () -> new String(answer.body(), StandardCharsets.UTF_8));
        assertEquals(answer.body().length, Integer.parseInt(header(answer, "snapshot_size")));
        return answer;
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElseThrow();
    }

    private static String restore(int port, byte[] snapshot) throws IOException, InterruptedException {
        return HTTP.send(
                        command(port, "restore")
                                .POST(BodyPublishers.ofByteArray(snapshot))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    /** Returns what a restore preserves: everything except zxids, times and ephemerals. Adds a margin to each data version above 0. */
    private static Map<String, String> lasting(ZooKeeper client, int margin) throws Exception {
        Map<String, String> lasting = new TreeMap<>();
        TreeReading.of(client).forEach((path, line) -> {
            // Data, stat and ACL. The stat starts with czxid, mzxid, ctime, mtime, version, cversion, aversion, owner.
            String[] parts = line.split(" ", 3);
            String[] stat = parts[1].split(",", -1);
            int saved = Integer.parseInt(stat[4]);
            int version = saved > 0 ? saved + margin : saved;
            String aclVersion = stat[6];
            String ephemeralOwner = stat[7];
            if (ephemeralOwner.equals("0")) {
                lasting.put(path, parts[0] + " " + version + " " + aclVersion + " " + parts[2]);
            }
        });
        return lasting;
    }

    @Test
    void apacheStartsFromAZookitSnapshotStream() throws Exception {
        int port = Ports.free();
        Map<String, String> written;
        Path data = directory.resolve("apache/data/version-2");
        try (Member ours = Member.standalone(
                Distribution.built(), directory.resolve("ours"), TTL, EACH_TIME, "admin.serverPort=" + port)) {
            ZooKeeper client = connect(ours.connectString());
            Znodes.fill(client, "/one", 800, 1);
            written = TreeReading.of(client);
            HttpResponse<byte[]> answer = snapshot(port);
            Files.createDirectories(data);
            Files.write(data.resolve("snapshot." + header(answer, "last_zxid").substring(2)), answer.body());
            client.close();
        }
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("apache"), "snapshot.trust.empty=true")) {
            ZooKeeper client = connect(apache.connectString());
            TreeReading.assertSame(written, TreeReading.of(client));
            client.close();
        }
    }

    @Test
    void anApacheSnapshotIsRestoredOnAllZookitMembers() throws Exception {
        Map<String, String> written;
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("apache"), "snapCount=100")) {
            ZooKeeper client = connect(apache.connectString());
            Znodes.fill(client, "/one", 800, 1);
            client.create("/one/restored", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.close();
        }
        // Apache ZooKeeper writes a full snapshot at the end of its startup.
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("apache"))) {
            ZooKeeper client = connect(apache.connectString());
            written = lasting(client, 1_000_000);
            client.close();
        }
        byte[] snapshot = Files.readAllBytes(newest(directory.resolve("apache/data/version-2")));
        Map<Integer, Integer> ports = new TreeMap<>();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            for (Member member : ensemble.members()) {
                int port = Ports.free();
                ports.put(member.id(), port);
                ensemble.start(member.id(), "admin.enableServer=true", EACH_TIME, "admin.serverPort=" + port);
            }
            ensemble.awaitAll();
            ensemble.filled("/other", 300);
            int leader = ports.get(ensemble.awaitLeader().id());
            String elsewhere = restore(ports.get(ensemble.awaitFollower().id()), snapshot);
            assertTrue(elsewhere.contains("a restore must run on the leader"), elsewhere);
            byte[] damaged = snapshot.clone();
            damaged[damaged.length / 2] ^= 1;
            String refused = restore(leader, damaged);
            assertTrue(refused.contains("nothing has changed"), refused);

            String answer = restore(leader, snapshot);
            assertTrue(answer.endsWith("\"error\" : null\n}"), answer);
            String metrics = HTTP.send(command(leader, "monitor").build(), BodyHandlers.ofString())
                    .body();
            assertTrue(metrics.contains("\"cnt_restore_time\" : 1,"), metrics);
            assertTrue(metrics.contains("\"restore_error_count\" : 1,"), metrics);
            for (Member member : ensemble.members()) {
                ZooKeeper client = connect(member.connectString());
                client.sync("/", (code, path, context) -> {}, null);
                TreeReading.assertSame(written, lasting(client, 0));
                client.close();
            }
        }
    }

    private static Path newest(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .max((one, other) -> Long.compare(zxid(one), zxid(other)))
                    .orElseThrow();
        }
    }

    private static long zxid(Path file) {
        return Long.parseLong(file.getFileName().toString().substring("snapshot.".length()), 16);
    }
}
