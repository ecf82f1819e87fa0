package io.zookit.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.StartException;
import io.zookit.ports.Ports;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.ConsensusProvider;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the startup, shutdown and isolation of servers. */
@Tag("slow")
class LifecycleTest {
    private final ZookitExtension memory = ZookitExtension.standalone();
    private final ZookitExtension disk = ZookitExtension.standalone().onDisk();

    @AfterEach
    void stopServers() {
        memory.end("test");
        disk.end("test");
    }

    private static void begin(ZookitExtension extension) {
        extension.begin("test", LifecycleTest.class.getClassLoader());
    }

    @Test
    void twoServersAreIsolated() throws Exception {
        begin(memory);
        begin(disk);
        assertNotEquals(memory.connectString(), disk.connectString());
        try (Client one = Client.connect(memory.connectString());
                Client other = Client.connect(disk.connectString())) {
            one.create("/only", CreateMode.PERSISTENT);
            assertFalse(other.exists("/only"));
            assertThrows(IllegalArgumentException.class, () -> disk.expireSession(one.sessionId()));
        }
    }

    @Test
    void dataOnDiskSurviveARestart() throws Exception {
        begin(disk);
        try (Client client = Client.connect(disk.connectString())) {
            client.create("/kept", CreateMode.PERSISTENT);
        }
        disk.restart();
        try (Client client = Client.connect(disk.connectString())) {
            assertTrue(client.exists("/kept"));
        }
    }

    @Test
    void shutdownLeavesNothingAndTheNextStartIsEmpty() throws Exception {
        for (ZookitExtension extension : List.of(memory, disk)) {
            begin(extension);
            int port = Integer.parseInt(extension.connectString().split(":")[1]);
            try (Client client = Client.connect(extension.connectString())) {
                client.create("/left", CreateMode.PERSISTENT);
            }
            extension.restart();
            extension.end("test");

            assertThrows(IOException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
            assertEquals(List.of(), serverThreads());
            assertThrows(IllegalStateException.class, extension::connectString);

            begin(extension);
            try (Client client = Client.connect(extension.connectString())) {
                assertFalse(client.exists("/left"));
            }
            extension.end("test");
        }
    }

    private static List<String> serverThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("zookit-"))
                .toList();
    }

    @Test
    void theServerStopsAfterTheLastClassOrTest() throws Exception {
        begin(memory);
        memory.begin("inner", LifecycleTest.class.getClassLoader());
        memory.end("never started");
        memory.end("inner");
        Client.connect(memory.connectString()).close();
    }

    @Test
    void aTemporaryDirectoryIsDeletedRecursively() throws IOException {
        TemporaryDirectory directory = TemporaryDirectory.create();
        Files.createDirectories(directory.path().resolve("a/b"));
        Files.writeString(directory.path().resolve("a/b/c"), "data");
        directory.close();
        assertFalse(Files.exists(directory.path()));
    }

    @Test
    void settingsApplyToTheServer() throws Exception {
        memory.set("tickTime", 50).set("maxSessionTimeout", 700);
        begin(memory);
        try (Client client = Client.connect(memory.connectString())) {
            assertEquals(700, client.zooKeeper().getSessionTimeout());
        }
    }

    @Test
    void aWrongConfigurationFailsWithItsReasonAndLeavesNothing() {
        memory.set("tickTime", "soon");
        StartException refused = assertThrows(StartException.class, () -> begin(memory));
        assertTrue(refused.getMessage().contains("tickTime"), refused.getMessage());
        memory.end("test");
        assertEquals(List.of(), serverThreads());
    }

    @Test
    void testPluginReplacesTheServiceOfTheSameName() {
        memory.plugin(new FailingConsensus());
        StartException refused = assertThrows(StartException.class, () -> begin(memory));
        assertTrue(refused.getMessage().contains("the test plugin was selected"), refused.getMessage());
    }

    @Test
    void aFailedServerIsNotRunningAndCanBeRestarted() throws Exception {
        AtomicBoolean broken = new AtomicBoolean();
        memory.plugin(new BreakableExpiry(broken));
        begin(memory);
        try (Client client = Client.connect(memory.connectString())) {
            broken.set(true);
            Polling.await(() -> !memory.servers().isRunning(), () -> "the server is still running");
            assertThrows(IllegalStateException.class, memory::cutConnections);
            broken.set(false);
            memory.start();
            client.awaitState(KeeperState.Disconnected);
            client.awaitState(KeeperState.SyncConnected);
        }
    }

    @Test
    void aTlsOnlyServerKeepsItsPortAcrossARestart() throws Exception {
        int port = Ports.free();
        memory.plugin(new PlaintextOnTlsPort()).set("secureClientPort", port);
        begin(memory);
        assertEquals("127.0.0.1:" + port, memory.connectString());
        memory.restart();
        assertEquals("127.0.0.1:" + port, memory.connectString());
        Client.connect(memory.connectString()).close();
    }

    /** Accepts plaintext clients on the TLS port. */
    private static final class PlaintextOnTlsPort implements TransportProvider {
        private final TransportProvider provider = ServiceLoader.load(
                        TransportProvider.class, LifecycleTest.class.getClassLoader())
                .findFirst()
                .orElseThrow();

        @Override
        public String id() {
            return provider.id();
        }

        @Override
        public List<Setting> settings() {
            return provider.settings();
        }

        @Override
        public Transport create(PluginContext context) {
            Transport plain = provider.create(context);
            return new Transport() {
                @Override
                public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
                    return plain.start(address, backlog, handler);
                }

                @Override
                public void prepareSecure() {}

                @Override
                public InetSocketAddress startSecure(
                        InetSocketAddress address, int backlog, ConnectionHandler handler) {
                    return plain.start(address, backlog, handler);
                }

                @Override
                public void execute(Runnable task) {
                    plain.execute(task);
                }

                @Override
                public void close() {
                    plain.close();
                }
            };
        }
    }

    /** A session expiry that fails on demand, and otherwise expires no session. */
    private record BreakableExpiry(AtomicBoolean broken) implements SessionExpiryProvider {
        @Override
        public String id() {
            return "buckets";
        }

        @Override
        public SessionExpiry create(PluginContext context) {
            return new SessionExpiry() {
                @Override
                public void touch(long sessionId, int timeoutMillis, long nowMillis) {}

                @Override
                public void remove(long sessionId) {}

                @Override
                public void expired(long nowMillis, LongConsumer sessionId) {}

                @Override
                public long nextDeadlineMillis() {
                    if (broken.get()) {
                        throw new IllegalStateException("broken by the test");
                    }
                    return Long.MAX_VALUE;
                }

                @Override
                public long deadlineMillis(long sessionId) {
                    return Long.MAX_VALUE;
                }
            };
        }
    }

    /** A plugin whose failure shows that it was selected. */
    private static final class FailingConsensus implements ConsensusProvider {
        @Override
        public String id() {
            return "single";
        }

        @Override
        public Consensus create(PluginContext context) {
            throw new IllegalStateException("the test plugin was selected");
        }
    }
}
