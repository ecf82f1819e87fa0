package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocking calls and recipes do not depend on the callback thread. */
@Tag("slow")
class BlockedCallbackTest {
    private static final int MEGABYTE = 1_000_000;

    /** A backlog above the 8 MiB at which the client stops reading, unless a call or a recipe waits for input. */
    private static final int LARGE_BACKLOG_MEGABYTES = 16;

    /** A backlog above the 64 MiB at which the client stops reading in any case. */
    private static final int FULL_BACKLOG_MEGABYTES = 80;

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
        blockCallbacks(client, LARGE_BACKLOG_MEGABYTES);
        assertTrue(useEveryRecipe());
        unblock.release();
    }

    /** A recipe with a listener waits in {@link AwaitedCallback} for a second, and then continues. A balancer has no listener. */
    @Test
    void aBalancerDoesNotWaitForTheCallbackThread() throws Exception {
        Group.join(client, "/group", "name", "address").orElseThrow();
        client.later(unblock::acquireUninterruptibly);

        FutureTask<Balancer> creation =
                new FutureTask<>(() -> Balancer.over(client, "/group", new Random(1), failure -> {}));
        Thread creator = new Thread(creation);
        creator.start();
        try {
            while (creator.isAlive()) {
                assertFalse(isWaitingForACallback(creator));
                creator.join(1);
            }
        } finally {
            unblock.release();
        }

        try (Balancer balancer = creation.get()) {
            assertEquals(Optional.of("address"), balancer.next());
        }
    }

    private static boolean isWaitingForACallback(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(AwaitedCallback.class.getName()));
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
            blockCallbacks(stuck, FULL_BACKLOG_MEGABYTES);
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
            blockCallbacks(slow, FULL_BACKLOG_MEGABYTES);

            // Lets the timeouts pass without a sleep: a second client with the same backlog waits for a lock until it
            // fails.
            try (Client stuck = Client.connect(options)) {
                stuck.later(unblock::acquireUninterruptibly);
                for (int i = 0; i < FULL_BACKLOG_MEGABYTES; i++) {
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
