package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.Data;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.recipes.DisconnectingProxy.Loss;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two clients use a recipe, and one of them loses its connection, or its session with it, at each of its requests in turn. */
@Tag("slow")
class DisconnectAtEachRequestTest {
    private static final int REQUESTS_MAX = 24;
    /** Only a failing test reaches this timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** All runs wait for reconnects most of the time. */
    private final ExecutorService executor = Executors.newFixedThreadPool(REQUESTS_MAX);

    private LocalServer server;
    private Client other;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        other = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        executor.shutdownNow();
        other.close();
        server.close();
    }

    /** The outcome of a persistent write, as reported to its caller. */
    private enum Outcome {
        APPLIED,
        NOT_APPLIED,
        UNKNOWN;

        /** Asserts that the reported outcome matches the actual one. */
        void check(boolean applied) {
            assertTrue(this == UNKNOWN || applied == (this == APPLIED), () -> this + ", but applied is " + applied);
        }
    }

    /** A write that outlives its session. */
    private interface Write {
        /** Returns whether the write took effect. */
        boolean run(Client client, String path) throws Exception;
    }

    private static Outcome attempt(Write write, Client client, String path) throws Exception {
        try {
            return write.run(client, path) ? Outcome.APPLIED : Outcome.NOT_APPLIED;
        } catch (ClientException failure) {
            return failure.mayHaveHappened() ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
        }
    }

    private interface ClientAction {
        void run(Client client, String path) throws Exception;
    }

    /**
     * Runs an action once per request index, in parallel and on separate paths, with a disconnect at that request.
     *
     * @param action must succeed unless the session is lost
     * @param verification runs afterward with the other client, and must always succeed
     */
    private void disconnectAtEachRequest(Loss loss, ClientAction action, ClientAction verification) throws Exception {
        List<Future<Boolean>> disconnected = new ArrayList<>();
        for (int i = 0; i < REQUESTS_MAX; i++) {
            int requestIndex = i;
            disconnected.add(executor.submit(() -> {
                String path = "/step-" + requestIndex;
                try (DisconnectingProxy proxy = new DisconnectingProxy(server.port(), loss, requestIndex)) {
                    try {
                        action.run(proxy.client(), path);
                    } catch (ClientException failure) {
                        if (!loss.isOfSession() || failure.code() != ErrorCode.SESSION_EXPIRED) {
                            throw new AssertionError("request " + requestIndex, failure);
                        }
                    }
                    verification.run(other, path);
                    return proxy.hasBroken();
                } catch (AssertionError failure) {
                    throw new AssertionError("request " + requestIndex, failure);
                }
            }));
        }
        assertTrue(disconnected.get(0).get(), "the first run was disconnected");
        for (Future<Boolean> run : disconnected) {
            run.get();
        }
        assertFalse(disconnected.get(REQUESTS_MAX - 1).get(), "the action sends more than REQUESTS_MAX requests");
    }

    @ParameterizedTest
    @EnumSource
    void lockIsAcquiredAndReleased(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> Lock.exclusive(client, path).close(),
                (client, path) ->
                        assertTrue(Lock.exclusive(client, path, TIMEOUT).isPresent()));
    }

    @ParameterizedTest
    @EnumSource
    void waitForAHeldLockTimesOut(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    try (Lock lock = Lock.exclusive(other, path)) {
                        assertEquals(Optional.empty(), Lock.exclusive(client, path, Duration.ofMillis(1)));
                        assertTrue(lock.token() > 0);
                    }
                },
                (client, path) ->
                        assertTrue(Lock.exclusive(client, path, TIMEOUT).isPresent()));
    }

    @ParameterizedTest
    @EnumSource
    void candidatesLeadInSequence(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    try (Election first = Election.join(other, path, "first");
                            Election second = Election.join(client, path, "second")) {
                        first.awaitLead();
                        new Thread(first::close).start();
                        second.awaitLead();
                        assertEquals(Optional.of("second"), Election.leader(client, path));
                    }
                },
                (client, path) -> {
                    try (Election next = Election.join(client, path, "next")) {
                        assertTrue(next.awaitLead(TIMEOUT));
                    }
                });
    }

    /**
     * Like {@link #disconnectAtEachRequest}, for a write that outlives its session. Its reported outcome must be correct.
     *
     * @param wasApplied checks with the other client whether the write took effect
     */
    private void disconnectWriteAtEachRequest(Loss loss, Write write, Write wasApplied) throws Exception {
        Map<String, Outcome> outcomes = new ConcurrentHashMap<>();
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    outcomes.put(path, attempt(write, client, path));
                    assertTrue(loss.isOfSession() || outcomes.get(path) == Outcome.APPLIED, "no session was lost");
                },
                (client, path) -> outcomes.get(path).check(wasApplied.run(client, path)));
    }

    @ParameterizedTest
    @EnumSource
    void anItemIsPutOnce(Loss loss) throws Exception {
        disconnectWriteAtEachRequest(
                loss,
                (client, path) -> {
                    new WorkQueue(client, path).put(new byte[] {1});
                    return true;
                },
                (client, path) -> {
                    WorkQueue queue = new WorkQueue(client, path);
                    Optional<WorkQueue.Item> item = queue.take(Duration.ZERO);
                    assertTrue(item.isEmpty() || item.get().done());
                    assertEquals(Optional.empty(), queue.take(Duration.ZERO));
                    return item.isPresent();
                });
    }

    @ParameterizedTest
    @EnumSource
    void anItemIsDoneOnce(Loss loss) throws Exception {
        disconnectWriteAtEachRequest(
                loss,
                (client, path) -> {
                    new WorkQueue(other, path).put(new byte[] {1});
                    return new WorkQueue(client, path).take().done();
                },
                (client, path) ->
                        new WorkQueue(client, path).take(Duration.ZERO).isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void aReleasedItemGoesToTheNextConsumer(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    new WorkQueue(other, path).put(new byte[] {1});
                    new WorkQueue(client, path).take().close();
                },
                (client, path) -> assertTrue(
                        new WorkQueue(client, path).take(TIMEOUT).orElseThrow().done()));
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "ANSWER"})
    void memberJoinsAndLeaves(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    Group.Member member =
                            Group.join(client, path, "name", "text").orElseThrow();
                    try (Group group = Group.follow(client, path, members -> {}, failure -> {})) {
                        assertEquals(Map.of("name", "text"), group.members());
                    }
                    assertEquals(Optional.empty(), Group.join(other, path, "name", "other"));
                    member.close();
                    client.blocking().sync("/");
                },
                (client, path) -> {
                    CountDownLatch emptied = new CountDownLatch(1);
                    Consumer<SortedMap<String, String>> listener = members -> {
                        if (members.isEmpty()) {
                            emptied.countDown();
                        }
                    };
                    try (Group group = Group.follow(client, path, listener, failure -> {})) {
                        emptied.await();
                        assertTrue(Group.join(client, path, "name", "other").isPresent(), group.toString());
                    }
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "ANSWER"})
    void bothEnterAndLeaveABarrierTogether(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    FutureTask<Boolean> otherParty = new FutureTask<>(() -> {
                        Barrier.enter(other, path, 2).leave();
                        return true;
                    });
                    new Thread(otherParty).start();
                    Barrier.enter(client, path, 2).leave();
                    assertTrue(otherParty.get());
                },
                (client, path) -> {});
    }

    @ParameterizedTest
    @EnumSource
    void aConfigurationIsPublishedOnce(Loss loss) throws Exception {
        disconnectWriteAtEachRequest(
                loss,
                (client, path) -> {
                    other.blocking().create(path, new byte[] {1}, CreateMode.PERSISTENT);
                    return Configuration.publish(client, path, old -> new byte[] {2}) == 1;
                },
                (client, path) -> {
                    Data now = client.blocking().get(path);
                    assertEquals(1 + now.stat().version(), now.bytes()[0]);
                    return now.stat().version() == 1;
                });
    }

    @ParameterizedTest
    @EnumSource
    void configurationUpdateIsDelivered(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    other.blocking().create(path, new byte[] {1}, CreateMode.PERSISTENT);
                    try (Configuration configuration = Configuration.follow(client, path, data -> {}, failure -> {})) {
                        assertArrayEquals(
                                new byte[] {1}, configuration.current().bytes());
                    }
                },
                (client, path) ->
                        assertEquals(0, client.blocking().get(path).stat().version()));
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "ANSWER"})
    void numbersIncrease(Loss loss) throws Exception {
        disconnectAtEachRequest(
                loss,
                (client, path) -> {
                    int first = Numbers.next(other, path);
                    int second = Numbers.next(client, path);
                    assertTrue(first < second);
                    assertTrue(second < Numbers.next(other, path));
                },
                (client, path) -> {});
    }
}
