package io.zookit.assembly.gateway;

import io.zookit.assembly.fixture.Waiting;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** A Curator client without retries that uses a lock, a leader latch, a cache and a persistent watch, and counts what disturbs it. */
final class CuratorApplication implements AutoCloseable {
    /** The znode that all applications write and watch. */
    static final String COUNTER = "/counter";

    private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("zookit.gateway.paceMillis", 20));

    final AtomicLong disconnects = new AtomicLong();
    final AtomicLong lostLeaderships = new AtomicLong();
    final AtomicLong iterations = new AtomicLong();
    final AtomicLong counterWrites = new AtomicLong();
    final AtomicLong events = new AtomicLong();
    final AtomicLong longestPauseMillis = new AtomicLong();
    final Queue<Exception> failures = new ConcurrentLinkedQueue<>();

    private final CuratorFramework curator;
    private final CuratorCache cache;
    private final String ownPath;
    private final Thread thread = new Thread(this::run);
    private volatile boolean stopped;

    /** @param client a client with the only identity that may access the application's own znode */
    CuratorApplication(CuratorFrameworkFactory.Builder client, String name) throws Exception {
        curator = client.sessionTimeoutMs(30_000)
                .retryPolicy(new RetryNTimes(0, 0))
                .build();
        curator.getConnectionStateListenable()
                .addListener((source, state) -> disconnects.addAndGet(state == ConnectionState.SUSPENDED ? 1 : 0));
        curator.start();
        ownPath = curator.create()
                .withMode(CreateMode.EPHEMERAL)
                .withACL(Ids.CREATOR_ALL_ACL)
                .forPath("/" + name);
        curator.getZookeeperClient()
                .getZooKeeper()
                .addWatch(COUNTER, event -> events.addAndGet(event.getPath() == null ? 0 : 1), AddWatchMode.PERSISTENT);
        cache = CuratorCache.build(curator, ownPath);
        cache.start();
        LeaderLatch latch = new LeaderLatch(curator, "/latch-" + name);
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {}

            @Override
            public void notLeader() {
                lostLeaderships.incrementAndGet();
            }
        });
        latch.start();
        latch.await();
    }

    void start() {
        thread.start();
    }

    private void run() {
        long last = System.nanoTime();
        while (!stopped) {
            LockSupport.parkNanos(PACE_NANOS);
            try {
                curator.setData().forPath(COUNTER);
                counterWrites.incrementAndGet();
                curator.setData()
                        .withVersion(curator.checkExists().forPath(ownPath).getVersion())
                        .forPath(ownPath);
                InterProcessMutex lock = new InterProcessMutex(curator, "/lock");
                if (lock.acquire(50, TimeUnit.MILLISECONDS)) {
                    lock.release();
                }
                long now = System.nanoTime();
                longestPauseMillis.accumulateAndGet(TimeUnit.NANOSECONDS.toMillis(now - last), Math::max);
                last = now;
                iterations.incrementAndGet();
            } catch (Exception failure) {
                failures.add(failure);
            }
        }
    }

    void stop() throws InterruptedException {
        stopped = true;
        thread.join();
    }

    /** Waits until the events and the cache are current, and returns the version of the counter. */
    int settle() throws Exception {
        int version = curator.setData().forPath(ownPath).getVersion();
        Waiting.until(
                () -> cache.get(ownPath)
                        .filter(data -> data.getStat().getVersion() == version)
                        .isPresent(),
                () -> "the cache of " + ownPath + " is current");
        return curator.checkExists().forPath(COUNTER).getVersion();
    }

    @Override
    public void close() {
        stopped = true;
        cache.close();
        curator.close();
    }
}
