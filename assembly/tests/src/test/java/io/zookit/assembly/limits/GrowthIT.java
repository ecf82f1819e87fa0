package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.VirtualMachine;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.APIErrorException;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Grows each dimension of each operation against a server with a small heap. The server must survive, and the bytes that it allocates must grow at
 * most linearly. Repeat a run with {@code -Dzookit.seed}.
 */
class GrowthIT {
    /** Each dimension is measured at a random size and at this multiple of it. */
    private static final int FACTOR = 4;

    /** Buffers that double can allocate up to twice the linear amount. Quadratic growth gives four times as much. */
    private static final int TOLERANCE = 2;

    /**
     * The allocation that does not depend on the request: periodic work, a new page of the change history, or the classes of a
     * path that runs for the first time. One such event takes up to 1 MB, and several can coincide.
     */
    private static final long NOISE_BYTES = 3 << 20;

    private static final int SESSION_MILLIS = 40_000;

    private final long seed = Long.getLong("zookit.seed", System.nanoTime());
    private final Random random = new Random(seed);

    /** The letter in long names. It is the same for both sizes, because decoding allocates more for text that is not ASCII. */
    private final String letter = random.nextBoolean() ? "n" : "é";

    @TempDir
    Path directory = Path.of("");

    private enum Dimension {
        NAME_LENGTH(50_000),
        PATH_LENGTH(100),
        DEPTH(500),
        DATA_LENGTH(100_000),
        CHILDREN(2_000),
        ACL_ENTRIES(1_500),
        IDENTITIES(200),
        PARTS(1_500),
        WATCHES(2_000),
        PIPELINING(300);

        private final int sizeMax;

