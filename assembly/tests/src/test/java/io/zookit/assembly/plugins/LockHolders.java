package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Apache's clients, which take turns at one lock, and create a znode while they hold it. An expired session is a failure. */
final class LockHolders implements AutoCloseable {
    private static final int CLIENTS = 3;
    private static final int SESSION_TIMEOUT_MILLIS = 40_000;

    private final List<Client> clients = new ArrayList<>();
    private final List<Future<?>> runs = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger names = new AtomicInteger();
    private volatile boolean stopped;

    LockHolders(String connectString) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(Client.connect(connectString, SESSION_TIMEOUT_MILLIS));
        }
        create(clients.getFirst().zk(), "/written", CreateMode.PERSISTENT);
        clients.forEach(client -> runs.add(threads.submit(() -> run(client.zk()))));
    }

    private Void run(ZooKeeper client) throws Exception {
        while (!stopped) {
            create(client, "/lock", CreateMode.EPHEMERAL);
            if (retry(() -> holdsLock(client))) {
                assertEquals(1, holders.incrementAndGet(), "the holders of the lock");
                String name = "n" + names.incrementAndGet();
                create(client, "/written/" + name, CreateMode.PERSISTENT);
                acknowledged.add(name);
                holders.decrementAndGet();
                var _ = retry(() -> {
                    if (holdsLock(client)) {
                        client.delete("/lock", -1);
                    }
                    return true;
                });
            }
        }
        return null;
    }

    private static boolean holdsLock(ZooKeeper client) throws Exception {
        Stat lock = client.exists("/lock", false);
        return lock != null && lock.getEphemeralOwner() == client.getSessionId();
    }

    private static void create(ZooKeeper client, String path, CreateMode mode) throws Exception {
        try {
            var _ = retry(() -> client.create(path, new byte[1_000], Ids.OPEN_ACL_UNSAFE, mode));
        } catch (KeeperException.NodeExistsException expected) {
            // An earlier attempt has succeeded, or another client has the lock.
        }
    }

    private static <T> T retry(Callable<T> request) throws Exception {
        while (true) {
            try {
                return request.call();
            } catch (KeeperException.ConnectionLossException expected) {
                // The client reconnects by itself.
            }
        }
    }

    /** Waits for further writes. */
    void awaitMore() throws Exception {
        int wanted = acknowledged.size() + 20;
        Waiting.until(() -> acknowledged.size() >= wanted || runs.stream().anyMatch(Future::isDone), () -> "writes");
        for (Future<?> run : runs) {
            if (run.isDone()) {
                run.get();
            }
        }
    }

    /** Stops after further writes, and checks the sessions and the acknowledged writes. */
    void verify() throws Exception {
        awaitMore();
        stopped = true;
        for (Future<?> run : runs) {
            run.get();
        }
        for (Client client : clients) {
            assertWritten(client.zk());
        }
    }

    void assertWritten(ZooKeeper client) throws Exception {
        Set<String> stored = Set.copyOf(retry(() -> client.getChildren("/written", false)));
        assertTrue(stored.containsAll(acknowledged), () -> stored.size() + " of " + acknowledged.size() + " writes");
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdownNow();
        clients.forEach(Client::close);
    }
}
