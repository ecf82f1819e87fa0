package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocking calls and recipes do not depend on the callback thread. */
@Tag("slow")
class BlockedCallbackTest {
    private static final int MEGABYTE = 1_000_000;

    private final Semaphore unblock = new Semaphore(0);
    private LocalServer server;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory, Map.of("minSessionTimeout", "1000"));
        client = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void everyRecipeWorksBehindABacklogOfCallbacks() throws Exception {
        blockCallbacks(client, 16);
        assertTrue(useEveryRecipe());
        unblock.release();
    }

    /** A thread parks about once for each response, and 20 times before it gives up on the callback thread. */
    @Test
    void aBalancerDoesNotWaitForTheCallbackThread() {
        Group.join(client, "/group", "name", "address").orElseThrow();
        client.later(unblock::acquireUninterruptibly);
        long before = waitedCount();
        try (Balancer balancer = Balancer.over(client, "/group", new Random(1), failure -> {})) {
            long waits = waitedCount() - before;
            unblock.release();
            assertTrue(waits < 20, waits + " waits");
            assertEquals(Optional.of("address"), balancer.next());
        }
    }

    private static long waitedCount() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().getId())
                .getWaitedCount();
    }

    @Test
    void everyRecipeWorksInACallback() throws Exception {
        FutureTask<Boolean> use = new FutureTask<>(this::useEveryRecipe);
        client.later(use);
        assertTrue(use.get());
    }

    @Test
    void aCallFailsInsteadOfHangingIfTheCallbackQueueIsFull() {
        try (Client stuck =
                Client.connect(ClientOptions.of(server.connectString()).withSessionTimeout(Duration.ofSeconds(3)))) {
            blockCallbacks(stuck, 80);
            ClientException failure =
                    assertThrows(ClientException.class, () -> stuck.blocking().set("/large", null, Client.ANY_VERSION));
            unblock.release();
            assertTrue(failure.getMessage().contains("listener is blocked"), failure::getMessage);
        }
    }

    @Test
    void aSubscriptionDoesNotEndTheSessionOfABlockedCallback() {
        ClientOptions options = ClientOptions.of(server.connectString()).withSessionTimeout(Duration.ofSeconds(3));
        try (Client slow = Client.connect(options);
                Group group = Group.follow(slow, "/group", members -> {}, failure -> {})) {
            List<SessionState> states = new CopyOnWriteArrayList<>();
            slow.direct().addStateListener(states::add);
            blockCallbacks(slow, 80);

            // A second client, which does wait in a recipe, shows when the timeouts have passed.
            try (Client stuck = Client.connect(options)) {
                stuck.later(unblock::acquireUninterruptibly);
                for (int i = 0; i < 80; i++) {
                    var unused = stuck.get("/large", null);
                }
                assertThrows(ClientException.class, () -> Lock.exclusive(stuck, "/lock"));
                unblock.release(2);
            }

            slow.blocking().sync("/");
            assertEquals(List.of(), states);
            assertEquals(Map.of(), group.members());
        }
    }

    private void blockCallbacks(Client blocked, int backlogMegabytes) {
        blocked.blocking().create("/large", new byte[MEGABYTE], CreateMode.PERSISTENT);
        blocked.later(unblock::acquireUninterruptibly);
        for (int i = 0; i < backlogMegabytes; i++) {
            var unused = blocked.get("/large", null);
        }
    }

    private boolean useEveryRecipe() throws Exception {
        Lock.shared(client, "/lock").close();
        Lock.exclusive(client, "/lock").close();
        Election.join(client, "/election", "name").awaitLead();
        assertEquals(Optional.of("name"), Election.leader(client, "/election"));
        assertEquals(1, Numbers.next(client, "/numbers"));

        // One of the two parties has to be woken by a watch.
        FutureTask<Boolean> party = new FutureTask<>(() -> {
            Barrier.enter(client, "/barrier", 2).leave();
            return true;
        });
        new Thread(party).start();
        Barrier.enter(client, "/barrier", 2).leave();

        client.blocking().createWithParents("/app/settings", null, CreateMode.PERSISTENT);
        try (Configuration settings = Configuration.follow(client, "/app/settings", data -> {}, failure -> {});
                Balancer balancer = Balancer.over(client, "/group", new Random(1), failure -> {})) {
            Configuration.publish(client, "/app/settings", old -> new byte[1]);
            Group.join(client, "/group", "name", "address");
            while (settings.current().stat().version() == 0 || balancer.next().isEmpty()) {
                client.blocking().sync("/");
            }
        }
        assertEquals(2, client.blocking().deleteRecursively("/app"));

        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(null);
        return queue.take().done() && party.get();
    }
}
