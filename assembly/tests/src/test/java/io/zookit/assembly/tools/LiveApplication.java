package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Waiting;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;

/** A client that keeps creating protected znodes, and remembers those that were acknowledged. It also runs a work queue. */
final class LiveApplication {
    private static final long INTERVAL_MILLIS = 100;
    private static final int JOBS_PER_INTERVAL = 2;

    private final Client client;
    private final String home;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long jobs;

    LiveApplication(Client client, String home) throws Exception {
        this.client = client;
        this.home = home;
        client.zk().create(home, null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.zk().create(home + "/queue", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        timer.scheduleWithFixedDelay(this::runJobs, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(this::write, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void runJobs() {
        for (int i = 0; i < JOBS_PER_INTERVAL; i++) {
            // Jobs may fail during an incident. Only the znodes of write() are checked.
            String job = home + "/queue/job-" + jobs++;
            client.zk()
                    .create(
                            job,
                            null,
                            ZooDefs.Ids.CREATOR_ALL_ACL,
                            CreateMode.PERSISTENT,
                            (code, path, context, name) -> {},
                            null);
            client.zk().delete(job, -1, (code, path, context) -> {}, null);
        }
    }

    private void write() {
        client.zk()
                .create(
                        home + "/",
                        null,
                        ZooDefs.Ids.CREATOR_ALL_ACL,
                        CreateMode.PERSISTENT_SEQUENTIAL,
                        (code, path, context, name) -> {
                            if (code == 0) {
                                acknowledged.add(name.substring(home.length() + 1));
                            }
                        },
                        null);
    }

    /** Checks that the first session still writes, and that nothing is lost. */
    void assertUnharmed() throws Exception {
        int before = acknowledged.size();
        Waiting.until(
                () -> acknowledged.size() > before,
                () -> "a write in the state " + client.zk().getState());
        assertStored(client);
    }

    /** Checks that a reader sees every acknowledged znode. */
    void assertStored(Client reader) throws Exception {
        Set<String> missing = new TreeSet<>(acknowledged);
        reader.zk().sync("/");
        reader.zk().getChildren(home, false).forEach(missing::remove);
        assertEquals(Set.of(), missing);
    }

    void awaitExpiry() throws Exception {
        Waiting.until(() -> !client.zk().getState().isAlive(), () -> "the session has expired");
    }

    void stop() throws Exception {
        timer.shutdownNow();
        client.close();
    }
}
