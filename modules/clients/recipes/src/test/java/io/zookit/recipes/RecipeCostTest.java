package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the requests and bytes of one client of each recipe. Plain znodes represent the other participants and the items. */
@Tag("slow")
@ParameterizedClass
@ValueSource(ints = {100, 1_000, 10_000})
class RecipeCostTest {
    private static final String PATH = "/recipe";
    private static final String UUID_PREFIX = new UUID(0, 0) + "-";
    private static final int BATCH = 100;

    @Parameter
    int size;

    private LocalServer server;
    private FaultyLink link;
    private Client client;
    private Client others;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = new LocalServer(directory);
        link = new FaultyLink(server.port());
        client = link.client();
        others = Client.connect(ClientOptions.of(server.connectString()));
        others.blocking().create(PATH, null, CreateMode.PERSISTENT);
    }

    @AfterEach
    void stop() throws IOException {
        others.close();
        link.close();
        server.close();
    }

    /** Creates {@link #size} sequential children of the recipe's znode. */
    private void populate(IntFunction<String> name) {
        for (int first = 0; first < size; first += BATCH) {
            List<Change> creates = IntStream.range(first, first + BATCH)
                    .mapToObj(i -> PATH + "/" + name.apply(i))
                    .<Change>map(
                            path -> new Change.Create(path, null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN_UNSAFE, 0))
                    .toList();
            others.blocking().multi(creates);
        }
    }

    private void populate(String prefix) {
        populate(i -> prefix);
    }

    private void assertCost(String operation, long requestsMax, long bytesMax, Executable action) throws Throwable {
        long requestsBefore = link.requests();
        long bytesBefore = link.bytes();
        action.execute();
        // This request follows those that the recipe has sent in the background.
        client.blocking().sync("/");
        long requests = link.requests() - requestsBefore - 1;
        long bytes = link.bytes() - bytesBefore;
        String cost = operation + " at size " + size + ": " + requests + " requests, " + bytes + " bytes";
        System.out.println(cost);
        assertTrue(requests <= requestsMax && bytes <= bytesMax, cost);
    }

    @Test
    void workQueue() throws Throwable {
        populate("item-");
        WorkQueue queue = new WorkQueue(client, PATH);
        assertCost("put", 3, 700, () -> queue.put(null));
        assertCost(
                "first take",
                9,
                1_800 + 19L * size,
                () -> assertTrue(queue.take().done()));
        assertCost("50 further takes", 50 * 9, 50 * 1_500, () -> {
            for (int i = 0; i < 50; i++) {
                assertTrue(queue.take().done());
            }
        });
        others.blocking().deleteRecursively(PATH);
        assertCost(
                "take after others drained the queue",
                10,
                2_000,
                () -> assertEquals(Optional.empty(), queue.take(Duration.ZERO)));
    }

    @Test
    void workQueueWithBusyConsumers() throws Throwable {
        populate("item-");
        WorkQueue competing = new WorkQueue(others, PATH);
        for (int i = 0; i < 50; i++) {
            competing.take();
        }
        WorkQueue queue = new WorkQueue(client, PATH);
        assertCost(
                "take behind 50 claims",
                9,
                11_000 + 19L * size,
                () -> assertTrue(queue.take().done()));
    }

    @Test
    void groupAndBalancer() throws Throwable {
        populate("member-");
        BlockingQueue<Object> sizes = new LinkedBlockingQueue<>();
        assertCost(
                "follow",
                6 + size,
                1_000 + 160L * size,
                () -> Group.follow(client, PATH, members -> sizes.add(members.size()), sizes::add));
        assertEquals(size, sizes.take());
        assertCost("observe a join and a leave", 2, 500, () -> {
            Group.Member member = Group.join(others, PATH, "name", "address").orElseThrow();
            assertEquals(size + 1, sizes.take());
            member.close();
            assertEquals(size, sizes.take());
        });
        Client sessionWithTwoMembers = Client.connect(ClientOptions.of(server.connectString()));
        for (int i = 1; i <= 2; i++) {
            Group.join(sessionWithTwoMembers, PATH, "name" + i, "address");
            assertEquals(size + i, sizes.take());
        }
        assertCost("observe the end of a session", 2, 500, () -> {
            sessionWithTwoMembers.close();
            for (Object seen = sizes.take(); !seen.equals(size); seen = sizes.take()) {
                assertEquals(size + 1, seen);
            }
        });
        assertCost("join and observe it", 4, 700, () -> Group.join(client, PATH, "name", "address"));
        Balancer balancer = Balancer.over(client, PATH, new Random(1), sizes::add);
        assertCost("select a member", 0, 100, () -> assertTrue(balancer.next().isPresent()));
    }

    @Test
    void lock() throws Throwable {
        List.of("lock-", "__rlock__", "__READ__").forEach(suffix -> populate("read-" + UUID_PREFIX + suffix));
        assertCost(
                "shared lock",
                6,
                2_500 + 190L * size,
                () -> Lock.shared(client, PATH).close());
        assertCost(
                "contended lock",
                7,
                2_500 + 190L * size,
                () -> assertEquals(Optional.empty(), Lock.exclusive(client, PATH, Duration.ZERO)));
    }

    @Test
    void election() throws Throwable {
        populate("candidate-" + UUID_PREFIX);
        assertCost("candidacy", 7, 1_500 + 61L * size, () -> {
            try (Election candidate = Election.join(client, PATH, "name")) {
                assertFalse(candidate.awaitLead(Duration.ZERO));
            }
        });
    }

    @Test
    void barrier() throws Throwable {
        populate("in-" + UUID_PREFIX);
        populate(i -> "out-in-%s%010d-%s".formatted(UUID_PREFIX, i, UUID_PREFIX));
        assertCost(
                "last to enter and leave",
                13,
                3_000 + 375L * size,
                () -> Barrier.enter(client, PATH, size + 1).leave());
    }

    @Test
    void barrierWhileOthersEnter() throws Throwable {
        FutureTask<Barrier> entering = WaitingTest.inBackground(() -> Barrier.enter(client, PATH, size + 2));
        WaitingTest.awaitWatch(client, PATH, entering);
        // The client's only listing follows its watch.
        assertCost("wait while others enter", 1, 1_000 + 55L * size, () -> populate("in-" + UUID_PREFIX));
        assertFalse(entering.isDone());
        Barrier.enter(others, PATH, size + 2);
        entering.get();
    }

    @Test
    void barrierWhileOthersFinish() throws Throwable {
        populate("in-" + UUID_PREFIX);
        String slowest = others.blocking().create(PATH + "/in-0", null, CreateMode.EPHEMERAL);
        Barrier barrier = Barrier.enter(client, PATH, size + 2);
        FutureTask<Boolean> leaving = WaitingTest.inBackground(() -> {
            barrier.leave();
            return true;
        });
        WaitingTest.awaitWatch(client, slowest, leaving);
        assertCost(
                "wait while others finish", 0, 1_000, () -> populate(i -> "out-in-%s%010d-".formatted(UUID_PREFIX, i)));
        assertFalse(leaving.isDone());
        // A client that is done does not hold up the others, even if it then stalls.
        others.blocking().create(PATH + "/out-in-0-", null, CreateMode.EPHEMERAL);
        assertTrue(leaving.get());
    }

    @Test
    void configurationAndNumbers() throws Throwable {
        for (int i = 0; i < size; i++) {
            Configuration.follow(others, PATH, data -> {}, failure -> {});
        }
        assertCost("publish", 2, 400, () -> Configuration.publish(client, PATH, old -> new byte[1]));
        assertCost("next number", 1, 250, () -> Numbers.next(client, PATH));
    }
}
