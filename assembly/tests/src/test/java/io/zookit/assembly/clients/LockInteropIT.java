package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.recipes.Lock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the lock recipe and Curator's locks on the same path. */
class LockInteropIT {
    private static Member server;
    private static Client client;
    private static CuratorFramework curator;

    enum Kind {
        EXCLUSIVE,
        SHARED,
        CURATOR_MUTEX,
        CURATOR_WRITE,
        CURATOR_READ;

        Optional<AutoCloseable> acquire(String path, Duration timeout) throws Exception {
            return switch (this) {
                case EXCLUSIVE -> Lock.exclusive(client, path, timeout).map(AutoCloseable.class::cast);
                case SHARED -> Lock.shared(client, path, timeout).map(AutoCloseable.class::cast);
                case CURATOR_MUTEX -> acquire(new InterProcessMutex(curator, path), timeout);
                case CURATOR_WRITE -> acquire(new InterProcessReadWriteLock(curator, path).writeLock(), timeout);
                case CURATOR_READ -> acquire(new InterProcessReadWriteLock(curator, path).readLock(), timeout);
            };
        }

        private static Optional<AutoCloseable> acquire(InterProcessMutex lock, Duration timeout) throws Exception {
            return lock.acquire(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    ? Optional.of(lock::release)
                    : Optional.empty();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = Member.standalone(Distribution.built(), directory);
        String address = "127.0.0.1:" + server.clientPort();
        client = Client.connect(ClientOptions.of(address));
        curator = CuratorFrameworkFactory.newClient(address, new RetryOneTime(100));
        curator.start();
    }

    @AfterAll
    static void stop() {
        curator.close();
        client.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "EXCLUSIVE, CURATOR_MUTEX, false",
        "EXCLUSIVE, CURATOR_WRITE, false",
        "EXCLUSIVE, CURATOR_READ, false",
        "SHARED, CURATOR_MUTEX, false",
        "SHARED, CURATOR_WRITE, false",
        "SHARED, CURATOR_READ, true"
    })
    void onlyReadersShareALockInEitherOrderOfArrival(Kind ours, Kind theirs, boolean shared) throws Exception {
        for (List<Kind> order : List.of(List.of(ours, theirs), List.of(theirs, ours))) {
            String path = "/" + order.get(0) + "-" + order.get(1);
            AutoCloseable first = order.get(0).acquire(path, Running.PATIENCE).orElseThrow();
            Optional<AutoCloseable> second =
                    order.get(1).acquire(path, shared ? Running.PATIENCE : Duration.ofMillis(50));
            assertEquals(shared, second.isPresent(), order::toString);
            first.close();
            assertTrue(order.get(1).acquire(path, Running.PATIENCE).isPresent(), order::toString);
        }
    }

    /** Both libraries have to agree on the order of the waiters, or they would deadlock. */
    @Test
    void mixedContendersTakeTurns() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> results = new ArrayList<>();
            for (Kind theirs : List.of(Kind.CURATOR_MUTEX, Kind.CURATOR_WRITE)) {
                AtomicInteger holders = new AtomicInteger();
                for (Kind kind : List.of(Kind.EXCLUSIVE, theirs, Kind.SHARED, theirs)) {
                    results.add(threads.submit(() -> {
                        for (int round = 0; round < 15; round++) {
                            AutoCloseable lock = kind.acquire("/mixed-" + theirs, Running.PATIENCE)
                                    .orElseThrow();
                            assertEquals(1, holders.incrementAndGet());
                            client.blocking().sync("/");
                            holders.decrementAndGet();
                            lock.close();
                        }
                        return null;
                    }));
                }
            }
            for (Future<?> result : results) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