        Dimension(int sizeMax) {
            this.sizeMax = sizeMax;
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private Member start(String... lines) throws Exception {
        List<String> configuration = new ArrayList<>(List.of("forceSync=no", "extendedTypesEnabled=true"));
        configuration.addAll(List.of(lines));
        return Member.standalone(
                Distribution.built(),
                directory,
                Map.of("SERVER_JVMFLAGS", "-Xmx96m -XX:+UseG1GC -XX:TieredStopAtLevel=1"),
                configuration.toArray(String[]::new));
    }

    @Test
    void allocationGrowsAtMostLinearly() throws Exception {
        // Snapshots and the background check allocate in proportion to all earlier requests.
        try (Member server = start("snapCount=10000000", "repair.checkIntervalSeconds=0");
                JMXConnector jmx = attach(server.process())) {
            ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                    jmx.getMBeanServerConnection(), ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
            long[] ids = Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                    .filter(thread -> thread != null && thread.getThreadName().startsWith("zookit"))
                    .mapToLong(thread -> thread.getThreadId())
                    .toArray();
            Meter meter = () -> Arrays.stream(threads.getThreadAllocatedBytes(ids))
                    .filter(bytes -> bytes > 0)
                    .sum();
            measure(server, meter, Dimension.PARTS, 2);
            for (Dimension dimension : Dimension.values()) {
                int size = dimension.sizeMax / 2 + random.nextInt(dimension.sizeMax / 2);
                Map<String, Long> small = measure(server, meter, dimension, size);
                measure(server, meter, dimension, FACTOR * size)
                        .forEach((operation, bytes) -> assertTrue(
                                bytes <= TOLERANCE * FACTOR * small.get(operation) + NOISE_BYTES,
                                () -> operation + " allocates " + small.get(operation) + " bytes at " + dimension + " "
                                        + size + " and " + bytes + " at " + FACTOR * size));
                assertTrue(small.get("create") > 0, "the meter sees the threads that serve requests");
            }
            assertSurvived(server);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError("-Dzookit.seed=" + seed + ": " + failure, failure);
        }
    }

    private interface Meter {
        long allocatedBytes();
    }

    static JMXConnector attach(Running process) throws Exception {
        VirtualMachine jvm = VirtualMachine.attach(Long.toString(process.pid()));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()));
        } finally {
            jvm.detach();
        }
    }

    /** Returns the bytes that the server allocates for each operation, with one dimension at the given size. */
    private Map<String, Long> measure(Member server, Meter meter, Dimension dimension, int size) throws Exception {
        Map<String, Long> allocated = new LinkedHashMap<>();
        try (Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            Scenario scenario = new Scenario(client.zk(), dimension, size);
            scenario.prepare();
            for (Map.Entry<String, Step> operation : scenario.operations().entrySet()) {
                long before = meter.allocatedBytes();
                operation.getValue().run();
                allocated.put(operation.getKey(), meter.allocatedBytes() - before);
            }
        }
        return allocated;
    }

    /** One session that runs every operation on a znode of a given shape. */
    private final class Scenario {
        private final ZooKeeper zk;
        private final Dimension dimension;
        private final int size;
        private final String root;
        private final byte[] data;
        private final List<ACL> acl;
        private String path;

        Scenario(ZooKeeper zk, Dimension dimension, int size) {
            this.zk = zk;
            this.dimension = dimension;
            this.size = size;
            root = "/" + dimension + size;
            path = root;
            data = new byte[sizeOf(Dimension.DATA_LENGTH)];
            random.nextBytes(data);
            acl = aclOf(root, sizeOf(Dimension.ACL_ENTRIES));
        }

        private int sizeOf(Dimension wanted) {
            return dimension == wanted ? size : 1;
        }

        void prepare() throws Exception {
            for (int i = 0; i < sizeOf(Dimension.IDENTITIES); i++) {
                zk.addAuthInfo("digest", Client.bytes("user" + i + ":secret"));
            }
            zk.create(root, null, acl, CreateMode.PERSISTENT);
            int levels = dimension == Dimension.PATH_LENGTH ? size : sizeOf(Dimension.DEPTH);
            int nameLength = dimension == Dimension.PATH_LENGTH ? 100 : sizeOf(Dimension.NAME_LENGTH);
            for (int level = 0; level < levels; level++) {
                path += "/" + letter.repeat(nameLength);
                zk.create(path, data, acl, CreateMode.PERSISTENT, (code, at, context, name) -> {}, null);
            }
            zk.multi(
                    list(sizeOf(Dimension.CHILDREN), i -> Op.create(path + "/c" + i, null, acl, CreateMode.EPHEMERAL)));
            for (int i = 0; i < sizeOf(Dimension.WATCHES); i++) {
                zk.exists(path + "/w" + i, true, null, null);
            }
            zk.addWatch(root, AddWatchMode.PERSISTENT_RECURSIVE);
        }

        Map<String, Step> operations() {
            String child = path + "/new";
            int parts = sizeOf(Dimension.PARTS);
            Map<String, Step> steps = new LinkedHashMap<>();
            steps.put("create", () -> zk.create(child, data, acl, CreateMode.PERSISTENT));
            steps.put("create2", () -> zk.create(child, data, acl, CreateMode.EPHEMERAL_SEQUENTIAL, new Stat()));
            steps.put("createContainer", () -> zk.create(child + "c", data, acl, CreateMode.CONTAINER));
            steps.put(
                    "createTTL",
                    () -> zk.create(child + "t", data, acl, CreateMode.PERSISTENT_WITH_TTL, null, 1_000_000));
            steps.put("setACL", () -> zk.setACL(child, acl, -1));
            steps.put("getACL", () -> zk.getACL(child, new Stat()));
            steps.put("exists", () -> zk.exists(child, true));
            steps.put("getData", () -> zk.getData(child, true, null));
            steps.put("setData", () -> zk.setData(child, data, -1));
            steps.put("getChildren", () -> zk.getChildren(path, true));
            steps.put("getChildren2", () -> zk.getChildren(path, true, new Stat()));
            steps.put("getAllChildrenNumber", () -> zk.getAllChildrenNumber(root));
            steps.put("getEphemerals", () -> zk.getEphemerals(root));
            steps.put(
                    "multi",
                    () -> zk.multi(list(parts, i -> i % 2 == 0 ? Op.setData(child, data, -1) : Op.check(child, -1))));
            steps.put(
                    "multiRead",
                    () -> zk.multi(list(parts, i -> i % 2 == 0 ? Op.getData(child) : Op.getChildren(child))));
            steps.put("addWatch", () -> zk.addWatch(child, AddWatchMode.PERSISTENT));
            steps.put("removeWatches", () -> zk.removeAllWatches(child, WatcherType.Any, false));
            steps.put("whoAmI", zk::whoAmI);
            steps.put("sync", () -> zk.sync(path));
            steps.put("pipelined requests", () -> pipeline(child));
            if (EnumSet.of(Dimension.WATCHES, Dimension.DEPTH, Dimension.IDENTITIES)
                    .contains(dimension)) {
                // Only for these dimensions, because the client waits a second or two before it reconnects.
                steps.put("auth and setWatches", this::reconnect);
            }
            steps.put("delete", () -> zk.delete(child, -1));
            steps.put("closeSession", zk::close);
            return steps;
        }

        private void pipeline(String child) throws Exception {
            for (int i = 0; i < sizeOf(Dimension.PIPELINING); i++) {
                zk.setData(child, data, -1, null, null);
                zk.getData(child, true, null, null);
            }
            zk.sync(child);
        }

        /** Closes the socket. The client then sends its identities and its watches again. */
        private void reconnect() throws Exception {
            zk.getTestable().closeSocket();
            Waiting.until(
                    () -> {
                        try {
                            return zk.exists(root, false) != null;
                        } catch (ConnectionLossException notYet) {
                            return false;
                        }
                    },
                    () -> "the client did not reconnect");
        }
    }

    /** Returns an ACL in which only the last entry, {@code auth}, matches the caller. */
    private static List<ACL> aclOf(String name, int entries) {
        List<ACL> acl = new ArrayList<>(list(entries - 1, i -> new ACL(Perms.ALL, new Id("digest", i + name + ":x"))));
        acl.addAll(Ids.CREATOR_ALL_ACL);
        return acl;
    }

    private static <T> List<T> list(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    /** The kinds of data that take the most heap for their size on the wire. */
    private enum Filling {
        EMPTY_ZNODES,
        EPHEMERALS,
        DISTINCT_ACLS,
        CONTAINER_CHAIN;

        List<Op> batch(int number) {
            String prefix = "/" + number + "-";
            return switch (this) {
                case EMPTY_ZNODES ->
                    list(5_000, i -> Op.create(prefix + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                case EPHEMERALS ->
                    list(5_000, i -> Op.create(prefix + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
                case DISTINCT_ACLS -> List.of(Op.create(prefix, null, aclOf(prefix, 5_000), CreateMode.PERSISTENT));
                case CONTAINER_CHAIN ->
                    List.of(Op.create(
                            ("/" + "語".repeat(1_000)).repeat(number + 1),
                            null,
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.CONTAINER));
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFullServerSurvivesTheLargestRequestsAndRestarts(Filling filling) throws Exception {
        try (Member server = start("snapCount=100")) {
            try (Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
                ZooKeeper zk = client.zk();
                zk.addAuthInfo("digest", Client.bytes("user:secret"));
                zk.create("/a", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                fill(zk, filling);
                for (int parts : new int[] {150, 40_000}) {
                    List<Op> multi = Collections.nCopies(parts, Op.setData("/a", null, -1));
                    for (int i = 0; i < 120_000 / parts; i++) {
                        zk.multi(multi, (code, path, context, results) -> {}, null);
                    }
                }
                assertEquals(2 * 120_000 + 1, zk.setData("/a", null, -1).getVersion());
            } catch (Exception failure) {
                throw new AssertionError(server.process().text(), failure);
            }
            assertSurvived(server);
            server.process().kill();
        }
        try (Member restarted = start()) {
            assertSurvived(restarted);
        }
    }

    private static void fill(ZooKeeper zk, Filling filling) throws Exception {
        int batches = 0;
        try {
            while (true) {
                zk.multi(filling.batch(batches));
                batches++;
            }
        } catch (APIErrorException full) {
            assertTrue(batches > 3, "only " + batches + " batches fit");
        }
    }

    private static void assertSurvived(Member server) throws Exception {
        assertFalse(server.process().text().contains("OutOfMemoryError"), server.process()::text);
        try (Client client = Client.connect(server.connectString(), SESSION_MILLIS)) {
            assertNotNull(client.zk().exists("/", false));
        }
    }
}
