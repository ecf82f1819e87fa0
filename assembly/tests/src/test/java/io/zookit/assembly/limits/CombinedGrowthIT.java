package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PipelinedSession;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Combines large dimensions and expensive operations at random, on three members whose data is near its limit. Choose
 * other combinations with {@code -Dzookit.seed}, and more of them with {@code -Dzookit.growth.rounds}.
 */
class CombinedGrowthIT {
    private static final long MEGABYTE = 1 << 20;

    /** The live heap may exceed the account by this much: the server itself, its caches and the consensus. */
    private static final long MARGIN_BYTES = 64 * MEGABYTE;

    /** The size of the znodes of one round, and of the responses that one client requests. */
    private static final long ROUND_BYTES = 16 * MEGABYTE;

    private static final int REQUEST_BYTES = 900_000;
    private static final List<?> OPEN = List.of(1, 31, "world", "anyone");
    private static final List<?> OPEN_AND_CREATOR = List.of(2, 31, "world", "anyone", 31, "auth", "");

    /** Only the soak profile uses a new seed. */
    private final long seed = Long.getLong(
            "zookit.seed", Integer.getInteger("zookit.faults.freshSeeds", 0) > 0 ? System.nanoTime() : 11556941962452L);

    private final Random random = new Random(seed);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Member, Integer> adminPorts = new HashMap<>();

    @TempDir
    Path directory = Path.of("");

