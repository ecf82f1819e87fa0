package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.WatchType;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What wakes or aborts a waiting thread, and what it leaves behind. */
@Tag("slow")
class WaitingTest {
    /** Only a failing test reaches this timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private LocalServer server;
    private Client client;
    private Client other;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString()));
        other = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        client.close();
        other.close();
        server.close();
    }

    static <T> FutureTask<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    private static boolean isWatched(Client watcher, String path) {
        try {
            Client.await(watcher.checkWatches(path, WatchType.ANY));
            return true;
        } catch (ClientException failure) {
            assertEquals(ErrorCode.NO_WATCHER, failure.code());
            return false;
        }
    }

    /** Returns when a thread waits for a znode to change, or will never do so. */
    static void awaitWatch(Client watcher, String path, FutureTask<?> waiting) {
        while (!waiting.isDone() && !isWatched(watcher, path)) {
            Thread.onSpinWait();
        }
    }

    private String lastQueueNode(String parent) {
        List<String> queueNodes = other.blocking().children(parent);
        return parent + "/"
                + queueNodes.stream()
                        .max(Comparator.comparingLong(SequentialNames::number))
                        .orElseThrow();
    }

    /** Otherwise a program that tries a lock every second would accumulate watches while the lock is held. */
    @Test
    void timedOutWaitLeavesNoWatch() throws Exception {
        try (Lock lock = Lock.exclusive(other, "/lock")) {
            String queueNode = lastQueueNode("/lock");
            assertEquals(Optional.empty(), Lock.exclusive(client, "/lock", Duration.ofMillis(1)));
            assertFalse(isWatched(client, queueNode));
            assertTrue(lock.isCertain());
        }
        assertEquals(Optional.empty(), new WorkQueue(client, "/queue").take(Duration.ofMillis(1)));
        assertFalse(isWatched(client, "/queue"));
    }

    @Test
    void sessionExpiryEndsTheWaitEvenIfAListenerThrows() throws Exception {
        Client failing = Client.connect(ClientOptions.of(server.connectString()).withStateListener(state -> {
            throw new IllegalStateException("as a listener of a program does at " + state);
        }));
        try (Lock lock = Lock.exclusive(other, "/lock")) {
            String queueNode = lastQueueNode("/lock");
            FutureTask<Lock> waiting = inBackground(() -> Lock.exclusive(failing, "/lock"));
            awaitWatch(failing, queueNode, waiting);
            failing.close();
            ExecutionException failure = assertThrows(
                    ExecutionException.class,
                    () -> waiting.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    lock.toString());
            assertEquals(ErrorCode.SESSION_EXPIRED, ((ClientException) failure.getCause()).code());
        }
    }

    /** The last client to enter may have left before the first one checks. */
    @Test
    void barrierOpensForAClientThatWasDisconnected() throws Exception {
        try (FaultyLink link = new FaultyLink(server.port())) {
            FutureTask<Barrier> first = inBackground(() -> Barrier.enter(link.client(), "/barrier", 2));
            awaitWatch(link.client(), "/barrier", first);
            link.loseTheAnswerTo(OpCode.SYNC);
            var unused = link.client().sync("/");
            link.awaitLoss();
            Barrier.enter(other, "/barrier", 2).close();
            link.heal();
            first.get().leave();
            link.client().blocking().sync("/barrier");
            assertEquals(List.of(), other.blocking().children("/barrier"));
        }
    }

    @Test
    void resigningEndsTheWait() throws Exception {
        try (Election leader = Election.join(other, "/election", "leader")) {
            leader.awaitLead();
            String queueNode = lastQueueNode("/election");
            Election candidate = Election.join(client, "/election", "candidate");
            FutureTask<Boolean> waiting = inBackground(() -> {
                candidate.awaitLead();
                return true;
            });
            awaitWatch(client, queueNode, waiting);
            candidate.close();
            ExecutionException failure = assertThrows(ExecutionException.class, waiting::get);
            assertInstanceOf(IllegalStateException.class, failure.getCause());
        }
    }

    @Test
    void closingABarrierEndsTheWait() throws Exception {
        FutureTask<Barrier> entering = inBackground(() -> Barrier.enter(other, "/barrier", 2));
        awaitWatch(other, "/barrier", entering);
        String busy = lastQueueNode("/barrier");
        Barrier barrier = Barrier.enter(client, "/barrier", 2);
        entering.get();
        FutureTask<Boolean> leaving = inBackground(() -> {
            barrier.leave();
            return true;
        });
        awaitWatch(client, busy, leaving);
        barrier.close();
        ExecutionException failure = assertThrows(ExecutionException.class, leaving::get);
        assertInstanceOf(IllegalStateException.class, failure.getCause());
    }

