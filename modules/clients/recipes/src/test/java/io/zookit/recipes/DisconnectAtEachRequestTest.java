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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two clients use a recipe, and one of them loses its connection, or its session with it, at each of its requests in turn. */
@Tag("slow")
class DisconnectAtEachRequestTest {
    private static final int STEPS_MAX = 24;
    /** Only a failing test reaches this timeout. */
    private static final Duration LONG = Duration.ofSeconds(30);

    /** All runs wait for reconnects most of the time. */
    private final ExecutorService runs = Executors.newFixedThreadPool(STEPS_MAX);

    private LocalServer server;
    private Client other;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        other = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        runs.shutdownNow();
        other.close();
        server.close();
    }

    /** The outcome of a persistent write, as reported to its caller. */
    private enum Made {
        YES,
        NO,
        PERHAPS;

        /** Asserts that the reported outcome matches the actual one. */
        void check(boolean isThere) {
            assertTrue(this == PERHAPS || isThere == (this == YES), () -> this + ", but it is " + isThere);
        }
    }

    /** A write that outlives its session. */
    private interface Write {
        /** Returns whether the write took effect. */
        boolean by(Client client, String path) throws Exception;
    }

    private static Made make(Write write, Client client, String path) throws Exception {
        try {
            return write.by(client, path) ? Made.YES : Made.NO;
        } catch (ClientException failure) {
            return failure.mayHaveHappened() ? Made.PERHAPS : Made.NO;
        }
    }

    /** The actions of the client whose connection breaks. */
    private interface Use {
        void by(Client client, String path) throws Exception;
    }

    /**
     * @param use has to succeed unless the session is lost
     * @param afterwards what the other client finds then, whatever was lost
     */
    private void breakEachStep(Loss loss, Use use, Use afterwards) throws Exception {
        List<Future<Boolean>> ends = new ArrayList<>();
        for (int i = 0; i < STEPS_MAX; i++) {
            int step = i;
            ends.add(runs.submit(() -> {
                String path = "/step-" + step;
                try (DisconnectingProxy link = new DisconnectingProxy(server.port(), loss, step)) {
                    try {
                        use.by(link.client(), path);
                    } catch (ClientException failure) {
                        if (!loss.isOfSession() || failure.code() != ErrorCode.SESSION_EXPIRED) {
                            throw new AssertionError("step " + step, failure);
                        }
                    }
                    afterwards.by(other, path);
                    return link.hasBroken();
                } catch (AssertionError failure) {
                    throw new AssertionError("step " + step, failure);
                }
            }));
        }
        assertTrue(ends.get(0).get());
        for (Future<Boolean> end : ends) {
            end.get();
        }
        assertFalse(ends.get(STEPS_MAX - 1).get(), "there are more steps");
    }

    @ParameterizedTest
    @EnumSource
    void lockIsAcquiredAndReleased(Loss loss) throws Exception {
        breakEachStep(
                loss,
                (client, path) -> Lock.exclusive(client, path).close(),
                (client, path) -> assertTrue(Lock.exclusive(client, path, LONG).isPresent()));
    }

    @ParameterizedTest
    @EnumSource
    void waitForAHeldLockTimesOut(Loss loss) throws Exception {
        breakEachStep(
                loss,
                (client, path) -> {
                    try (Lock lock = Lock.exclusive(other, path)) {
                        assertEquals(Optional.empty(), Lock.exclusive(client, path, Duration.ofMillis(1)));
                        assertTrue(lock.token() > 0);
                    }
                },
                (client, path) -> assertTrue(Lock.exclusive(client, path, LONG).isPresent()));
    }

    @ParameterizedTest
    @EnumSource
    void candidatesLeadInSequence(Loss loss) throws Exception {
        breakEachStep(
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
                        assertTrue(next.awaitLead(LONG));
                    }
                });
    }

    /**
     * Like {@link #breakEachStep}, for a write that outlives its session. Its reported outcome must be correct.
     *
     * @param find checks with the other client whether the write took effect
     */
    private void writeAtEachStep(Loss loss, Write write, Write find) throws Exception {
        Map<String, Made> made = new ConcurrentHashMap<>();
        breakEachStep(
                loss,
                (client, path) -> {
                    made.put(path, make(write, client, path));
                    assertTrue(loss.isOfSession() || made.get(path) == Made.YES, "no session was lost");
                },
                (client, path) -> made.get(path).check(find.by(client, path)));
    }

    @ParameterizedTest
    @EnumSource
    void anItemIsPutOnce(Loss loss) throws Exception {
        writeAtEachStep(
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
        writeAtEachStep(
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
        breakEachStep(
                loss,
                (client, path) -> {
                    new WorkQueue(other, path).put(new byte[] {1});
                    new WorkQueue(client, path).take().close();
                },
                (client, path) -> assertTrue(
                        new WorkQueue(client, path).take(LONG).orElseThrow().done()));
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "ANSWER"})
    void memberJoinsAndLeaves(Loss loss) throws Exception {
        breakEachStep(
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
                    CountDownLatch gone = new CountDownLatch(1);
                    try (Group group = Group.follow(
                            client,
                            path,
                            members -> {
                                if (members.isEmpty()) {
                                    gone.countDown();
                                }
                            },
                            failure -> {})) {
                        gone.await();
                        assertTrue(Group.join(client, path, "name", "other").isPresent(), group.toString());
                    }
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "ANSWER"})
    void bothEnterAndLeaveABarrierTogether(Loss loss) throws Exception {
        breakEachStep(
                loss,
                (client, path) -> {
                    FutureTask<Boolean> meeting = new FutureTask<>(() -> {
                        Barrier.enter(other, path, 2).leave();
                        return true;
                    });
                    new Thread(meeting).start();
                    Barrier.enter(client, path, 2).leave();
                    assertTrue(meeting.get());
                },
                (client, path) -> {});
    }

    @ParameterizedTest
    @EnumSource
    void aConfigurationIsPublishedOnce(Loss loss) throws Exception {
        writeAtEachStep(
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
        breakEachStep(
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
        breakEachStep(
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
