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
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other clients see after one client's lost response, interrupt or rejected request. */
@Tag("slow")
class FaultsTest {
    /** Only a failing test reaches this timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private LocalServer server;
    private FaultyLink link;
    private Client other;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = new LocalServer(directory);
        link = new FaultyLink(server.port());
        other = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() throws Exception {
        other.close();
        link.close();
        server.close();
    }

    @Test
    void returnedItemStaysWithItsNextConsumer() throws Exception {
        WorkQueue queue = new WorkQueue(other, "/queue");
        queue.put(new byte[] {1});
        WorkQueue.Item item = new WorkQueue(link.client(), "/queue").take();
        link.loseTheAnswerTo(OpCode.MULTI);
        item.close();
        link.awaitLoss();

        WorkQueue.Item next = queue.take();
        link.heal();
        assertTrue(next.done(), "its claim is gone");
    }

    @Test
    void deniedReleasesSucceedWhenThePermissionReturns() throws Exception {
        Client client = link.client();
        Lock lock = Lock.exclusive(client, "/lock");
        Group.Member member = Group.join(client, "/group", "name", "text").orElseThrow();
        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(null);
        WorkQueue.Item item = queue.take();
        List<String> parents = List.of("/lock", "/group", "/queue/item-0000000001");
        List<Acl> denied = List.of(new Acl(Permissions.READ | Permissions.ADMIN, Id.ANYONE));
        parents.forEach(parent -> other.blocking().setAccessList(parent, denied, Client.ANY_VERSION));
        CountDownLatch left = new CountDownLatch(1);
        other.blocking().get("/group/name", event -> left.countDown());

        lock.close();
        member.close();
        item.close();
        link.heal();
        parents.forEach(parent -> other.blocking().setAccessList(parent, Acl.OPEN_UNSAFE, Client.ANY_VERSION));
        assertTrue(Lock.exclusive(other, "/lock", TIMEOUT).isPresent());
        assertTrue(queue.take(TIMEOUT).isPresent());
        left.await();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupCatchesUpAfterADisconnect(boolean recursiveWatch) throws Exception {
        Group.Member restarted = Group.join(other, "/group", "a", "old").orElseThrow();
        if (!recursiveWatch) {
            link.refuse(OpCode.ADD_WATCH, ErrorCode.UNIMPLEMENTED);
        }
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        Group.follow(link.client(), "/group", seen::add, seen::add);
        assertEquals(Map.of("a", "old"), seen.take());
        disconnect();
        restarted.close();
        Group.join(other, "/group", "a", "new");
        link.heal();
        assertEquals(Map.of("a", "new"), seen.take());
        Group.join(other, "/group", "b", "text");
        assertEquals(Map.of("a", "new", "b", "text"), seen.take());
    }

    @Test
    void putFailsIfTheSequentialNameExists() {
        // As in a copy that did not preserve the counter: this create takes 0, and the marker of put takes 1.
        other.blocking().create("/queue", null, CreateMode.PERSISTENT);
        other.blocking().create("/queue/item-0000000002", null, CreateMode.PERSISTENT);
        ClientException failure =
                assertThrows(ClientException.class, () -> new WorkQueue(other, "/queue").put(new byte[] {1}));
        assertEquals(ErrorCode.NODE_EXISTS, failure.code());
        assertFalse(failure.mayHaveHappened());
        assertEquals(List.of("item-0000000002"), other.blocking().children("/queue"));
    }

    @Test
    void doneAfterCloseLeavesTheItemToItsNextConsumer() throws Exception {
        WorkQueue queue = new WorkQueue(other, "/queue");
        queue.put(new byte[] {1});
        WorkQueue.Item first = queue.take();
        first.close();
        WorkQueue.Item second = queue.take();
        assertFalse(first.done());
        assertTrue(second.done());
        assertFalse(second.done());
    }

    /** Item names repeat after a server has removed the empty queue. */
    @Test
    void aRetryOfDoneDoesNotDeleteALaterItemOfTheSameName() throws Exception {
        WorkQueue queue = new WorkQueue(other, "/queue");
        queue.put(new byte[] {1});
        WorkQueue.Item first = new WorkQueue(link.client(), "/queue").take();
        link.loseTheAnswerTo(OpCode.MULTI);
        FutureTask<Boolean> done = new FutureTask<>(first::done);
        new Thread(done).start();
        link.awaitLoss();
        other.blocking().delete("/queue", Client.ANY_VERSION);
        queue.put(new byte[] {2});
        WorkQueue.Item second = queue.take();
        link.heal();
        assertTrue(done.get());
        assertTrue(second.done());
    }

