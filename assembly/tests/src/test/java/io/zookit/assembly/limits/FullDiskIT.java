package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another program fills the volumes of all servers. Wherever ZooKeeper still serves new sessions, both storages do. */
class FullDiskIT {
    private static final String ZOOKEEPER = "zookeeper";

    /** Covers two attempts to save the commit floor and the durable position. */
    private static final Duration FULL = Duration.ofSeconds(5);

    /** The load logs 3 MB/s. The reserve of {@code mapdb} is meant for up to 4 MB/s. */
    private static final int WRITE_BYTES = 60_000;

    private static final int WRITE_PAUSE_MILLIS = 20;

    @TempDir
    Path directory;

    /** @param volumes the names of the volumes to fill */
    private record Round(List<String> volumes, boolean busy) {}

    @ParameterizedTest(name = "{0} servers, separate dataLogDir: {1}")
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void readsContinueWhereverTheyDoWithZooKeeper(int size, boolean separateLog) throws Exception {
        assumeTrue(SmallVolumes.areSupported(directory), "this system does not allow a mount namespace");
        List<List<String>> filled = separateLog
                ? List.of(List.of("data"), List.of("log"), List.of("data", "log"))
                : List.of(List.of("data"));
        // ZooKeeper's log continues only in its last block. The idle rounds come first, so that they all fit into one
        // block.
        List<Round> rounds = new ArrayList<>();
        List.of(false, true).forEach(busy -> filled.forEach(volumes -> rounds.add(new Round(volumes, busy))));

        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Set<Round>>> served = new ArrayList<>();
        try {
            for (String storage : List.of(ZOOKEEPER, "files", "mapdb")) {
                served.add(threads.submit(() -> {
                    try (Trial trial = new Trial(directory.resolve(storage), storage, size, separateLog)) {
                        return trial.run(rounds);
                    }
                }));
            }
        } finally {
            threads.shutdown();
            assertTrue(threads.awaitTermination(20, TimeUnit.MINUTES));
        }
        Set<Round> reference = served.get(0).get();
        Set<Round> files = served.get(1).get();
        assertTrue(reference.contains(rounds.get(0)), "ZooKeeper serves " + reference);
        assertTrue(files.containsAll(reference), "files serves " + files + ", and ZooKeeper " + reference);
        assertEquals(Set.copyOf(rounds), served.get(2).get(), "mapdb has a reserve for every round");
    }

    /** The servers of one kind on their volumes. */
    private static final class Trial implements AutoCloseable {
        private final String storage;
        private final boolean separateLog;
        private final Ensemble ensemble;
        private final SmallVolumes volumes;
        private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

        Trial(Path directory, String storage, int size, boolean separateLog) throws Exception {
            this.storage = storage;
            this.separateLog = separateLog;
            Member.Kind kind = storage.equals(ZOOKEEPER) ? Member.Kind.APACHE : Member.Kind.OURS;
            ensemble = Ensemble.of(directory, Collections.nCopies(size, kind).toArray(Member.Kind[]::new))
                    .with(Timing.COMPARISON)
                    // An election needs space for its epoch, so a busy machine must not cause one.
                    .with("consensus.zab.heartbeatTimeout=10000", "limits.freeSpaceFloorBytes=8000000")
                    .with("plugin.storage=" + storage);
            volumes = new SmallVolumes(directory, mountPoints(List.of("data", "log")));
        }

        private List<Path> mountPoints(List<String> names) {
            return ensemble.members().stream()
                    .flatMap(member -> names.stream().map(member.data()::resolveSibling))
                    .toList();
        }

        /** Returns the rounds in which every server has served every new session. */
        Set<Round> run(List<Round> rounds) throws Exception {
            Set<Round> served = new LinkedHashSet<>();
            start();
            write();
            for (Round round : rounds) {
                if (servesWhileFull(round)) {
                    served.add(round);
                } else {
                    assertNotEquals("mapdb", storage, () -> round + " has failed\n" + ensemble.text());
                    restart();
                }
                write();
            }
            if (!storage.equals(ZOOKEEPER)) {
                restart();
                assertNothingIsLost();
                assertFalse(ensemble.text().matches("(?s).*-\\d+ bytes.*"), ensemble::text);
            }
            return served;
        }

