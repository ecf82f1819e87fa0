package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.model.CreateMode;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;

/** Threads that make synchronous calls on one session, each for its own znode. */
final class SharedSessionWorkload implements ClientWorkload {
    private static final String ROOT = "/shared-session";
    private static final int OPERATIONS_PER_SET = 10;
    private static final byte[] VALUE = new byte[100];

    private final Session session;
    private final List<String> paths = new ArrayList<>();

    /** The number of operations of each thread. */
    private final long[] operations;

    /** The calls of one client library. */
    interface Session {
        String create(String path) throws Exception;

        byte[] get(String path) throws Exception;

        void set(String path) throws Exception;

        /** Deletes the znodes, and closes the session. */
        void end() throws Exception;
    }

    /** Measures {@link ZooKeeper} itself. Curator only creates and deletes the znodes. */
    record ApacheSession(CuratorFramework client, ZooKeeper zk) implements Session {
        @Override
        public String create(String path) throws Exception {
            return client.create().creatingParentsIfNeeded().forPath(path, VALUE);
        }

        @Override
        public byte[] get(String path) throws Exception {
            return zk.getData(path, false, null);
        }

        @Override
        public void set(String path) throws Exception {
            zk.setData(path, VALUE, -1);
        }

        @Override
        public void end() throws Exception {
            try (client) {
                client.delete().deletingChildrenIfNeeded().forPath(ROOT);
            }
        }
    }

    record ZookitSession(Client client, BlockingClient zk) implements Session {
        @Override
        public String create(String path) {
            return zk.createWithParents(path, VALUE, CreateMode.PERSISTENT);
        }

        @Override
        public byte[] get(String path) {
            return zk.get(path).bytes();
        }

        @Override
        public void set(String path) {
            zk.set(path, VALUE, -1);
        }

        @Override
        public void end() {
            try (client) {
                zk.deleteRecursively(ROOT);
            }
        }
    }

    SharedSessionWorkload(Session session, int threads) throws Exception {
        this.session = session;
        this.operations = new long[threads];
        for (int thread = 0; thread < threads; thread++) {
            paths.add(session.create(ROOT + "/t" + thread));
        }
    }

    @Override
    public int threads() {
        return paths.size();
    }

    @Override
    public void operate(int thread) throws Exception {
        String path = paths.get(thread);
        // The offset keeps the threads from writing at the same time.
        if ((++operations[thread] + thread) % OPERATIONS_PER_SET == 0) {
            session.set(path);
        } else if (session.get(path).length != VALUE.length) {
            throw new IllegalStateException(path + " has a value of the wrong length");
        }
    }

    @Override
    public void end() throws Exception {
        session.end();
    }
}
