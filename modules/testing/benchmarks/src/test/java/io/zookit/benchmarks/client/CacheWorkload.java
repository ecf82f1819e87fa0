package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Loads a tree of 100-byte values, in directories of 1,000 znodes, into a new {@link CuratorCache}. */
final class CacheWorkload implements ClientWorkload {
    private static final String ROOT = "/curator-cache";
    private static final int DIRECTORY_ZNODES = 1_000;
    private static final byte[] VALUE = new byte[100];

    private final CuratorFramework client;
    private final ZooKeeper session;
    private final int directories;

    CacheWorkload(CuratorFramework client, int znodes) throws Exception {
        this.client = client;
        this.session = client.getZookeeperClient().getZooKeeper();
        this.directories = znodes / DIRECTORY_ZNODES;
        client.create().forPath(ROOT);
        for (int directory = 0; directory < directories; directory++) {
            session.multi(paths(directory).stream()
                    .map(path -> Op.create(path, VALUE, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        }
    }

    /** Returns the path of a directory, followed by those of its children. */
    private static List<String> paths(int directory) {
        List<String> paths = new ArrayList<>(List.of(ROOT + "/d" + directory));
        for (int child = 1; child < DIRECTORY_ZNODES; child++) {
            paths.add(paths.get(0) + "/n" + child);
        }
        return paths;
    }

    @Override
    public int threads() {
        return 1;
    }

    @Override
    public void operate(int thread) throws InterruptedException {
        CountDownLatch loaded = new CountDownLatch(1);
        try (CuratorCache cache = CuratorCache.build(client, ROOT)) {
            cache.listenable()
                    .addListener(CuratorCacheListener.builder()
                            .forInitialized(loaded::countDown)
                            .build());
            cache.start();
            int expected = directories * DIRECTORY_ZNODES + 1;
            if (!loaded.await(CuratorSessions.TIMEOUT_SECONDS, TimeUnit.SECONDS) || cache.size() != expected) {
                throw new IllegalStateException("the cache has " + cache.size() + " of " + expected + " znodes");
            }
        }
    }

    @Override
    public void end() throws Exception {
        try (client) {
            for (int directory = 0; directory < directories; directory++) {
                List<String> paths = paths(directory);
                paths.add(paths.remove(0));
                session.multi(paths.stream().map(path -> Op.delete(path, -1)).toList());
            }
            client.delete().forPath(ROOT);
        }
    }
}