    @Test
    void anIncrementIsNotMistakenForAnEqualOneOfAnotherClient() throws Exception {
        other.blocking().create("/counter", new byte[] {0}, CreateMode.PERSISTENT);
        link.loseTheAnswerTo(OpCode.SET_DATA);
        FutureTask<Integer> publish = new FutureTask<>(() -> Configuration.publish(link.client(), "/counter", old -> {
            // The other client writes the same value first, so this update fails, but its error response is lost.
            if (old[0] == 0) {
                other.blocking().set("/counter", new byte[] {1}, 0);
            }
            return new byte[] {(byte) (old[0] + 1)};
        }));
        new Thread(publish).start();
        link.awaitLoss();
        link.heal();
        ExecutionException failure = assertThrows(ExecutionException.class, publish::get);
        assertTrue(((ClientException) failure.getCause()).mayHaveHappened());
    }

    @Test
    void oversizedRequestsFailAndLeaveTheSessionUsable() throws Exception {
        String large = "x".repeat(1_100_000);
        other.blocking().create("/configuration", null, CreateMode.PERSISTENT);
        List<Consumer<Client>> calls = List.of(
                client -> new WorkQueue(client, "/queue").put(new byte[large.length()]),
                client -> Configuration.publish(client, "/configuration", old -> new byte[large.length()]),
                client -> Election.join(client, "/election", large),
                client -> Group.join(client, "/group", "name", large),
                client -> Numbers.next(client, "/" + large));
        List<FutureTask<ClientException>> failures = new ArrayList<>();
        for (Consumer<Client> call : calls) {
            FutureTask<ClientException> task = new FutureTask<>(() -> {
                try (Client client = Client.connect(ClientOptions.of(server.connectString()))) {
                    ClientException failure = assertThrows(ClientException.class, () -> call.accept(client));
                    client.blocking().sync("/");
                    return failure;
                }
            });
            failures.add(task);
            new Thread(task).start();
        }
        for (FutureTask<ClientException> failure : failures) {
            assertEquals(ErrorCode.CONNECTION_LOSS, failure.get().code());
            assertTrue(failure.get().getSuppressed()[0].getMessage().contains("jute.maxbuffer"));
        }
    }

