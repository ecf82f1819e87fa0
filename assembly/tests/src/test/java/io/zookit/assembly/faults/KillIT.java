package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.OrderedWriter;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.apache.zookeeper.AsyncCallback.StringCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a server repeatedly during concurrent writes, and restarts it on the same data. */
@Tag("premerge")
class KillIT {
    private static final int ROUNDS = Integer.getInteger("zookit.killRounds", 20);
    private static final int WRITERS = 4;
    private static final int WINDOW = 16;

    @TempDir
    Path directory = Path.of("");

    @Test
    void everyAcknowledgedWriteSurvivesRepeatedKills() throws Exception {
        long seed = Long.getLong("zookit.seed", System.nanoTime());
        Random random = new Random(seed);
        // With these small limits, the kills also interrupt snapshots and purges.
        try (Member server = Member.standalone(
                Distribution.built(), directory, "snapCount=2000", "autopurge.purgeInterval=1", "maxClientCnxns=0")) {
            try (Client client = Client.connect(server)) {
                for (int i = 0; i < WRITERS; i++) {
                    client.zk().create(home(i), Client.bytes("0"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            long[] stored = new long[WRITERS];
            for (int round = 0; round < ROUNDS; round++) {
                List<OrderedWriter> writers = writeAndKill(server, stored, 50 + random.nextInt(1500));
                server.restart();
                try (Client client = Client.connect(server)) {
                    for (int i = 0; i < WRITERS; i++) {
                        String where = "seed " + seed + ", round " + round + ", " + home(i);
                        stored[i] = verify(client.zk(), home(i), writers.get(i), where);
                    }
                }
            }
            long total = Arrays.stream(stored).sum();
            assertTrue(total >= 50L * ROUNDS, "too little was written to prove anything: " + total);
        }
    }

    private static String home(int writer) {
        return "/writer-" + writer;
    }

    /** Starts all writers at once, and kills the server after the given number of acknowledgements. */
    private static List<OrderedWriter> writeAndKill(Member server, long[] stored, int acknowledgements)
            throws Exception {
        CountDownLatch remaining = new CountDownLatch(acknowledgements);
        List<Client> clients = new ArrayList<>();
        List<OrderedWriter> writers = new ArrayList<>();
        try {
            for (int i = 0; i < WRITERS; i++) {
                Client client = Client.connect(server);
                clients.add(client);
                writers.add(OrderedWriter.start(pairs(client.zk(), home(i), remaining), stored[i], WINDOW));
            }
            assertTrue(remaining.await(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS), "the writers got no responses");
            server.process().kill();
            return writers;
        } finally {
            writers.forEach(OrderedWriter::stop);
            // Each close first tries to reach the dead server, so they run in parallel.
            clients.parallelStream().forEach(Client::close);
        }
    }

    /** Pair N consists of two writes: one sets a znode of version N - 1 to N, and one creates its child {@code n-N}. */
    private static OrderedWriter.Sequence pairs(ZooKeeper zk, String home, CountDownLatch remaining) {
        return (number, callback) -> {
            int pair = Math.toIntExact((number + 1) / 2);
            IntConsumer counting = callback.andThen(code -> {
                if (code == Code.OK.intValue()) {
                    remaining.countDown();
                }
            });
            if (number % 2 == 1) {
                byte[] data = Client.bytes(Integer.toString(pair));
                zk.setData(home, data, pair - 1, (code, path, context, stat) -> counting.accept(code), null);
            } else {
                StringCallback created = (code, path, context, name) -> counting.accept(code);
                zk.create(home + "/n-" + pair, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, created, null);
            }
        };
    }

    /** Checks that the server has a prefix of the sequence with all acknowledged writes, and returns its length. */
    private static long verify(ZooKeeper zk, String home, OrderedWriter writer, String where) throws Exception {
        Stat stat = new Stat();
        long value = Long.parseLong(Client.text(zk.getData(home, false, stat)));
        assertEquals(value, stat.getVersion(), where + ": one version for each write");

        Set<String> children = new HashSet<>(zk.getChildren(home, false));
        assertEquals(children.size(), stat.getNumChildren(), where);
        assertEquals(children.size(), stat.getCversion(), where);
        for (int pair = 1; pair <= children.size(); pair++) {
            assertTrue(children.contains("n-" + pair), where + ": no child " + pair);
        }
        long stored = value + children.size();
        assertEquals(stored / 2, children.size(), where + ": only the last pair may be incomplete");
        assertTrue(
                writer.lastAcknowledged() <= stored && stored <= writer.lastSent(),
                "%s: %d stored, %d acknowledged, %d sent"
                        .formatted(where, stored, writer.lastAcknowledged(), writer.lastSent()));
        return stored;
    }
}
