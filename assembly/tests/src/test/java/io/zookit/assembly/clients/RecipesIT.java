package io.zookit.assembly.clients;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Server;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.model.CreateMode;
import io.zookit.recipes.Balancer;
import io.zookit.recipes.Barrier;
import io.zookit.recipes.Configuration;
import io.zookit.recipes.Election;
import io.zookit.recipes.Group;
import io.zookit.recipes.Lock;
import io.zookit.recipes.Numbers;
import io.zookit.recipes.WorkQueue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes, each by several clients whose connections are lost again and again while they work. */
class RecipesIT {
    private static final int CLIENTS = 3;
    private static final int TURNS = 10;

    private static Server server;

    private final List<Link> links = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final ExecutorService workers = Executors.newCachedThreadPool();

    /** What a client does, with its own number. */
    private interface Work {
        void run(Client client, int number) throws Exception;
    }

    @BeforeAll
    static void startTheServer(@TempDir Path directory) throws Exception {
        server = Server.start(Distribution.built(), directory);
    }

    @AfterAll
    static void stopTheServer() {
        server.close();
    }

    @AfterEach
    void close() throws Exception {
        workers.shutdownNow();
        clients.forEach(Client::close);
        for (Link link : links) {
            link.close();
        }
    }

    private Client connect() {
        Link link = Link.to(server.port());
        Client client = Client.connect(ClientOptions.of(link.connectString()));
        links.add(link);
        clients.add(client);
        return client;
    }

    /** Lets clients work, and breaks one connection after the other until all are done. */
    private void workWhileConnectionsBreak(Work work) throws Exception {
        List<Future<?>> ends = new ArrayList<>();
        int first = clients.size();
        for (int i = 0; i < CLIENTS; i++) {
            Client client = connect();
            int number = i;
            ends.add(workers.submit(() -> {
                work.run(client, number);
                return null;
            }));
        }
        AtomicInteger breaks = new AtomicInteger();
        Waiting.until(
                () -> {
                    int next = first + breaks.getAndIncrement() % CLIENTS;
                    if (breaks.get() % 10 == 0 && clients.get(next).state() == SessionState.CONNECTED) {
                        links.get(next).cut();
                        links.get(next).heal();
                    }
                    return ends.stream().allMatch(Future::isDone);
                },
                () -> "all clients are done");
        for (Future<?> end : ends) {
            end.get();
        }
    }

