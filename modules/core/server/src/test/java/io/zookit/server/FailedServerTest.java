package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with a fatal error stops completely, even if its plugins fail again while they are closed. */
class FailedServerTest {
    @TempDir
    Path directory;

    /** Once set, every write and the close fail with this. */
    private final AtomicReference<Throwable> broken = new AtomicReference<>();
    /** If set, the startup fails with this. */
    private final AtomicReference<RuntimeException> opening = new AtomicReference<>();

    @Test
    void sameFailureDuringShutdownDoesNotHideTheCause() throws Exception {
        assertEndsWith(new IllegalStateException("the pool is closed"));
    }

    @Test
    void errorDuringShutdownDoesNotHideTheCause() throws Exception {
        assertEndsWith(new NoClassDefFoundError("com/example/Pool"));
    }

    @Test
    void failureDuringStartupIsReportedWithItsCause() {
        broken.set(new IllegalStateException("no deadline"));
        ServerFailedException thrown = assertThrows(
                ServerFailedException.class,
                () -> start("plugin.session", "breaking").awaitStop());
        assertSame(broken.get(), thrown.getCause());
    }

    /** A stack trace may show only a library that many plugins bundle. */
    @Test
    void aPluginThatFailsDuringStartupIsReported() throws Exception {
        opening.set(new IllegalStateException("the pool is closed"));
        try (ServerLog log = new ServerLog()) {
            assertSame(
                    opening.get(),
                    assertThrows(IllegalStateException.class, () -> start("plugin.storage", "breaking")));
            log.await(
                    "Startup failed because of a fault in the plugin storage/breaking in ",
                    ": java.lang.IllegalStateException: the pool is closed");
        }
    }

    @Test
    void aFullDiskIsNotCalledAFaultOfThePlugin() throws Exception {
        opening.set(new StorageException("No space left on device", null));
        try (ServerLog log = new ServerLog()) {
            assertThrows(StorageException.class, () -> start("plugin.storage", "breaking"));
            log.await("Startup failed in the plugin storage/breaking in ", "No space left on device");
        }
    }

    private void assertEndsWith(Throwable failure) throws Exception {
        ZookitServer server = start("plugin.storage", "breaking");
        try (RawClient client = RawClient.open(server.clientAddress())) {
            broken.set(failure);
            client.sendBytes(new byte[] {0, 0, 0, 8, 0, 0, 0, 1, -1, -1, -1, -11});
            assertSame(
                    failure,
                    assertThrows(ServerFailedException.class, server::awaitStop).getCause());
        }
        assertThrows(
                ConnectException.class,
                () -> new Socket("127.0.0.1", server.clientAddress().getPort()).close());
        // The lock on the data has been released.
        try (ZookitServer next = start("plugin.storage", "mapdb");
                RawClient client = RawClient.open(next.clientAddress())) {
            assertEquals(0, client.exists("/", false).error());
        }
    }

    private ZookitServer start(String key, String value) {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", "1024")
                .set(key, value)
                .build();
        return ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new Breaking(), new BreakingExpiry(broken))));
    }

    /** Fails at the server's first check for expired sessions. */
    private record BreakingExpiry(AtomicReference<Throwable> broken) implements SessionExpiryProvider {
        @Override
        public String id() {
            return "breaking";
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
                    throw (RuntimeException) broken.get();
                }

                @Override
                public long deadlineMillis(long sessionId) {
                    return Long.MAX_VALUE;
                }
            };
        }
    }

    /** The standard storage until it breaks. */
    private final class Breaking implements StorageProvider {
        private final StorageProvider given = ServiceLoader.load(StorageProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.id().equals("mapdb"))
                .findFirst()
                .orElseThrow();

        @Override
        public String id() {
            return "breaking";
        }

        @Override
        public List<Setting> settings() {
            return given.settings();
        }

        @Override
        public Storage create(PluginContext context) {
            return new BreakingStorage(given.create(context));
        }
    }

    private void failIfBroken() {
        Throwable failure = broken.get();
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw (RuntimeException) failure;
        }
    }

    private final class BreakingStorage implements Storage {
        private final Storage given;

        BreakingStorage(Storage given) {
            this.given = given;
        }

        @Override
        public void open() {
            if (opening.get() != null) {
                throw opening.get();
            }
            given.open();
        }

        @Override
        public List<String> repairs() {
            return given.repairs();
        }

        @Override
        public String location() {
            return given.location();
        }

        @Override
        public TransactionLog log() {
            return new BreakingLog(given.log());
        }

        @Override
        public SnapshotStore snapshots() {
            return given.snapshots();
        }

        @Override
        public ValueStore values() {
            return given.values();
        }

        @Override
        public void close() {
            given.close();
            failIfBroken();
        }
    }

    private final class BreakingLog implements TransactionLog {
        private final TransactionLog given;

        BreakingLog(TransactionLog given) {
            this.given = given;
        }

        @Override
        public long firstZxid() {
            return given.firstZxid();
        }

        @Override
        public long lastZxid() {
            return given.lastZxid();
        }

        @Override
        public void append(long zxid, byte[] record) {
            failIfBroken();
            given.append(zxid, record);
        }

        @Override
        public void sync() {
            given.sync();
        }

        @Override
        public LogReader read(long afterZxid) {
            return given.read(afterZxid);
        }

        @Override
        public void truncateAfter(long zxid) {
            given.truncateAfter(zxid);
        }

        @Override
        public void roll() {
            given.roll();
        }

        @Override
        public void purgeBefore(long zxid) {
            given.purgeBefore(zxid);
        }
    }
}