    /** The dimensions of one round. */
    private record Shape(
            int nameLength, int dataLength, int children, boolean ephemeral, int userLength, int watchers) {}

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void theLiveHeapStaysWithinAMarginOfTheAccount() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            start(ensemble);
            try (Client quiet = Client.connect(ensemble.any(random).connectString(), 60_000)) {
                fill(ensemble);
                for (int round = 0; round < Integer.getInteger("zookit.growth.rounds", 5); round++) {
                    new Round(ensemble, "/round" + round, shape()).run();
                    assertNotNull(quiet.zk().exists("/", false));
                }
                for (Member member : ensemble.members()) {
                    Waiting.until(
                            () -> metric(member, "client_memory_bytes") < 16_384,
                            () -> "all client memory is released\n" + member.word("mntr"));
                    assertFalse(member.text().contains("heap is nearly full"), member::text);
                }
            } catch (Exception | AssertionError failure) {
                throw new AssertionError("-Dzookit.seed=" + seed + "\n" + ensemble.text(), failure);
            }
        }
    }

    /** Each of these lists is charged at its size, so building or passing it on must not take a multiple of that. */
    @Test
    void longListsAreNotCopiedAndNeedLittleContiguousHeap() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 1).with("standaloneEnabled=false")) {
            start(ensemble);
            fill(ensemble);
            Member member = ensemble.member(1);
            List<PipelinedSession> sessions = new ArrayList<>();
            try (PipelinedSession owner = new PipelinedSession(member.clientPort()).reading(threads)) {
                createDirectory(owner, "/wide", 15_000, 1_000);
                // A client that does not read holds one list.
                sessions.add(new PipelinedSession(member.clientPort()));
                sessions.get(0).send(List.of(12, "/wide", false));
                for (int i = 0; i < 4; i++) {
                    PipelinedSession lister = new PipelinedSession(member.clientPort()).reading(threads);
                    sessions.add(lister);
                    for (int j = 0; j < 10; j++) {
                        lister.send(List.of(12, "/wide", false));
                        lister.send(List.of(500, "/wide", false, (byte) 0));
                    }
                }
                for (int i = 0; i < 15; i++) {
                    // G1 does not move such a value, so it splits the free heap.
                    owner.send(List.of(1, "/large" + i, new byte[600_000], OPEN, 0));
                    HttpPage page = HttpPage.get(adminPorts.get(member), "/console/api/children?path=/wide");
                    // The request waits for memory behind the listings, and the console gives up after some seconds.
                    boolean timedOut = page.status() == 503 && page.body().contains("did not respond within");
                    assertTrue(page.body().contains("\"total\":15000") || page.status() == 413 || timedOut, page::body);
                }
                for (PipelinedSession lister : sessions.subList(1, sessions.size())) {
                    lister.await();
                }
                // The paths of this directory take 180 MB.
                String longName = "/" + "p".repeat(60_000);
                createDirectory(owner, longName, 3_000, 1);
                owner.send(List.of(507, longName, 100_000));
                owner.await();
                assertFalse(owner.isDisconnected());
                assertFalse(member.text().contains("heap is nearly full"));
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(failure + "\n" + ensemble.text(), failure);
            } finally {
                for (PipelinedSession session : sessions) {
                    session.close();
                }
            }
        }
    }

    private static void createDirectory(PipelinedSession session, String path, int children, int nameLength)
            throws Exception {
        session.send(List.of(1, path, new byte[0], OPEN, 0));
        for (int i = 0; i < children; i++) {
            session.send(List.of(1, path + "/" + i + "n".repeat(nameLength), new byte[0], OPEN, 0));
        }
        session.await();
    }

    private void start(Ensemble ensemble) throws Exception {
        ensemble.with("tickTime=2000", "forceSync=no", "maxClientCnxns=0", "autopurge.purgeInterval=1")
                .with("consensus.zab.heartbeatTimeout=0")
                .started("-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");
        for (Member member : ensemble.members()) {
            adminPorts.put(member, Ports.free());
            ensemble.start(member.id(), "admin.enableServer=true", "admin.serverPort=" + adminPorts.get(member));
        }
        ensemble.awaitAll();
    }

    private void fill(Ensemble ensemble) throws Exception {
        try (PipelinedSession session =
                new PipelinedSession(ensemble.any(random).clientPort()).reading(threads)) {
            for (int i = 0; i < 14_000; i++) {
                session.send(List.of(1, "/fill" + i, new byte[10_000], OPEN, 0));
            }
            session.await();
        }
    }

    private Shape shape() {
        int nameLength = pick(8, 8, 1_000, 60_000);
        int dataLength = pick(0, 0, 30_000, 800_000);
        int children = (int) Math.min(20_000, ROUND_BYTES / (nameLength + dataLength + 200));
        return new Shape(
                nameLength, dataLength, children, random.nextBoolean(), pick(4, 1_000, 400_000), pick(1, 20, 100));
    }

    private int pick(int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Builds a directory, loads it from all sides, and deletes it under its watchers. */
    private final class Round {
        private final Ensemble ensemble;
        private final String root;
        private final Shape shape;
        private final List<PipelinedSession> sessions = new ArrayList<>();

        Round(Ensemble ensemble, String root, Shape shape) {
            this.ensemble = ensemble;
            this.root = root;
            this.shape = shape;
        }

        void run() throws Exception {
            try {
                PipelinedSession owner = open().reading(threads);
                owner.send(List.of(1, root, new byte[0], OPEN, 0));
                for (int i = 0; i < shape.children(); i++) {
                    owner.send(List.of(1, child(i), new byte[shape.dataLength()], OPEN, shape.ephemeral() ? 1 : 0));
                }
                owner.await();
                assertFalse(owner.isDisconnected(), "a client that only writes is paused, not disconnected");
                watch();
                load();
                connectAndClose();
                assertWithinMargin();
                owner.send(List.of(-11));
                owner.await();
                remove();
                assertWithinMargin();
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(shape.toString(), failure);
            } finally {
                for (PipelinedSession session : sessions) {
                    session.close();
                }
            }
        }

        private PipelinedSession open() throws IOException {
            PipelinedSession session = new PipelinedSession(ensemble.any(random).clientPort());
            sessions.add(session);
            return session;
        }

        private String child(int index) {
            return root + "/" + index + "n".repeat(shape.nameLength());
        }

        private void watch() throws IOException {
            for (int i = 0; i < shape.watchers(); i++) {
                // Few watchers read, which keeps the traffic small and leaves the most work to the account.
                PipelinedSession watcher = i % 20 == 0 ? open().reading(threads) : open();
                watcher.send(List.of(106, root, 1));
            }
        }

        private void load() throws Exception {
            List<Future<?>> finishing = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                boolean reads = i % 2 == 0;
                PipelinedSession session = reads ? open().reading(threads) : open();
                List<List<?>> requests = requests(i);
                Future<?> sent = threads.submit(() -> {
                    requests.forEach(session::send);
                    if (reads) {
                        session.await();
                    }
                    return null;
                });
                if (reads) {
                    finishing.add(sent);
                }
            }
            for (String page :
                    List.of("/console/api/children?path=" + root, "/console/api/sessions", "/commands/dump")) {
                int port = adminPorts.get(ensemble.any(random));
                finishing.add(threads.submit(() -> HttpPage.get(port, page)));
            }
            for (Future<?> each : finishing) {
                each.get();
            }
        }

        /** Logs in on many short connections. Half of them leave their session behind. */
        private void connectAndClose() throws Exception {
            int port = ensemble.member(1).clientPort();
            // An earlier connection that never sends its connect request must not keep the closed ones reachable.
            try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
                for (int i = 0; i < 100; i++) {
                    try (PipelinedSession session = new PipelinedSession(silent.getPort()).reading(threads)) {
                        session.send(List.of(100, 0, "digest", i + "\u0436".repeat(shape.userLength()) + ":secret"));
                        session.send(i % 2 == 0 ? List.of(-11) : List.of(3, child(0), true));
                        session.await();
                    }
                }
                assertWithinMargin();
            }
        }

        /** Returns a login, followed by a pipeline that repeats a few random operations. */
        private List<List<?>> requests(int client) {
            List<List<?>> requests = new ArrayList<>();
            requests.add(List.of(100, 0, "digest", client + "u".repeat(shape.userLength()) + ":secret"));
            List<Operation> operations =
                    IntStream.range(0, pick(1, 2, 3)).mapToObj(i -> operation()).toList();
            long bytes = operations.stream().mapToLong(Operation::bytes).sum();
            for (long i = Math.min(2_000, 2 + 2 * ROUND_BYTES / bytes); i > 0; i--) {
                operations.forEach(operation -> requests.add(operation.request()));
            }
            return requests;
        }

        /** A request, and roughly the bytes that it makes the servers move. */
        private record Operation(List<?> request, long bytes) {}

        private Operation operation() {
            String path = child(random.nextInt(shape.children()));
            long value = path.length() + shape.dataLength() + 100;
            long listing = (long) shape.children() * (shape.nameLength() + 12);
            int parts = Math.max(1, Math.min(pick(10, 10_000), REQUEST_BYTES / (path.length() + 30)));
            return switch (random.nextInt(9)) {
                case 0 -> new Operation(List.of(4, path, true), value);
                case 1 -> new Operation(List.of(12, root, true), listing);
                case 2 -> new Operation(List.of(500, root, false, (byte) 0), listing);
                case 3 -> new Operation(List.of(5, path, new byte[shape.dataLength()], -1), 3 * value);
                case 4 ->
                    new Operation(List.of(7, path, OPEN_AND_CREATOR, -1), 3L * (path.length() + shape.userLength()));
                case 5 -> new Operation(multi(14, 13, List.of(path, -1), parts), parts * (path.length() + 500L));
                case 6 -> new Operation(multi(22, 4, List.of(path, false), parts), parts * value);
                case 7 -> new Operation(List.of(107), shape.userLength() + 100);
                default -> new Operation(List.of(9, root), 100);
            };
        }

        private static List<?> multi(int opcode, int partOpcode, List<?> part, int parts) {
            return List.of(opcode, Collections.nCopies(parts, List.of(partOpcode, false, -1, part)), -1, true, -1);
        }

        private void remove() throws Exception {
            PipelinedSession session = open().reading(threads);
            // The recursive remove is refused if its transaction would be too large. The deletes then do the work.
            session.send(List.of(503, root, 100_000));
            for (int i = 0; i < shape.children(); i++) {
                session.send(List.of(2, child(i), -1));
            }
            session.await();
        }

        private void assertWithinMargin() throws Exception {
            for (Member member : ensemble.members()) {
                assertTrue(member.lives(), member::text);
                try (JMXConnector jmx = GrowthIT.attach(member.process())) {
                    MemoryMXBean memory = ManagementFactory.newPlatformMXBeanProxy(
                            jmx.getMBeanServerConnection(), ManagementFactory.MEMORY_MXBEAN_NAME, MemoryMXBean.class);
                    // Requests and snapshots may still be in progress, and the two values are not read at one instant.
                    Waiting.until(
                            () -> {
                                memory.gc();
                                long live = memory.getHeapMemoryUsage().getUsed();
                                return live
                                        <= metric(member, "data_heap_bytes")
                                                + metric(member, "client_memory_bytes")
                                                + metric(member, "plugin_memory_bytes")
                                                + MARGIN_BYTES;
                            },
                            () -> "the live heap is within the margin\n" + member.word("mntr"));
                }
            }
        }
    }

    private static long metric(Member member, String name) {
        return FullHeapIT.metric(member.word("mntr"), name);
    }
}
