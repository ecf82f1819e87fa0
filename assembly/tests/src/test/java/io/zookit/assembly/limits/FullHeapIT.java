package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PipelinedSession;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.APIErrorException;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.MarshallingErrorException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers whose data has reached {@code limits.dataBytes}. */
class FullHeapIT {
    private static final long MEGABYTE = 1 << 20;

    /** Slightly more than half a G1 region, so that each value occupies a whole one. */
    private static final int HUMONGOUS_BYTES = 530_000;

    private static final int SESSION_MILLIS = 30_000;

    @TempDir
    Path directory = Path.of("");

    @Test
    void aFullEnsembleRestartsResynchronizesAndResumesWrites() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("tickTime=2000", "snapCount=200", "autopurge.purgeInterval=1", "forceSync=no")
                .started("-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC")) {
            ensemble.member(1)
                    .startsWith(List.of("-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:-UseCompressedOops"));
            ensemble.startAll();
            int large;
            try (Client client = Client.connect(ensemble.connectString(), SESSION_MILLIS)) {
                for (int batch = 0; batch < 100; batch++) {
                    client.zk().multi(creates("/small-" + batch + "-", 1_000));
                }
                large = fill(client.zk(), "/large-", HUMONGOUS_BYTES);
                fill(client.zk(), "/rest-", 10_000);
                assertTrue(large > 140 && large < 176, "values: " + large);
                assertOnlyGrowthIsRefused(client.zk());
            }
            assertTrue(metric(ensemble.awaitLeader().word("mntr"), "bytes_before_data_limit") < 2 * MEGABYTE);
            assertTrue(ensemble.text().contains("Delete znodes"), ensemble::text);

            for (Member member : ensemble.members()) {
                assertTrue(member.lives(), member::text);
                member.kill();
                ensemble.start(member.id());
                ensemble.awaitAll();
            }
            Member wiped = ensemble.awaitFollower();
            wiped.kill();
            wiped.wipe();
            ensemble.start(wiped.id());
            ensemble.awaitAll();
            synchronizeOverAFullTree(ensemble);

            for (Member member : ensemble.members()) {
                try (Client client = Client.connect(member.connectString(), SESSION_MILLIS)) {
                    ZooKeeper zk = client.zk();
                    assertEquals(HUMONGOUS_BYTES, zk.getData("/large-" + (large - 1), false, null).length);
                    fill(zk, "/last-" + member.id() + "-", HUMONGOUS_BYTES);
                    zk.delete("/large-" + member.id(), -1);
                    zk.delete("/large-1" + member.id(), -1);
                    create(zk, "/resumed-" + member.id(), HUMONGOUS_BYTES, CreateMode.PERSISTENT);
                }
            }
            assertTrue(ensemble.members().stream().allMatch(Member::lives), ensemble::text);
            assertFalse(ensemble.text().contains("OutOfMemoryError"), ensemble::text);
        }
    }

    /** Lets a follower fall so far behind that it receives a snapshot while it holds its old tree. */
    private static void synchronizeOverAFullTree(Ensemble ensemble) throws Exception {
        Member behind = ensemble.awaitFollower();
        behind.kill();
        try (Client client = Client.connect(ensemble.connectStringWithout(behind), SESSION_MILLIS)) {
            for (int i = 0; i < 100_100; i++) {
                client.zk().setData("/small-0-0", null, -1, null, null);
            }
            client.zk().setData("/small-0-0", null, -1);
        }
        ensemble.start(behind.id());
        ensemble.awaitAll();
        behind.process().awaitLine("Reloaded the state");
    }

    private static void assertOnlyGrowthIsRefused(ZooKeeper zk) throws Exception {
        byte[] value = zk.getData("/rest-0", false, null);
        zk.setData("/rest-0", value, -1);
        assertThrows(APIErrorException.class, () -> zk.setData("/rest-0", new byte[100_000], -1));
        KeeperException multi = assertThrows(APIErrorException.class, () -> zk.multi(creates("/more-", 1_000)));
        assertEquals(1_000, multi.getResults().size());
        create(zk, "/lock", 100_000, CreateMode.EPHEMERAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty", "selector"})
    void simultaneousWritesThatExceedAllMemoryAreQueued(String transport) throws Exception {
        Distribution distribution = Distribution.built().copyWithSelectorTransport(directory.resolve("copy"));
        int writers = 200;
        ExecutorService threads = Executors.newCachedThreadPool();
        CyclicBarrier connected = new CyclicBarrier(writers);
        try (Member server = Member.standalone(
                        distribution,
                        directory,
                        Map.of("SERVER_JVMFLAGS", "-Xmx96m -XX:MaxDirectMemorySize=48m"),
                        "plugin.transport=" + transport,
                        "maxClientCnxns=0");
                Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            create(client.zk(), "/state", 0, CreateMode.PERSISTENT);
            byte[] value = new byte[1_000_000];
            Callable<Boolean> write = () -> {
                try (PipelinedSession session = new PipelinedSession(server.clientPort()).reading(threads)) {
                    connected.await(2, TimeUnit.MINUTES);
                    session.send(List.of(5, "/state", value, -1));
                    session.await();
                    return session.isDisconnected();
                }
            };
            for (Future<Boolean> disconnected : threads.invokeAll(Collections.nCopies(writers, write))) {
                assertFalse(disconnected.get(), server.process()::text);
            }
            assertEquals(writers, client.zk().exists("/state", false).getVersion());
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aSessionWhoseEphemeralsFillThePoolCanClose() throws Exception {
        try (Member server = Member.standalone(
                        Distribution.built(), directory, Map.of("SERVER_JVMFLAGS", "-Xmx96m"), "forceSync=no");
                Client other = Client.connect(server.connectString(), SESSION_MILLIS)) {
            try (Client owner = Client.connect(server.connectString(), SESSION_MILLIS)) {
                List<Op> batch = Collections.nCopies(
                        1_000, Op.create("/e", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
                assertThrows(APIErrorException.class, () -> {
                    while (true) {
                        owner.zk().multi(batch);
                    }
                });
                assertTrue(other.zk().exists("/", false).getNumChildren() > 150_000);
                for (int i = 0; i < 5_000; i++) {
                    other.zk().setData("/", null, -1, null, null);
                }
            }
            assertEquals(5_001, other.zk().setData("/", null, -1).getVersion());
            assertEquals(List.of("zookeeper"), other.zk().getChildren("/", false));
        }
    }

    @Test
    @Tag("premerge")
    void theVoterWithTheSmallestHeapSetsTheLimit() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("tickTime=2000", "forceSync=no")
                .started("-Xmx512m")) {
            Member small = ensemble.member(1);
            small.startsWith(List.of("-Xmx96m"));
            ensemble.startAll();
            Member leader = ensemble.awaitLeader();
            long limit = metric(small.word("mntr"), "data_heap_limit_bytes");
            for (Member member : ensemble.members()) {
                Waiting.until(() -> metric(member.word("mntr"), "bytes_before_data_limit") <= limit, ensemble::text);
            }
            try (Client client = Client.connect(leader.connectString(), SESSION_MILLIS)) {
                assertEquals(limit, 100_000.0 * fill(client.zk(), "/n", 100_000), limit / 10.0);
            }
            assertTrue(small.lives(), small::text);
        }
    }

    @Test
    void aListingThatDoesNotFitIsRefusedForClientsAndInTheConsole() throws Exception {
        int adminPort = Ports.free();
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        Map.of("SERVER_JVMFLAGS", "-Xmx128m"),
                        // The limit would permit the listing.
                        "limits.dataBytes=0",
                        "forceSync=no",
                        "admin.enableServer=true",
                        "admin.serverPort=" + adminPort);
                Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            ZooKeeper zk = client.zk();
            String prefix = "/list/" + "n".repeat(50_000);
            create(zk, "/list", 0, CreateMode.PERSISTENT);
            for (int i = 0; i < 300; i++) {
                create(zk, prefix + i, 0, CreateMode.PERSISTENT);
            }
            assertConsoleRefuses(adminPort, "the console's limit");

            for (int i = 300; i < 900; i++) {
                create(zk, prefix + i, 0, CreateMode.PERSISTENT);
            }
            assertThrows(MarshallingErrorException.class, () -> zk.getChildren("/list", false));
            assertConsoleRefuses(adminPort, "too large for the server");
            assertEquals(900, zk.exists("/list", false).getNumChildren());
        }
    }

    private static void assertConsoleRefuses(int adminPort, String reason) {
        HttpPage page = HttpPage.get(adminPort, "/console/api/children?path=/list");
        assertEquals(413, page.status(), page::body);
        assertTrue(page.body().contains(reason), page::body);
    }

    @Test
    void checkConfigWarnsAboutDataAboveTheLimitWhichStillOpens() throws Exception {
        Distribution distribution = Distribution.built();
        Map<String, String> heap = Map.of("SERVER_JVMFLAGS", "-Xmx96m");
        List<String> check = List.of(
                distribution.directory().resolve("bin/zkTool.sh").toString(),
                "check-config",
                directory.resolve("zoo.cfg").toString());
        try (Member server = Member.standalone(
                        distribution, directory, heap, "limits.dataBytes=0", "forceSync=no", "snapCount=300");
                Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            for (int i = 0; i < 550; i++) {
                create(client.zk(), "/n" + i, 100_000, CreateMode.PERSISTENT);
            }
            ZooCfg.write(directory, server.clientPort());
            try (Running tool = Running.start(directory, heap, check)) {
                assertEquals(1, tool.exitCode(), tool::text);
                assertTrue(tool.text().contains("bytes of heap, above the limit of"), tool::text);
            }
            ToolRun.of(directory, Map.of("SERVER_JVMFLAGS", "-Xmx40m"), check).expect(2, "does not fit into a heap");
            ToolRun.of(directory, Map.of("SERVER_JVMFLAGS", "-Xmx96m -XX:MaxRAM=300m"), check)
                    .expect(0, "too small for a second heap", "(not checked: the size of the data)");
            List<String> skipping = new ArrayList<>(check);
            skipping.add("--skip-data-size");
            try (Running tool = Running.start(directory, heap, skipping)) {
                assertEquals(0, tool.exitCode(), tool::text);
                assertFalse(tool.text().contains("above the limit of"), tool::text);
            }
        }
        try (Member server = Member.standalone(distribution, directory, heap);
                Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            server.process().awaitLine("Data limit reached");
            assertThrows(APIErrorException.class, () -> create(client.zk(), "/new", 0, CreateMode.PERSISTENT));
            create(client.zk(), "/lock", 0, CreateMode.EPHEMERAL);
            client.zk().delete("/n499", -1);
        }
    }

    private static List<Op> creates(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Op.create(prefix + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList();
    }

    private static void create(ZooKeeper zk, String path, int bytes, CreateMode mode) throws Exception {
        byte[] data = new byte[bytes];
        new Random(path.hashCode()).nextBytes(data);
        zk.create(path, data, Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Creates znodes until one is refused, and returns the number that were created. */
    private static int fill(ZooKeeper zk, String prefix, int bytes) throws Exception {
        int count = 0;
        try {
            while (true) {
                create(zk, prefix + count, bytes, CreateMode.PERSISTENT);
                count++;
            }
        } catch (APIErrorException full) {
            return count;
        }
    }

    static long metric(String mntr, String name) {
        Matcher line = Pattern.compile("(?m)^zk_" + name + "\t(\\d+)$").matcher(mntr);
        assertTrue(line.find(), name + " in " + mntr);
        return Long.parseLong(line.group(1));
    }

    @Test
    @Tag("premerge")
    void aMultiThatExpandsBeyondTheHeapIsRefusedAndASmallerOneSucceeds() throws Exception {
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        Map.of("SERVER_JVMFLAGS", "-Xmx64m -Djute.maxbuffer=20000000"));
                Client greedy = Client.connect(server.connectString(), SESSION_MILLIS);
                Client other = Client.connect(server.connectString(), SESSION_MILLIS)) {
            Op create = Op.create("/n", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            assertThrows(ConnectionLossException.class, () -> greedy.zk().multi(Collections.nCopies(140_000, create)));

            assertEquals(
                    45_000,
                    other.zk().multi(Collections.nCopies(45_000, create)).size());
        }
    }
}
