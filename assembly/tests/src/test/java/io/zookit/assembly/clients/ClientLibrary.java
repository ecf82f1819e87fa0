package io.zookit.assembly.clients;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.recipes.Lock;
import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;

/** Gives a test scenario the same blocking operations on Zookit's client and on Apache's client with Curator. */
enum ClientLibrary {
    ZOOKIT,
    CURATOR;

    interface Session extends AutoCloseable {
        long id() throws Exception;

        void read(String path) throws Exception;

        void write(String path, byte[] data) throws Exception;

        /** Runs a callback at the next change of a znode's data. */
        void watch(String path, Runnable callback) throws Exception;

        AutoCloseable lock(String path) throws Exception;

        @Override
        void close();
    }

    Session connect(String servers, Duration timeout) {
        if (this == ZOOKIT) {
            return new ZookitSession(Client.connect(ClientOptions.of(servers).withSessionTimeout(timeout)));
        }
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs((int) timeout.toMillis())
                .ensembleTracker(false)
                .retryPolicy(new RetryNTimes(5, 100))
                .build();
        curator.start();
        return new CuratorSession(curator);
    }

    int errorNumber(Exception failure) {
        return this == ZOOKIT
                ? ((ClientException) failure).code().code()
                : ((KeeperException) failure).code().intValue();
    }

    private record ZookitSession(Client client) implements Session {
        @Override
        public long id() {
            return client.sessionId();
        }

        @Override
        public void read(String path) {
            client.blocking().get(path);
        }

        @Override
        public void write(String path, byte[] data) {
            client.blocking().set(path, data, Client.ANY_VERSION);
        }

        @Override
        public void watch(String path, Runnable callback) {
            client.blocking().get(path, event -> callback.run());
        }

        @Override
        public AutoCloseable lock(String path) throws InterruptedException {
            return Lock.exclusive(client, path);
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private record CuratorSession(CuratorFramework curator) implements Session {
        @Override
        public long id() throws Exception {
            return curator.getZookeeperClient().getZooKeeper().getSessionId();
        }

        @Override
        public void read(String path) throws Exception {
            curator.getData().forPath(path);
        }

        @Override
        public void write(String path, byte[] data) throws Exception {
            curator.setData().forPath(path, data);
        }

        @Override
        public void watch(String path, Runnable callback) throws Exception {
            Watcher watcher = event -> {
                if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
                    callback.run();
                }
            };
            curator.getData().usingWatcher(watcher).forPath(path);
        }

        @Override
        public AutoCloseable lock(String path) throws Exception {
            InterProcessMutex mutex = new InterProcessMutex(curator, path);
            mutex.acquire();
            return mutex::release;
        }

        @Override
        public void close() {
            curator.close();
        }
    }
}
