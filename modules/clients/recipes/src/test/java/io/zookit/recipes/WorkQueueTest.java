package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.WatchType;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of items, and queues at their quota. */
@Tag("slow")
class WorkQueueTest {
    private static final String LIMITS = "/zookeeper/quota/queue/zookeeper_limits";

    private LocalServer server;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory, Map.of("enforceQuota", "true"));
        client = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static byte[] quota(String limit) {
        return ("count=-1,bytes=-1=;" + limit).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a queue that holds the items 0 to 2 and refuses another. */
    private WorkQueue fullQueue(String limit) {
        BlockingClient zk = client.blocking();
        zk.create("/queue", null, CreateMode.PERSISTENT);
        zk.createWithParents(LIMITS, quota(limit), CreateMode.PERSISTENT);
        zk.create(
                "/zookeeper/quota/queue/zookeeper_stats",
                "count=0,bytes=0".getBytes(StandardCharsets.UTF_8),
                CreateMode.PERSISTENT);
        WorkQueue queue = queueWithThreeItems();
        assertEquals(
                ErrorCode.QUOTA_EXCEEDED,
                assertThrows(ClientException.class, () -> queue.put(new byte[1]))
                        .code());
        return queue;
    }

    private WorkQueue queueWithThreeItems() {
        WorkQueue queue = new WorkQueue(client, "/queue");
        for (byte i = 0; i < 3; i++) {
            queue.put(new byte[] {i});
        }
        return queue;
    }

    private static void assertDrains(WorkQueue queue, int... expected) throws InterruptedException {
        for (int number : expected) {
            WorkQueue.Item item = queue.take();
            assertEquals(number, item.data()[0]);
            assertTrue(item.done());
        }
        assertEquals(Optional.empty(), queue.take(Duration.ZERO));
    }

    @ParameterizedTest
    @ValueSource(strings = {"countHardLimit=5", "byteHardLimit=3", "countHardLimit=5,byteHardLimit=3"})
    void aFullQueueDrains(String limit) throws Exception {
        assertDrains(fullQueue(limit), 0, 1, 2);
    }

    @Test
    void consumersOfAFullQueueTakeTurns() throws Exception {
        WorkQueue queue = fullQueue("countHardLimit=5");
        WorkQueue.Item first = queue.take();
        assertEquals(
                List.of("claim"), client.blocking().children("/queue/item-0000000001"), "all releases use this name");
        assertEquals(Optional.empty(), queue.take(Duration.ZERO));
        first.close();
        WorkQueue.Item second = queue.take();
        assertFalse(first.done());
        assertTrue(second.done());
    }

    @Test
    void aQuotaWithoutAnyCapacityIsReported() throws Exception {
        WorkQueue queue = fullQueue("countHardLimit=5");
        client.blocking().set(LIMITS, quota("countHardLimit=4"), Client.ANY_VERSION);
        assertEquals(
                ErrorCode.QUOTA_EXCEEDED,
                assertThrows(ClientException.class, () -> queue.take(Duration.ZERO))
                        .code());
        client.blocking().set(LIMITS, quota("countHardLimit=5"), Client.ANY_VERSION);
        assertDrains(queue, 0, 1, 2);
    }

    /** With a limit of 6, the claim and its marker fill the quota before they are sent again. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void aFullQueueSurvivesTheLossOfEachResponse(int limit) throws Exception {
        WorkQueue queue = fullQueue("countHardLimit=5");
        client.blocking().set(LIMITS, quota("countHardLimit=" + limit), Client.ANY_VERSION);
        // Each iteration loses a later response, until one finishes without a loss.
        boolean disconnected = true;
        for (int step = 0; disconnected; step++) {
            try (DisconnectingProxy link =
                    new DisconnectingProxy(server.port(), DisconnectingProxy.Loss.ANSWER, step)) {
                WorkQueue.Item item = new WorkQueue(link.client(), "/queue").take();
                assertEquals(step, item.data()[0]);
                assertTrue(item.done());
                disconnected = link.hasBroken();
            }
            queue.put(new byte[] {(byte) (step + 3)});
            client.blocking().sync("/");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNIMPLEMENTED", "BAD_ARGUMENTS"})
    void aServerNeedNotAcceptMultiRead(ErrorCode refusal) throws Exception {
        queueWithThreeItems().take();
        try (FaultyLink link = new FaultyLink(server.port())) {
            link.refuse(OpCode.MULTI_READ, refusal);
            assertDrains(new WorkQueue(link.client(), "/queue"), 1, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitingConsumerFindsNewAndReleasedItems(boolean hasRecursiveWatches) throws Exception {
        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(new byte[] {0});
        WorkQueue.Item held = queue.take();
        try (FaultyLink link = new FaultyLink(server.port())) {
            if (!hasRecursiveWatches) {
                link.refuse(OpCode.ADD_WATCH, ErrorCode.BAD_ARGUMENTS);
            }
            WorkQueue other = new WorkQueue(link.client(), "/queue");
            assertEquals(1, takeUnblockedBy(other, () -> queue.put(new byte[] {1})));
            assertEquals(0, takeUnblockedBy(other, held::close));
        }
    }

    @Test
    void anOldServerGetsNoRequestThatItRejects() throws Exception {
        WorkQueue queue = queueWithThreeItems();
        WorkQueue.Item held = queue.take();
        try (FaultyLink link = new FaultyLink(server.port(), true)) {
            WorkQueue other = new WorkQueue(link.client(), "/queue");
            assertDrains(other, 1, 2);
            assertEquals(3, takeUnblockedBy(other, () -> queue.put(new byte[] {3})));
            assertEquals(0, takeUnblockedBy(other, held::close));
            assertEquals(
                    List.of(),
                    Stream.of(OpCode.MULTI_READ, OpCode.CHECK_WATCHES, OpCode.ADD_WATCH)
                            .filter(link::hasSent)
                            .toList());
        }
    }

    @Test
    void aTakeLeavesNoRecursiveWatchBesideAnotherWatcher() throws Exception {
        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(new byte[] {0});
        WorkQueue.Item held = queue.take();
        Client.await(client.get("/queue", event -> {}));
        assertEquals(0, takeUnblockedBy(queue, () -> {
            Client.await(client.checkWatches("/queue", WatchType.PERSISTENT_RECURSIVE));
            held.close();
        }));
        assertEquals(
                ErrorCode.NO_WATCHER,
                assertThrows(
                                ClientException.class,
                                () -> Client.await(client.checkWatches("/queue", WatchType.PERSISTENT_RECURSIVE)))
                        .code());
        assertEquals("/queue", Client.await(client.checkWatches("/queue", WatchType.DATA)));
    }

    /** Starts a take, runs the change once the consumer blocks, and returns the number in the item taken. */
    private static int takeUnblockedBy(WorkQueue queue, Runnable change) throws Exception {
        FutureTask<WorkQueue.Item> take = new FutureTask<>(queue::take);
        Thread consumer = new Thread(take);
        consumer.start();
        while (!take.isDone() && !awaitsChange(consumer)) {
            Thread.yield();
        }
        change.run();
        return take.get().data()[0];
    }

    private static boolean awaitsChange(Thread consumer) {
        return Stream.of(consumer.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(ChangeSignal.class.getName())
                        && frame.getMethodName().equals("await"));
    }

    @Test
    void anUnreadableItemDoesNotHideOlderOnes() throws Exception {
        WorkQueue queue = queueWithThreeItems();
        Client.await(client.setAccessList("/queue/item-0000000003", Acl.NOBODY, Client.ANY_VERSION));
        assertEquals(0, queue.take().data()[0]);
        assertEquals(
                ErrorCode.NO_AUTH,
                assertThrows(ClientException.class, queue::take).code());
    }

    @Test
    void competingConsumersTakeEachItemOnceAndInOrder() throws Exception {
        WorkQueue queue = new WorkQueue(client, "/queue");
        List<Integer> items = IntStream.range(0, 120).boxed().toList();
        items.forEach(item -> queue.put(new byte[] {item.byteValue()}));
        List<FutureTask<List<Integer>>> consumers =
                Stream.generate(() -> new FutureTask<>(this::takeSix)).limit(20).toList();
        consumers.forEach(consumer -> new Thread(consumer).start());
        List<Integer> taken = new ArrayList<>();
        for (FutureTask<List<Integer>> consumer : consumers) {
            assertEquals(consumer.get().stream().sorted().toList(), consumer.get());
            taken.addAll(consumer.get());
        }
        assertEquals(items, taken.stream().sorted().toList());
    }

    private List<Integer> takeSix() throws InterruptedException {
        WorkQueue queue = new WorkQueue(client, "/queue");
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < 6) {
            // A lost race must not look like an empty queue.
            WorkQueue.Item item = queue.take(Duration.ZERO).orElseThrow();
            taken.add((int) item.data()[0]);
            assertTrue(item.done());
        }
        return taken;
    }

    @Test
    void aReleasedItemPrecedesNewerOnes() throws Exception {
        WorkQueue queue = queueWithThreeItems();
        WorkQueue.Item first = queue.take();
        assertTrue(queue.take().done());
        first.close();
        assertDrains(queue, 0, 2);
    }

    @Test
    void theListingOfARemovedQueueDoesNotReorderItsSuccessor() throws Exception {
        WorkQueue queue = queueWithThreeItems();
        assertTrue(queue.take().done());
        assertTrue(queue.take().done());
        client.blocking().deleteRecursively("/queue");
        queueWithThreeItems();
        assertDrains(queue, 0, 1, 2);
    }

    @Test
    void consumersOfOneSessionNeverShareAnItemOfAFullQueue() throws Exception {
        fullQueue("countHardLimit=5,byteHardLimit=3");
        List<FutureTask<Integer>> consumers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            consumers.add(new FutureTask<>(() -> {
                WorkQueue.Item item = new WorkQueue(client, "/queue").take();
                assertTrue(item.done());
                return (int) item.data()[0];
            }));
        }
        consumers.forEach(consumer -> new Thread(consumer).start());
        List<Integer> taken = new ArrayList<>();
        for (FutureTask<Integer> consumer : consumers) {
            taken.add(consumer.get());
        }
        assertEquals(List.of(0, 1, 2), taken.stream().sorted().toList());
    }
}
