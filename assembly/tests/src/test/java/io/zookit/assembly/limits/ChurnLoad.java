package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A mixed load whose sessions, paths, watches and ACLs are never reused, while the amount of data stays the same. A server that retains
 * anything for them grows. Each client opens a session, works for a while, and then closes or abandons it.
 */
final class ChurnLoad {
    private static final int CLIENTS = 8;
    private static final int LARGE_BYTES = 200_000;
    private static final String TEMPORARY = "/temporary";

    private final SecureEnsemble ensemble;
    private final int stepsPerSessionMax;
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<Future<?>> clients = new ArrayList<>();
    private final LongAdder requests = new LongAdder();
    private final LongAdder sessions = new LongAdder();
    private final LongAdder interruptedSessions = new LongAdder();
    private final LongAdder expiredSessions = new LongAdder();
    private volatile boolean running;

    ChurnLoad(SecureEnsemble ensemble, int stepsPerSessionMax) throws Exception {
        this.ensemble = ensemble;
        this.stepsPerSessionMax = stepsPerSessionMax;
        try (Client client = ensemble.connect(ensemble.servers())) {
            client.zk().create(TEMPORARY, new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            for (int i = 0; i < CLIENTS; i++) {
                client.zk().create("/value-" + i, new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
        }
    }

    long requests() {
        return requests.sum();
    }

    long sessions() {
        return sessions.sum();
    }

    /** Returns the number of sessions in which a request failed with a connection loss or an expiry. */
    long interruptedSessions() {
        return interruptedSessions.sum();
    }

    /** Returns the number of sessions that expired although their clients had not abandoned them. */
    long expiredSessions() {
        return expiredSessions.sum();
    }

    void start(Random seeds) {
        running = true;
        for (int i = 0; i < CLIENTS; i++) {
            String value = "/value-" + i;
            Random random = new Random(seeds.nextLong());
            clients.add(threads.submit(() -> {
                while (running) {
                    runSession(value, random);
                }
                return null;
            }));
        }
    }

    /** Returns when this many further requests have succeeded, or throws the failure of a client. */
    void awaitRequests(long count) throws Exception {
        long target = requests() + count;
        Waiting.until(
                () -> requests() >= target || clients.stream().anyMatch(Future::isDone),
                () -> count + " requests have succeeded");
        for (Future<?> client : clients) {
            if (client.isDone()) {
                client.get();
            }
        }
    }

    /** Stops the clients, and waits until the abandoned sessions have expired. */
    void pause() throws Exception {
        running = false;
        for (Future<?> client : clients) {
            client.get();
        }
        clients.clear();
        try (Client client = ensemble.connect(ensemble.servers())) {
            Waiting.until(
                    () -> client.zk().getChildren(TEMPORARY, false).isEmpty(), () -> "all ephemeral znodes are gone");
            for (int i = 0; i < CLIENTS; i++) {
                client.zk().setData("/value-" + i, new byte[0], -1);
            }
        }
    }

    void close() {
        running = false;
        threads.shutdownNow();
    }

    private void runSession(String value, Random random) throws Exception {
        try (Client client = ensemble.connect(ensemble.servers(), Client.SESSION_TIMEOUT_MILLIS)) {
            sessions.increment();
            try {
                work(client.zk(), value, random);
            } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException interruption) {
                interruptedSessions.increment();
                // Closing the client now would hide an expiry, which it learns of when it reconnects.
                Waiting.until(() -> hasResumedOrExpired(client.zk()), () -> "the session has resumed or expired");
            }
        }
    }

    private boolean hasResumedOrExpired(ZooKeeper zk) throws Exception {
        try {
            zk.sync("/");
            return true;
        } catch (KeeperException.SessionExpiredException expiry) {
            expiredSessions.increment();
            return true;
        } catch (KeeperException.ConnectionLossException disconnected) {
            return false;
        }
    }

    private void work(ZooKeeper zk, String value, Random random) throws Exception {
        zk.create(newPath(), new byte[0], newAcl(), CreateMode.EPHEMERAL);
        zk.addWatch(newPath(), event -> {}, AddWatchMode.PERSISTENT_RECURSIVE);
        for (int steps = random.nextInt(stepsPerSessionMax); steps > 0 && running; steps--) {
            requests.add(step(zk, value, random));
        }
        if (random.nextInt(10) == 0) {
            // Closes the connection without ending the session.
            zk.getTestable().injectSessionExpiration();
        }
    }

    /** Returns the number of requests. */
    private static int step(ZooKeeper zk, String value, Random random) throws Exception {
        String path = newPath();
        switch (random.nextInt(5)) {
            case 0 -> {
                byte[] data = new byte[random.nextInt(random.nextInt(200) == 0 ? LARGE_BYTES : 200)];
                random.nextBytes(data);
                zk.setData(value, data, -1);
                assertArrayEquals(data, zk.getData(value, event -> {}, null));
            }
            case 1 -> {
                zk.create(path, new byte[100], newAcl(), CreateMode.EPHEMERAL);
                zk.delete(path, -1);
            }
            case 2 -> {
                zk.exists(path, event -> {});
                zk.multi(List.of(Op.create(path, new byte[0], newAcl(), CreateMode.PERSISTENT), Op.delete(path, -1)));
            }
            case 3 -> {
                // This watch never fires.
                zk.exists(path, event -> {});
                zk.getChildren(TEMPORARY, event -> {});
            }
            default -> {
                zk.create(path, new byte[0], newAcl(), CreateMode.EPHEMERAL_SEQUENTIAL);
                zk.getACL(value, null);
            }
        }
        return 2;
    }

    private static String newPath() {
        return TEMPORARY + "/" + UUID.randomUUID();
    }

    private static List<ACL> newAcl() {
        List<ACL> acl = new ArrayList<>(Ids.CREATOR_ALL_ACL);
        acl.add(new ACL(Perms.READ, new Id("digest", UUID.randomUUID() + ":hash")));
        return acl;
    }
}