        private void start() throws Exception {
            for (Member member : ensemble.members()) {
                Files.writeString(volumes.resolve(member.data()).resolve("myid"), Integer.toString(member.id()));
                List<String> lines = ensemble.lines(member);
                lines.removeIf(
                        line -> line.startsWith("server.") && ensemble.members().size() == 1);
                if (separateLog) {
                    lines.add("dataLogDir=" + member.data().resolveSibling("log"));
                }
                member.runsInNamespace(volumes.launcher());
                member.start(lines);
            }
            Waiting.until(
                    () -> ensemble.members().stream()
                            .noneMatch(member -> member.mode().isEmpty()),
                    () -> "all servers serve\n" + ensemble.text());
        }

        private void restart() throws Exception {
            for (Member member : ensemble.members()) {
                if (member.exitedByItself() && !storage.equals(ZOOKEEPER)) {
                    assertTrue(member.process().text().contains("is full. Free space there"), member::text);
                }
                member.kill();
            }
            start();
        }

        private boolean servesWhileFull(Round round) throws Exception {
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            try (Client writer = round.busy() ? ensemble.client() : null) {
                if (writer != null) {
                    int before = acknowledged.size();
                    var unused = timer.scheduleWithFixedDelay(
                            () -> submitWrite(writer), 0, WRITE_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                    Waiting.until(() -> acknowledged.size() > before + 20, () -> "the load has started");
                }
                // The load waits, because the members that still have space would exhaust the reserve of the others.
                timer.submit(() -> fill(round)).get();
                boolean fails = Waiting.within(FULL, Duration.ofSeconds(1), () -> !servesNewSession());
                timer.shutdownNow();
                for (Path volume : mountPoints(round.volumes())) {
                    volumes.free(volume);
                }
                return !fails;
            } finally {
                timer.shutdownNow();
            }
        }

        private Void fill(Round round) throws IOException {
            for (Path volume : mountPoints(round.volumes())) {
                volumes.fill(volume);
            }
            return null;
        }

        private void submitWrite(Client writer) {
            writer.zk().setData("/", new byte[WRITE_BYTES], -1, (code, path, context, stat) -> {}, null);
            writer.zk()
                    .create(
                            "/n",
                            null,
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT_SEQUENTIAL,
                            (int code, String path, Object context, String name) -> {
                                if (code == KeeperException.Code.OK.intValue()) {
                                    acknowledged.add(name.substring(1));
                                }
                            },
                            null);
        }

        private boolean servesNewSession() throws Exception {
            try (Client client = Client.begin(ensemble.connectString(), new ZKClientConfig())) {
                return client.zk().exists("/", false) != null
                        && ensemble.members().stream().allMatch(Member::lives);
            } catch (KeeperException failure) {
                return false;
            }
        }

        /** Waits until a write succeeds. The attempts share a session, because each new one would extend the log. */
        private void write() throws Exception {
            try (Client client = ensemble.client()) {
                Waiting.until(() -> writes(client), () -> "writes resume\n" + ensemble.text());
            }
        }

        private boolean writes(Client client) throws InterruptedException {
            try {
                String path = client.zk().create("/n", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                return acknowledged.add(path.substring(1));
            } catch (KeeperException refused) {
                return false;
            }
        }

        private void assertNothingIsLost() throws Exception {
            for (Member member : ensemble.members()) {
                try (Client client = member.connect()) {
                    Set<String> lost = new HashSet<>(acknowledged);
                    client.zk().getChildren("/", false).forEach(lost::remove);
                    assertEquals(Set.of(), lost, member::text);
                }
            }
        }

        @Override
        public void close() throws IOException {
            ensemble.close();
            volumes.close();
        }
    }
}
