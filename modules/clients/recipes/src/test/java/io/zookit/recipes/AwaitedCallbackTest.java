package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The caller waits for the callback thread unless that would deadlock. */
@Tag("slow")
class AwaitedCallbackTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final ThreadLocal<AwaitedCallbackTest> CURRENT = new ThreadLocal<>();

    /** For each call, whether it ran on the callback thread. */
    private final List<Boolean> calls = new CopyOnWriteArrayList<>();

    private final Semaphore unblock = new Semaphore(0);
    private LocalServer server;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        unblock.release();
        client.close();
        server.close();
    }

    @Test
    void runsOnTheCallbackThread() {
        new AwaitedCallback(client, this::recordCall).run(NEVER, NEVER);
        assertEquals(List.of(true), calls);
    }

    @Test
    void runsAtOnceInACallback() throws Exception {
        FutureTask<List<Boolean>> callback = new FutureTask<>(() -> {
            new AwaitedCallback(client, this::recordCall).run(NEVER, NEVER);
            return List.copyOf(calls);
        });
        client.later(callback);
        assertEquals(List.of(true), callback.get());
    }

    @Test
    void runsOnlyOnTheCallerIfAnEarlierCallbackBlocks() {
        client.later(unblock::acquireUninterruptibly);
        new AwaitedCallback(client, this::recordCall).run(Duration.ZERO, NEVER);
        assertEquals(List.of(false), calls);
        finishCallbacks();
        assertEquals(List.of(false), calls);
    }

    @Test
    void runsOnTheCallerInAStaticInitializer() {
        CURRENT.set(this);
        try {
            assertEquals(List.of(false), Singleton.CALLS_AT_RETURN);
        } finally {
            CURRENT.remove();
        }
    }

    private static final class Singleton {
        static final List<Boolean> CALLS_AT_RETURN = initialize(CURRENT.get());

        private static List<Boolean> initialize(AwaitedCallbackTest test) {
            // Unlike a method reference, the lambda is code of this class.
            new AwaitedCallback(test.client, () -> test.recordCall()).run(NEVER, Duration.ZERO);
            return List.copyOf(test.calls);
        }
    }

    @Test
    void returnsIfTheCallbackNeedsAMonitorOfTheCaller() {
        synchronized (this) {
            new AwaitedCallback(client, this::recordCall).run(NEVER, Duration.ZERO);
            assertEquals(List.of(), calls);
        }
        finishCallbacks();
        assertEquals(List.of(true), calls);
    }

    @Test
    void returnsAfterTheTimeoutIfTheCallbackBlocks() {
        Runnable blocked = () -> {
            unblock.acquireUninterruptibly();
            recordCall();
        };
        new AwaitedCallback(client, blocked).run(NEVER, Duration.ZERO);
        assertEquals(List.of(), calls);
        finishCallbacks();
        assertEquals(List.of(true), calls);
    }

    @Test
    void reportsAnInterrupt() {
        client.later(unblock::acquireUninterruptibly);
        Thread.currentThread().interrupt();
        assertThrows(ClientException.class, () -> new AwaitedCallback(client, this::recordCall).run(NEVER, NEVER));
        assertTrue(Thread.interrupted());
    }

    private synchronized void recordCall() {
        calls.add(client.isCallbackThread());
    }

    private void finishCallbacks() {
        unblock.release();
        Client.await(client.sync("/"));
    }
}
