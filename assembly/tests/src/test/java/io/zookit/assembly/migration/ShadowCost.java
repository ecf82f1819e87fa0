package io.zookit.assembly.migration;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures what a shadow costs an Apache ZooKeeper leader. Run it with {@code .ci/test assembly/tests ShadowCost}. */
@Timeout(900)
class ShadowCost {
    private static final int ZNODES = 100_000;
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int WRITE_BYTES = 10_000;

    @TempDir
    Path directory = Path.of("");

    private final ExecutorService background = Executors.newCachedThreadPool();
    private Member leader;
    private ZooKeeper client;

    @Test
    void measure() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, APACHE)
                        .with(Timing.COMPARISON)
                        .with("forceSync=no", "snapCount=10000000")
                        .started("-Xmx900m")
                        .startAll();
                Link link = Link.to(ensemble.awaitLeader().quorumPort());
                Shadow shadow = new Shadow(directory);
                Client writer = Client.connect(ensemble.awaitLeader().connectString(), 60_000)) {
            leader = ensemble.awaitLeader();
            client = writer.zk();
            client.create("/load", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int first = 0; first < ZNODES; first += 500) {
                client.multi(IntStream.range(first, first + 500)
                        .mapToObj(n -> Op.create(
                                "/load/" + n, new byte[100], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList());
            }
            phase("warm-up", after(5));
            phase("no shadow", after(10));
            Future<?> started = background.submit(() -> {
                shadow.start(
                        leader.configuration(),
                        "server.%d=127.0.0.1:%d:%d".formatted(leader.id(), link.port(), leader.electionPort()));
                return null;
            });
            Waiting.until(() -> isConnected() || started.isDone(), leader::text);
            phase("first snapshot", started::isDone);
            started.get();
            phase("synchronized", after(10));
            shadow.signal("STOP");
            phase("frozen, until disconnected", () -> !isConnected());
            shadow.signal("CONT");
            shadow.awaitSame(leader);
            link.delay(20);
            phase("slow, until disconnected", () -> !isConnected());
            disturbFirstSnapshot(shadow);
            shadow.log()
                    .lines()
                    .filter(line -> line.contains("protect the leader"))
                    .forEach(System.out::println);
            assertEquals(1, Shadow.zxid(leader.word("srvr")) >> 32, "the epoch");
        } finally {
            background.shutdownNow();
        }
    }

    private void disturbFirstSnapshot(Shadow shadow) throws Exception {
        shadow.run("stop").expect(0);
        Distribution.delete(shadow.directory().resolve("data"));
        background.submit(() -> shadow.run("start"));
        Waiting.until(this::isConnected, shadow::log);
        phase("slow first snapshot, until disconnected", () -> !isConnected());
        Waiting.until(this::isConnected, shadow::log);
        phase("second attempt", after(2));
        shadow.signal("STOP");
        phase("frozen during the snapshot", after(30));
        shadow.signal("KILL");
        phase("killed, until disconnected", () -> !isConnected());
    }

    private boolean isConnected() {
        return leader.word("mntr").contains("zk_learners\t3\n");
    }

    private static Waiting.Condition after(int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return () -> System.nanoTime() > end;
    }

    /** Writes at a fixed rate until a condition holds, and prints the figures. */
    private void phase(String name, Waiting.Condition end) throws Exception {
        List<Long> micros = Collections.synchronizedList(new ArrayList<>());
        long cpu = cpuMillis();
        long began = System.nanoTime();
        long sent = 0;
        do {
            for (int i = 0; i < WRITES_PER_SECOND / 4; i++) {
                long due = began + sent++ * 1_000_000_000 / WRITES_PER_SECOND;
                LockSupport.parkNanos(due - System.nanoTime());
                long now = System.nanoTime();
                client.setData(
                        "/load",
                        new byte[WRITE_BYTES],
                        -1,
                        (code, path, context, stat) -> micros.add(code == 0 ? (System.nanoTime() - now) / 1_000 : -1),
                        null);
            }
        } while (!end.holds() && sent < 60 * WRITES_PER_SECOND);
        long count = sent;
        Waiting.until(() -> micros.size() == count, leader::text);
        Collections.sort(micros);
        assertTrue(micros.get(0) >= 0, "a write has failed");
        System.out.printf(
                "%s: %.1f s, %d MB written, latency median %d us and maximum %d ms, leader CPU %d ms, then %d MB of live heap%n",
                name,
                (System.nanoTime() - began) / 1e9,
                sent * WRITE_BYTES / 1_000_000,
                micros.get(micros.size() / 2),
                micros.get(micros.size() - 1) / 1_000,
                cpuMillis() - cpu,
                liveMegabytes());
    }

    private long cpuMillis() {
        return ProcessHandle.of(leader.process().pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow()
                .toMillis();
    }

    private long liveMegabytes() throws Exception {
        String jcmd = Path.of(System.getProperty("java.home"), "bin/jcmd").toString();
        String histogram = ToolRun.of(
                        directory,
                        Map.of(),
                        List.of(jcmd, Long.toString(leader.process().pid()), "GC.class_histogram"))
                .expect(0)
                .text()
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / 1_000_000;
    }
}
