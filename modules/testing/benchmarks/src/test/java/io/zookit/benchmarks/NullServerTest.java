package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the null server on threads of this process. The driver validates the length and order of every response. */
@Timeout(120)
@Tag("slow")
class NullServerTest {
    private static final Duration WINDOW = Duration.ofMillis(20);

    private final List<ServerResources> resources = new ArrayList<>();
    private final Map<Integer, Thread> threads = new HashMap<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void respondsToEveryScenario(int members) throws Exception {
        start(members);
        for (Scenario scenario : Scenario.parseAll(
                "get-100-3x4,set-1k-3x4,get-1k-3x4,create-10-3x4,sequential-10-3x4,mixed-100-3x16,multi-100-3x2")) {
            assertDoesNotThrow(
                    () -> LoadDriver.run(LoadPlan.of(target(), scenario, Duration.ZERO, WINDOW)), scenario::title);
        }
        assertDoesNotThrow(() -> SessionStorm.run(target(), Duration.ZERO, WINDOW));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void sendsListingsAndWatchEvents(int members) throws Exception {
        start(members);
        // 40 large responses exceed the socket buffers and one gathering write.
        ListingLoad.list(target(), new ListedDirectory(10_000), 2, 40, Duration.ZERO, WINDOW);
        ListingLoad.list(target(), new ListedDirectory(3), 2, 4, Duration.ZERO, WINDOW);
        LoadResult discovery = ListingLoad.discover(target(), new ListedDirectory(500), 7, Duration.ZERO, WINDOW);
        assertTrue(discovery.operations() >= 2);
        assertEquals(0, WatchFanOut.run(target(), 7, Duration.ZERO, WINDOW).operations() % 7);
    }

    @Test
    void syncsEachSerialWriteAndNoRead() throws Exception {
        start(1);
        try (ClientSocket socket = ClientSocket.open(address(0))) {
            long before = syncCount(0);
            for (int write = 0; write < 5; write++) {
                socket.set("/a");
                socket.exists("/a");
            }
            assertEquals(before + 5, syncCount(0));
        }
    }

    @Test
    void aWriteNeedsTheSyncsOfTheLeaderAndAFollower() throws Exception {
        start(3);
        stop(2);
        try (ClientSocket socket = ClientSocket.open(address(1))) {
            long leader = syncCount(0);
            long follower = syncCount(1);
            for (int write = 0; write < 5; write++) {
                socket.set("/a");
            }
            assertEquals(leader + 5, syncCount(0));
            assertEquals(follower + 5, syncCount(1));
        }
    }

    @Test
    void theNextMemberSucceedsTheLeaderWhichRejoinsAsAFollower() throws Exception {
        start(3);
        stop(0);
        awaitSession(2);
        launch(0);
        awaitSession(0);
        assertTrue(FourLetterClient.ask(address(1), "srvr").contains("Mode: leader"));
        assertTrue(FourLetterClient.ask(address(0), "srvr").contains("Mode: follower"));
    }

    @Test
    void aListingWithTheWrongNumberOfChildrenFailsTheRun() throws Exception {
        start(1);
        try (ClientSocket socket = ClientSocket.open(address(0));
                Selector selector = Selector.open()) {
            ListingConnection connection = new ListingConnection(socket, selector, "/list/4", 1, false);
            connection.request(1);
            selector.select();
            assertThrows(ProtocolException.class, () -> connection.receive(ByteBuffer.allocate(1024), 5));
        }
    }

    @Test
    void listingsAreCountedAcrossReadsOfAnySize() throws Exception {
        start(1);
        try (ClientSocket socket = ClientSocket.open(address(0));
                Selector selector = Selector.open()) {
            ListingConnection connection = new ListingConnection(socket, selector, "/list/4", 3, false);
            connection.request(3);
            int reads = 0;
            for (int listings = 0; listings < 3; reads++) {
                selector.select();
                selector.selectedKeys().clear();
                listings += connection.receive(ByteBuffer.allocate(1), 4);
            }
            assertEquals(3 * (20 + ListedDirectory.bodyBytes(4)), reads, "one read for each header and body byte");
        }
    }

    private void start(int members) throws IOException {
        for (int member = 0; member < members; member++) {
            resources.add(ServerResources.below(directory));
        }
        if (members > 1) {
            ServerResources.join(resources);
        }
        for (int member = 0; member < members; member++) {
            launch(member);
        }
        for (int member = members - 1; member >= 0; member--) {
            awaitSession(member);
        }
    }

    private void launch(int member) throws IOException {
        NullServer server = new NullServer(resources.get(member).config());
        Thread thread = new Thread(() -> {
            try {
                server.run();
            } catch (IOException | InterruptedException failure) {
                if (!(failure instanceof InterruptedException)
                        && !Thread.currentThread().isInterrupted()) {
                    throw new IllegalStateException(failure);
                }
            }
        });
        threads.put(member, thread);
        thread.start();
    }

    private void awaitSession(int member) throws IOException {
        while (true) {
            try (ClientSocket socket = ClientSocket.open(address(member))) {
                socket.set("/a");
                return;
            } catch (IOException notServing) {
                if (Thread.currentThread().isInterrupted()
                        || !Objects.requireNonNull(threads.get(member)).isAlive()) {
                    throw notServing;
                }
                Thread.yield();
            }
        }
    }

    private void stop(int member) throws InterruptedException {
        Thread thread = Objects.requireNonNull(threads.remove(member));
        thread.interrupt();
        thread.join();
    }

    private long syncCount(int member) throws IOException {
        String status = FourLetterClient.ask(address(member), "srvr").strip();
        return Long.parseLong(status.substring(status.lastIndexOf(' ') + 1));
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        for (int member : List.copyOf(threads.keySet())) {
            stop(member);
        }
    }

    private InetSocketAddress address(int member) {
        return resources.get(member).address();
    }

    private LoadTarget target() {
        return new RunningServers(
                resources.stream().map(ServerResources::address).toList(),
                List.of(ProcessHandle.current().pid()));
    }
}