    /** A client of Zookit 1.x marks itself as done under a name that cannot be watched, and then leaves. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBarrierIsLeftWhenTheAwaitedClientIsGone(boolean marksItselfDone) throws Exception {
        other.blocking().createWithParents("/barrier/in-0", null, CreateMode.EPHEMERAL);
        Barrier barrier = Barrier.enter(client, "/barrier", 2);
        FutureTask<Boolean> leaving = inBackground(() -> {
            barrier.leave();
            return true;
        });
        awaitWatch(client, "/barrier/in-0", leaving);
        assertFalse(leaving.isDone());
        if (marksItselfDone) {
            other.blocking().create("/barrier/out-in-0-unique-", null, CreateMode.EPHEMERAL_SEQUENTIAL);
        }
        Client.await(other.delete("/barrier/in-0", Client.ANY_VERSION));
        assertTrue(leaving.get());
        assertFalse(isWatched(client, "/barrier/out-in-0-"));
    }

    /** The server deletes a queue's znode some time after its last item. */
    @Test
    void aConsumerKeepsWaitingWhenTheEmptyQueueIsRemoved() throws Exception {
        FutureTask<WorkQueue.Item> consumer = inBackground(() -> new WorkQueue(client, "/queue").take());
        awaitWatch(client, "/queue", consumer);
        other.blocking().delete("/queue", Client.ANY_VERSION);
        awaitWatch(client, "/queue", consumer);
        new WorkQueue(other, "/queue").put(new byte[] {1});
        assertArrayEquals(new byte[] {1}, consumer.get().data());
    }

    @Test
    void aLockOrCandidateIsNotCertainAfterClose() throws Exception {
        for (Lock lock : List.of(Lock.exclusive(client, "/exclusive"), Lock.shared(client, "/shared"))) {
            assertTrue(lock.isCertain());
            lock.close();
            assertFalse(lock.isCertain());
        }
        Election candidate = Election.join(client, "/election", "name");
        candidate.awaitLead();
        assertTrue(candidate.isCertain());
        candidate.close();
        assertFalse(candidate.isCertain());
        assertTrue(client.isSessionCertain());
    }

    @Test
    void aLockIsNotReentrant() throws Exception {
        try (Lock lock = Lock.exclusive(client, "/lock")) {
            assertEquals(Optional.empty(), Lock.exclusive(client, "/lock", Duration.ZERO));
            assertEquals(Optional.empty(), Lock.shared(client, "/lock", Duration.ZERO));
            assertTrue(lock.isCertain());
        }
    }

    @Test
    void withoutACandidateThereIsNoLeader() {
        assertEquals(Optional.empty(), Election.leader(client, "/election"));
    }

    @Test
    void nameIsUniqueEvenWithinASession() {
        Group.Member member = Group.join(client, "/group", "name", "one").orElseThrow();
        assertEquals(Optional.empty(), Group.join(client, "/group", "name", "two"));
        member.close();
        assertTrue(Group.join(client, "/group", "name", "two").isPresent());
    }

    @Test
    void aMemberThatIsClosedTwiceLeavesItsNameToTheNext() {
        Group.Member member = Group.join(client, "/group", "name", "one").orElseThrow();
        member.close();
        client.blocking().sync("/group");
        assertTrue(Group.join(other, "/group", "name", "two").isPresent());
        member.close();
        client.blocking().sync("/group");
        assertArrayEquals(
                new byte[] {'t', 'w', 'o'}, other.blocking().get("/group/name").bytes());
    }

    @Test
    void workOfASessionThatHasEndedIsNotDone() throws Exception {
        new WorkQueue(other, "/queue").put(new byte[] {1});
        WorkQueue.Item item = new WorkQueue(client, "/queue").take();
        assertEquals(Optional.empty(), new WorkQueue(other, "/queue").take(Duration.ofMillis(1)));
        client.close();
        assertFalse(item.done());
        WorkQueue.Item again = new WorkQueue(other, "/queue").take(TIMEOUT).orElseThrow();
        assertArrayEquals(new byte[] {1}, again.data());
        assertTrue(item.token() < again.token());
    }

    @Test
    void readersShareALockAndExcludeAWriter() throws Exception {
        try (Lock first = Lock.shared(client, "/lock");
                Lock second = Lock.shared(other, "/lock", TIMEOUT).orElseThrow()) {
            assertTrue(first.token() < second.token());
            assertEquals(Optional.empty(), Lock.exclusive(client, "/lock", Duration.ofMillis(1)));
        }
        try (Lock writer = Lock.exclusive(client, "/lock")) {
            assertTrue(writer.isCertain());
            assertEquals(Optional.empty(), Lock.shared(other, "/lock", Duration.ofMillis(1)));
        }
    }

    @Test
    void aBarrierWaitsForTheLastParticipantToEnterAndToLeave() throws Exception {
        try (Client third = Client.connect(ClientOptions.of(server.connectString()))) {
            AtomicInteger entering = new AtomicInteger();
            AtomicInteger leaving = new AtomicInteger();
            List<FutureTask<Integer>> participants = new ArrayList<>();
            for (Client participant : List.of(client, other, third)) {
                FutureTask<Integer> task = inBackground(() -> {
                    entering.incrementAndGet();
                    Barrier barrier = Barrier.enter(participant, "/barrier", 3);
                    assertEquals(3, entering.get());
                    leaving.incrementAndGet();
                    barrier.leave();
                    return leaving.get();
                });
                participants.add(task);
                awaitWatch(participant, "/barrier", task);
            }
            for (FutureTask<Integer> task : participants) {
                assertEquals(3, task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            }
        }
    }
}