    @Test
    void putFailsIfNoServerEverResponds() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Client client = Client.connect(ClientOptions.of("127.0.0.1:" + silent.getLocalPort())
                        .withSessionTimeout(Duration.ofMillis(50)))) {
            ClientException failure =
                    assertThrows(ClientException.class, () -> new WorkQueue(client, "/queue").put(null));
            assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
            assertFalse(failure.mayHaveHappened());
        }
    }

    @Test
    void aLockIsReleasedAfterAnOperatorDeletedOneOfItsZnodes() throws Exception {
        Lock lock = Lock.exclusive(link.client(), "/lock");
        link.client()
                .blocking()
                .delete("/lock/" + link.client().blocking().children("/lock").get(0), Client.ANY_VERSION);
        lock.close();
        assertTrue(Lock.exclusive(other, "/lock", TIMEOUT).isPresent());
    }

    @Test
    void releasedNameStaysWithItsNextMember() throws Exception {
        Group.Member member = Group.join(link.client(), "/group", "name", "one").orElseThrow();
        link.loseTheAnswerTo(OpCode.DELETE);
        member.close();
        link.awaitLoss();

        assertTrue(Group.join(other, "/group", "name", "two").isPresent());
        link.heal();
        assertArrayEquals(
                new byte[] {'t', 'w', 'o'}, other.blocking().get("/group/name").bytes());
    }

    /** A caller would repeat a write that is reported as failed. */
    @Test
    void writeWhoseResponseIsLostBeforeExpiryHasAnUnknownOutcome() throws Exception {
        WorkQueue queue = new WorkQueue(other, "/queue");
        queue.put(new byte[] {1});
        WorkQueue.Item item = queue.take();
        assertMayHaveHappened(OpCode.MULTI, client -> new WorkQueue(client, "/queue").put(new byte[] {2}));
        assertArrayEquals(
                new byte[] {2}, queue.take(Duration.ZERO).orElseThrow().data());
        assertTrue(item.done());

        queue.put(new byte[] {3});
        try (FaultyLink faultyLink = new FaultyLink(server.port())) {
            WorkQueue.Item taken = new WorkQueue(faultyLink.client(), "/queue").take();
            assertMayHaveHappened(faultyLink, OpCode.MULTI, client -> taken.done());
        }
        assertEquals(Optional.empty(), queue.take(Duration.ZERO));

        other.blocking().create("/configuration", new byte[] {1}, CreateMode.PERSISTENT);
        assertMayHaveHappened(
                OpCode.SET_DATA, client -> Configuration.publish(client, "/configuration", old -> new byte[] {2}));
        assertArrayEquals(new byte[] {2}, other.blocking().get("/configuration").bytes());

        other.blocking().create("/numbers", null, CreateMode.PERSISTENT);
        assertMayHaveHappened(OpCode.SET_DATA, client -> Numbers.next(client, "/numbers"));
        assertEquals(2, Numbers.next(other, "/numbers"));
    }

    private void disconnect() throws Exception {
        link.loseTheAnswerTo(OpCode.SYNC);
        var unused = link.client().sync("/");
        link.awaitLoss();
    }

    private interface Write {
        void by(Client client) throws Exception;
    }

    private void assertMayHaveHappened(OpCode lost, Write write) throws Exception {
        try (FaultyLink faultyLink = new FaultyLink(server.port())) {
            assertMayHaveHappened(faultyLink, lost, write);
        }
    }

    /** Drops the response to a request and then expires the session. The write must report an unknown outcome. */
    private static void assertMayHaveHappened(FaultyLink faultyLink, OpCode lost, Write write) throws Exception {
        faultyLink.loseTheAnswerTo(lost);
        FutureTask<Boolean> writing = new FutureTask<>(() -> {
            write.by(faultyLink.client());
            return true;
        });
        new Thread(writing).start();
        faultyLink.awaitLoss();
        faultyLink.healWithoutSession();
        ExecutionException end = assertThrows(ExecutionException.class, writing::get);
        assertTrue(((ClientException) end.getCause()).mayHaveHappened(), end::toString);
    }

    @Test
    void interruptWhileEnqueuingLeavesNoLockNode() throws Exception {
        interruptAt(OpCode.GET_DATA, () -> Lock.exclusive(link.client(), "/lock"));
        assertTrue(Lock.exclusive(other, "/lock", TIMEOUT).isPresent(), "an orphaned lock znode remains");
    }

    @Test
    void aConsumerThatIsInterruptedLeavesTheItemToOthers() throws Exception {
        WorkQueue queue = new WorkQueue(other, "/queue");
        queue.put(new byte[] {1});
        interruptAt(OpCode.MULTI, () -> new WorkQueue(link.client(), "/queue").take());
        assertTrue(queue.take(TIMEOUT).isPresent(), "an orphaned claim remains");
    }

    /** Interrupts the work while it waits for the response to a request. */
    private void interruptAt(OpCode request, Callable<?> work) throws Exception {
        link.holdTheAnswerTo(request);
        FutureTask<?> task = new FutureTask<>(work);
        Thread thread = new Thread(task);
        thread.start();
        link.awaitHeld();
        thread.interrupt();
        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, task::get).getCause());
        link.release();
    }

    @Test
    void aLockIsReleasedAlthoughTheServerWasOverloaded() throws Exception {
        Lock lock = Lock.exclusive(link.client(), "/lock");
        link.refuse(OpCode.MULTI);
        lock.close();
        assertTrue(Lock.exclusive(other, "/lock", TIMEOUT).isPresent(), "the lock znode remains");
    }

    /** Without a server, neither a response nor an event can end the wait. */
    @Test
    void timeoutExpiresWithoutAServer() throws Exception {
        disconnect();
        assertEquals(Optional.empty(), Lock.exclusive(link.client(), "/lock", Duration.ZERO));
    }

    @Test
    void zeroTimeoutAcquiresAFreeResource() throws Exception {
        try (Client fresh = Client.connect(ClientOptions.of(server.connectString()))) {
            assertTrue(Lock.exclusive(fresh, "/lock", Duration.ZERO).isPresent());
            WorkQueue queue = new WorkQueue(fresh, "/queue");
            queue.put(new byte[] {1});
            assertTrue(queue.take(Duration.ZERO).isPresent());
            assertEquals(Optional.empty(), queue.take(Duration.ZERO));
        }
    }

    @Test
    void maximumTimeoutIsAccepted() throws Exception {
        assertTrue(Lock.exclusive(other, "/lock", Duration.ofMillis(Long.MAX_VALUE))
                .isPresent());
    }

    /** The recipes create missing ancestors, but cannot create the chroot. */
    @Test
    void missingChrootFailsWithoutRetries() {
        try (Client chrooted = Client.connect(ClientOptions.of(server.connectString() + "/missing"))) {
            ClientException failure =
                    assertThrows(ClientException.class, () -> Group.join(chrooted, "/", "name", "text"));
            assertEquals(ErrorCode.NO_NODE, failure.code());
            assertEquals(Optional.empty(), other.blocking().stat("/missing", null));
        }
    }
}
