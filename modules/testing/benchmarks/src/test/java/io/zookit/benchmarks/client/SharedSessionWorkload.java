package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Threads that make synchronous calls on one {@link ZooKeeper}, each for its own znode. */
final class SharedSessionWorkload implements ClientWorkload {
    private static final String ROOT = "/shared-session";
    private static final int OPERATIONS_PER_SET = 10;
    private static final byte[] VALUE = new byte[100];

    private final CuratorFramework client;
    private final ZooKeeper session;
    private final List<String> paths = new ArrayList<>();

    /** The number of operations of each thread. */
    private final long[] operations;

    SharedSessionWorkload(CuratorFramework client, int threads) throws Exception {
        this.client = client;
        this.session = client.getZookeeperClient().getZooKeeper();
        this.operations = new long[threads];
        for (int thread = 0; thread < threads; thread++) {
            paths.add(client.create().creatingParentsIfNeeded().forPath(ROOT + "/t" + thread, VALUE));
        }
    }

    @Override
    public int threads() {
        return paths.size();
    }

    @Override
    public void operate(int thread) throws KeeperException, InterruptedException {
        String path = paths.get(thread);
        // The offset keeps the threads from writing at the same time.
        if ((++operations[thread] + thread) % OPERATIONS_PER_SET == 0) {
            session.setData(path, VALUE, -1);
        } else if (session.getData(path, false, null).length != VALUE.length) {
            throw new IllegalStateException(path + " has a value of the wrong length");
        }
    }

    @Override
    public void end() throws Exception {
        try (client) {
            client.delete().deletingChildrenIfNeeded().forPath(ROOT);
        }
    }
}
