package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.health.Fields;
import io.zookit.health.SessionQueries;
import io.zookit.model.Zxid;
import io.zookit.wire.JuteReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs Curator's recipes in random order on threads that share sessions, and compares the report of {@code owner} with
 * the state of the threads.
 */
class OwnerIT {
    private static final int SESSIONS = 3;
    private static final int THREADS = 7;
    private static final int STEPS = 120;

    private static final List<CuratorFramework> CURATORS = new ArrayList<>();
    private static Member server;
    private static Client operator;

    /** One thread of an application. */
    private static final class Contender {
        final CuratorFramework curator;
        final String session;
        final ExecutorService thread = Executors.newSingleThreadExecutor();

        /** Completes with the action that releases the lock; null while the thread is idle. */
        Future<AutoCloseable> acquisition;

        Contender(CuratorFramework curator) throws Exception {
            this.curator = curator;
            this.session = Zxid.text(curator.getZookeeperClient().getZooKeeper().getSessionId());
        }

        /** Acquires the lock if the thread is idle, and releases it if the thread holds it. */
        void step(Callable<AutoCloseable> acquire) throws Exception {
            if (acquisition == null) {
                acquisition = thread.submit(acquire);
            } else if (acquisition.isDone()) {
                AutoCloseable held = acquisition.get();
                acquisition = null;
                thread.submit(() -> {
                            held.close();
                            return null;
                        })
                        .get();
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = Member.standalone(
                Distribution.built(),
                directory,
                "forceSync=no",
                "DigestAuthenticationProvider.superDigest="
                        + DigestAuthenticationProvider.generateDigest("super:secret"));
        operator = Client.connect(ClientOptions.of(server.connectString()));
        operator.authenticate("digest", "super:secret".getBytes(StandardCharsets.UTF_8))
                .get();
        for (int i = 0; i < SESSIONS; i++) {
            CuratorFramework curator = CuratorFrameworkFactory.newClient(server.connectString(), new RetryOneTime(0));
            CURATORS.add(curator);
            curator.start();
            curator.blockUntilConnected();
        }
    }

    @AfterAll
    static void stop() {
        CURATORS.forEach(CuratorFramework::close);
        operator.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/mutex", "/read-write", "/semaphore", "/latch"})
    void ownerAgreesWithTheClients(String path) throws Exception {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        CURATORS.get(0).create().forPath(path);
        SessionQueries queries = new SessionQueries((action, argument, payload) ->
                JuteReader.of(Client.await(operator.control(action, argument, payload))));
        List<Contender> contenders = new ArrayList<>();
        try {
            for (int i = 0; i < THREADS; i++) {
                contenders.add(new Contender(CURATORS.get(i % SESSIONS)));
            }
            boolean contended = false;
            for (int step = 0; step < STEPS; step++) {
                Contender next = contenders.get(random.nextInt(THREADS));
                int mode = random.nextInt(3);
                next.step(() -> acquire(path, next.curator, mode));
                List<Fields> rows = new ArrayList<>();
                Waiting.until(
                        Running.PATIENCE,
                        () -> {
                            rows.clear();
                            rows.addAll(queries.owner(path).rows("contenders"));
                            return agree(rows, contenders);
                        },
                        () -> "owner agrees, with seed " + seed + ": "
                                + rows.stream().map(Fields::map).toList());
                contended |= !reported(rows, "waiter").isEmpty();
            }
            assertTrue(contended, "seed " + seed);
        } finally {
            contenders.forEach(each -> each.thread.shutdownNow());
        }
    }

    private static AutoCloseable acquire(String path, CuratorFramework curator, int mode) throws Exception {
        switch (path) {
            case "/mutex":
                return acquire(new InterProcessMutex(curator, path));
            case "/semaphore":
                return new InterProcessSemaphoreV2(curator, path, 2).acquire();
            case "/latch":
                LeaderLatch latch = new LeaderLatch(curator, path);
                latch.start();
                latch.await();
                return latch;
            default:
                InterProcessReadWriteLock lock = new InterProcessReadWriteLock(curator, path);
                if (mode < 2) {
                    return acquire(mode == 0 ? lock.readLock() : lock.writeLock());
                }
                lock.writeLock().acquire();
                AutoCloseable downgraded = acquire(lock.readLock());
                lock.writeLock().release();
                return downgraded;
        }
    }

    private static AutoCloseable acquire(InterProcessLock lock) throws Exception {
        lock.acquire();
        return lock::release;
    }

    /** A lease with the role "unknown" may or may not be held. */
    private static boolean agree(List<Fields> rows, List<Contender> contenders) {
        List<String> holders = believed(contenders, true);
        List<String> possible = new ArrayList<>(reported(rows, "holder"));
        possible.addAll(reported(rows, "unknown"));
        possible.sort(null);
        return (holders.equals(reported(rows, "holder")) || holders.equals(possible))
                && believed(contenders, false).equals(reported(rows, "waiter"));
    }

    private static List<String> believed(List<Contender> contenders, boolean holding) {
        return contenders.stream()
                .filter(each -> each.acquisition != null && each.acquisition.isDone() == holding)
                .map(each -> each.session)
                .sorted()
                .toList();
    }

    private static List<String> reported(List<Fields> rows, String role) {
        return rows.stream()
                .filter(row -> row.text("role").endsWith(role))
                .map(row -> row.text("session"))
                .sorted()
                .toList();
    }
}
