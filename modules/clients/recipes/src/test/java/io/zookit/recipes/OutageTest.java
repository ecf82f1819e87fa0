package io.zookit.recipes;

import static io.zookit.localserver.LocalServer.await;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.localserver.LocalServer;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every blocking method of the recipes follows the same rule while the servers of a long-lived client are unreachable. */
@Tag("slow")
class OutageTest {
    private static final Duration SESSION_TIMEOUT = Duration.ofMillis(250);
    private static final Set<String> DECLARE_INTERRUPTS =
            Set.of("Lock.exclusive", "Lock.shared", "WorkQueue.take", "Barrier.enter");

    private final Map<String, String> results = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private LocalServer server;
    private FaultyLink link;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        // Only a client that has never been connected has the short timeout.
        server = new LocalServer(directory, Map.of("minSessionTimeout", "30000"));
    }

    @AfterEach
    void stop() throws IOException {
        link.close();
        server.close();
    }

    private Map<String, Callable<?>> calls() {
        WorkQueue queue = new WorkQueue(client, "/queue");
        return Map.ofEntries(
                entry("Lock.exclusive", () -> Lock.exclusive(client, "/exclusive")),
                entry(
                        "Lock.shared",
                        () -> Lock.shared(client, "/shared", Duration.ofDays(1)).orElseThrow()),
                entry("Election.join", () -> Election.join(client, "/join", "name")),
                entry("Election.campaign", () -> Election.campaign(client, "/campaign", "name", _ -> {}, () -> {})),
                entry("Election.leader", () -> Election.leader(client, "/join")),
                entry("WorkQueue.put", Executors.callable(() -> queue.put(null))),
                entry("WorkQueue.take", queue::take),
                entry("Configuration.follow", () -> Configuration.follow(client, "/", _ -> {}, _ -> {})),
                entry(
                        "Configuration.followOrDefault",
                        () -> Configuration.followOrDefault(client, "/none", new byte[0], _ -> {}, _ -> {})),
                entry("Configuration.publish", () -> Configuration.publish(client, "/", _ -> new byte[1])),
                entry("SubtreeCache.follow", () -> SubtreeCache.follow(client, "/tree", _ -> {}, _ -> {})),
                entry(
                        "Group.join",
                        () -> Group.join(client, "/group", "name", "").orElseThrow()),
                entry("Group.follow", () -> Group.follow(client, "/group", _ -> {}, _ -> {})),
                entry("Balancer.over", () -> Balancer.over(client, "/group", new Random(1), _ -> {})),
                entry("Numbers.next", () -> Numbers.next(client, "/numbers")),
                entry("Barrier.enter", () -> Barrier.enter(client, "/barrier", 1)));
    }

    private void startCalls(Map<String, Callable<?>> calls) {
        calls.forEach((name, call) -> threads.add(Thread.ofPlatform().start(() -> results.put(name, resultOf(call)))));
        await("the calls", () -> threads.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
    }

    private static String resultOf(Callable<?> call) {
        try {
            call.call();
            return "returns";
        } catch (ClientException failure) {
            return failure.code() + (Thread.currentThread().isInterrupted() ? " with the interrupt status" : "");
        } catch (Exception failure) {
            return failure.getClass().getSimpleName();
        }
    }

    private void assertResults(Set<String> names, Function<String, String> result) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
        Map<String, String> expected = new TreeMap<>();
        names.forEach(name -> expected.put(name, result.apply(name)));
        assertEquals(expected, new TreeMap<>(results));
    }

    private void connectWithoutAServer() throws IOException {
        server.set("clientPort", server.port()).stop();
        link = new FaultyLink(
                server.port(), false, options -> Client.connectLongLived(options.withSessionTimeout(SESSION_TIMEOUT)));
        client = link.client();
    }

    private void letRequestsTimeOut(int count) {
        for (int i = 0; i < count; i++) {
            ClientException failure =
                    assertThrows(ClientException.class, () -> client.blocking().get("/"));
            assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
        }
    }

    @Test
    void callsWaitForTheFirstConnection() throws Exception {
        connectWithoutAServer();
        startCalls(calls());
        letRequestsTimeOut(RetryLimit.ATTEMPTS_MAX + 2);
        server.start();
        assertResults(calls().keySet(), _ -> "returns");
    }

    @Test
    void callsContinueInTheNextSession() throws Exception {
        link = new FaultyLink(server.port(), false, Client::connectLongLived);
        client = link.client();
        link.cut();
        startCalls(calls());
        link.healWithoutSession();
        assertResults(calls().keySet(), _ -> "returns");
    }

    /** A proxy, or a server without a quorum, accepts connections, so the client does not give up its session. */
    @Test
    @Tag("full")
    void callsThatNeedTheirSessionWaitWhileItMayExist() throws Exception {
        server.set("minSessionTimeout", 1).set("tickTime", 10).stop();
        server.set("maxSessionTimeout", SESSION_TIMEOUT.toMillis() * 4).start();
        link = new FaultyLink(server.port(), false, Client::connectLongLived);
        client = link.client();
        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(null);
        WorkQueue.Item item = queue.take();
        Election election = Election.join(client, "/election", "name");
        Barrier barrier = Barrier.enter(client, "/barrier", 1);
        link.cut();
        Map<String, Callable<?>> calls = Map.of(
                "Item.done", item::done,
                "Election.awaitLead", () -> election.awaitLead(Duration.ofDays(1)),
                "Barrier.leave",
                        () -> {
                            barrier.leave();
                            return true;
                        });
        startCalls(calls);
        letRequestsTimeOut(RetryLimit.ATTEMPTS_MAX + 1);
        assertEquals(Map.of(), results);
        link.healWithFalseExpiry();
        assertResults(calls.keySet(), name -> name.equals("Barrier.leave") ? "SESSION_EXPIRED" : "returns");
    }

    @Test
    void anInterruptEndsTheWait() throws Exception {
        connectWithoutAServer();
        startCalls(calls());
        letRequestsTimeOut(2);
        threads.forEach(Thread::interrupt);
        assertResults(
                calls().keySet(),
                name -> DECLARE_INTERRUPTS.contains(name)
                        ? "InterruptedException"
                        : "CONNECTION_LOSS with the interrupt status");
    }

    @Test
    void closingTheClientEndsTheWait() throws Exception {
        connectWithoutAServer();
        startCalls(calls());
        letRequestsTimeOut(2);
        client.close();
        assertResults(calls().keySet(), _ -> "SESSION_EXPIRED");
    }

    @Test
    @Tag("full")
    void aTimeoutEndsTheWait() throws Exception {
        connectWithoutAServer();
        assertEquals(Optional.empty(), Lock.exclusive(client, "/lock", Duration.ZERO));
    }
}