    @Test
    void aLockHasOneHolderAndRisingTokens() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        List<Long> tokens = new ArrayList<>();
        workWhileConnectionsBreak((client, number) -> {
            for (int turn = 0; turn < TURNS; turn++) {
                try (Lock lock = Lock.exclusive(client, "/recipes/lock")) {
                    assertEquals(1, inside.incrementAndGet());
                    tokens.add(lock.token());
                    inside.decrementAndGet();
                }
            }
        });
        assertEquals(tokens.stream().sorted().distinct().toList(), tokens);
        assertEquals(CLIENTS * TURNS, tokens.size());
    }

    @Test
    void readersShareALockAndAWriterWaitsForThem() throws Exception {
        Client one = connect();
        Client other = connect();
        try (Lock first = Lock.shared(one, "/recipes/shared");
                Lock second = Lock.shared(other, "/recipes/shared")) {
            assertTrue(first.token() < second.token());
            assertEquals(Optional.empty(), Lock.exclusive(one, "/recipes/shared", Duration.ofMillis(1)));
        }
        try (Lock writer = Lock.exclusive(one, "/recipes/shared")) {
            assertTrue(writer.isCertain());
            assertEquals(Optional.empty(), Lock.shared(other, "/recipes/shared", Duration.ofMillis(1)));
        }
    }

    @Test
    void everyItemOfAQueueIsDoneOnce() throws Exception {
        Set<String> wanted = ConcurrentHashMap.newKeySet();
        BlockingQueue<String> done = new LinkedBlockingQueue<>();
        workWhileConnectionsBreak((client, number) -> {
            WorkQueue queue = new WorkQueue(client, "/recipes/queue");
            for (int i = 0; i < TURNS; i++) {
                wanted.add(number + "." + i);
                queue.put(bytes(number + "." + i));
            }
            for (int i = 0; i < TURNS; i++) {
                try (WorkQueue.Item item = queue.take()) {
                    assertTrue(item.done());
                    done.add(text(item.data()));
                }
            }
        });
        assertEquals(CLIENTS * TURNS, done.size());
        assertEquals(wanted, Set.copyOf(done));
    }

    @Test
    void anItemOfAConsumerThatDiesGoesToTheNext() throws Exception {
        Client dying = connect();
        WorkQueue queue = new WorkQueue(connect(), "/recipes/dying");
        queue.put(bytes("work"));
        long token = new WorkQueue(dying, "/recipes/dying").take().token();
        assertEquals(Optional.empty(), queue.take(Duration.ofMillis(1)));
        dying.close();
        WorkQueue.Item again = queue.take();
        assertEquals("work", text(again.data()));
        assertTrue(token < again.token());
    }

    @Test
    void oneCandidateLeadsAfterTheOther() throws Exception {
        List<Long> terms = new ArrayList<>();
        workWhileConnectionsBreak((client, number) -> {
            try (Election candidate = Election.join(client, "/recipes/election", "candidate " + number)) {
                candidate.awaitLead();
                terms.add(candidate.token());
                assertEquals(Optional.of("candidate " + number), Election.leader(client, "/recipes/election"));
            }
        });
        assertEquals(terms.stream().sorted().toList(), terms);
        assertEquals(CLIENTS, terms.size());
    }

    @Test
    void aGroupKnowsItsMembersAndCallsAreSpreadOverThem() throws Exception {
        BlockingQueue<Map<String, String>> seen = new LinkedBlockingQueue<>();
        BlockingQueue<ClientException> failures = new LinkedBlockingQueue<>();
        Client watching = connect();
        Client first = connect();
        Client second = connect();
        try (Group group = Group.follow(watching, "/recipes/group", seen::add, failures::add)) {
            assertEquals(Map.of(), next(seen));
            Group.Member one =
                    Group.join(first, "/recipes/group", "one", "10.0.0.1:80").orElseThrow();
            assertEquals(Map.of("one", "10.0.0.1:80"), next(seen));
            assertEquals(Optional.empty(), Group.join(second, "/recipes/group", "one", "10.0.0.9:80"));
            links.get(0).cut();
            Group.join(second, "/recipes/group", "two", "10.0.0.2:80").orElseThrow();
            links.get(0).heal();
            assertEquals(Map.of("one", "10.0.0.1:80", "two", "10.0.0.2:80"), next(seen));
            try (Balancer balancer = Balancer.over(watching, "/recipes/group", new Random(1), failures::add)) {
                assertEquals(
                        Set.of("10.0.0.1:80", "10.0.0.2:80"),
                        Set.of(balancer.next().orElseThrow(), balancer.next().orElseThrow()));
            }
            one.close();
            assertEquals(Map.of("two", "10.0.0.2:80"), next(seen));
            assertEquals(group.members(), Map.of("two", "10.0.0.2:80"));
        }
        assertEquals(0, failures.size());
    }

    private static <T> T next(BlockingQueue<T> seen) throws InterruptedException {
        T next = seen.poll(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(next);
        return next;
    }

    /** Each revision is one more than the last: none may be lost, and none made twice. */
    @Test
    void everyRevisionOfAConfigurationIsPublishedOnce() throws Exception {
        Client following = connect();
        following.blocking().create("/configuration", bytes("0"), CreateMode.PERSISTENT);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        AtomicInteger published = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        try (Configuration configuration = Configuration.follow(
                following, "/configuration", data -> seen.add(text(data.bytes())), failure -> seen.add("failed"))) {
            workWhileConnectionsBreak((client, number) -> {
                for (int turn = 0; turn < TURNS; turn++) {
                    try {
                        Configuration.publish(
                                client, "/configuration", old -> bytes("" + (Integer.parseInt(text(old)) + 1)));
                        published.incrementAndGet();
                    } catch (ClientException failure) {
                        assertTrue(failure.mayHaveHappened(), failure.toString());
                        unknown.incrementAndGet();
                    }
                }
            });
            int last = Integer.parseInt(
                    text(following.blocking().get("/configuration").bytes()));
            assertTrue(
                    last >= published.get() && last <= published.get() + unknown.get(),
                    () -> last + " is none of " + published + " and " + unknown + " more");
            String newest = next(seen);
            while (!newest.equals("" + last)) {
                newest = next(seen);
            }
            assertEquals(newest, text(configuration.current().bytes()));
        }
    }

    @Test
    void clientsBeginAndEndTogether() throws Exception {
        AtomicInteger entered = new AtomicInteger();
        AtomicInteger finished = new AtomicInteger();
        workWhileConnectionsBreak((client, number) -> {
            entered.incrementAndGet();
            Barrier barrier = Barrier.enter(client, "/recipes/barrier", CLIENTS);
            assertEquals(CLIENTS, entered.get());
            finished.incrementAndGet();
            barrier.leave();
            assertEquals(CLIENTS, finished.get());
        });
    }

    @Test
    void noNumberIsGivenOutTwice() throws Exception {
        BlockingQueue<Integer> numbers = new LinkedBlockingQueue<>();
        workWhileConnectionsBreak((client, number) -> {
            for (int turn = 0; turn < TURNS; turn++) {
                numbers.add(Numbers.next(client, "/recipes/numbers"));
            }
        });
        assertEquals(CLIENTS * TURNS, Set.copyOf(numbers).size());
    }
}
