package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** One client of {@link GatewayTwins}, on ZooKeeper's Java library. */
final class TwinApplication implements AutoCloseable {
    private static final int SESSION_TIMEOUT_MILLIS = 15_000;

    /** What a client does besides pings. Each batch has a watched read before each write. */
    enum Load {
        IDLE(0, 0, 0),
        BULK_WRITES(40, 100, 0),
        LARGE_VALUES(1, 200_000, 0),
        MANY_WATCHES(1, 1, 2_000);

        private final int writes;
        private final int valueBytes;
        private final int watches;

        Load(int writes, int valueBytes, int watches) {
            this.writes = writes;
            this.valueBytes = valueBytes;
            this.watches = watches;
        }
    }

    private final Load load;
    private final ZooKeeper zk;
    private final AtomicInteger pending = new AtomicInteger();
    private volatile String path;
    private volatile boolean lostConnection;
    private volatile long confirmedNanos = System.nanoTime();

    /** Starts to connect to the first port. The client tries the others in turn. */
    TwinApplication(List<Integer> ports, ZKClientConfig settings, Load load) throws IOException {
        this.load = load;
        this.zk = new ZooKeeper(
                "127.0.0.1", SESSION_TIMEOUT_MILLIS, this::event, false, new OrderedHosts(ports), settings);
        zk.addAuthInfo("digest", Client.bytes(ProductionSecurity.CREDENTIALS));
    }

    private void event(WatchedEvent event) {
        if (event.getState() == KeeperState.Disconnected) {
            lostConnection = true;
        }
    }

    /** Sets the watches, and creates the client's ephemeral znode, which also upgrades a local session. */
    void prepare() throws Exception {
        Waiting.until(() -> zk.getState().isConnected(), () -> this + " connects");
        for (int i = 0; i < load.watches; i++) {
            zk.exists("/absent-" + i, true, (code, at, context, stat) -> {}, null);
        }
        path = zk.create("/twin-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    /** Sends a batch of the load, unless the previous one is incomplete. */
    void sendBatch() {
        if (pending.get() == 0) {
            for (int i = 0; i < load.writes; i++) {
                zk.getData(path, true, (code, at, context, data, stat) -> {}, null);
                write();
            }
        }
    }

    private void write() {
        long sentNanos = System.nanoTime();
        pending.incrementAndGet();
        zk.setData(
                path,
                new byte[load.valueBytes],
                -1,
                (code, at, context, stat) -> {
                    if (code == Code.OK.intValue()) {
                        confirmedNanos = sentNanos;
                    }
                    pending.decrementAndGet();
                },
                null);
    }

    /** Returns whether the session is lost, or has completed a write that was sent after the given time. Otherwise sends one. */
    boolean settle(long sinceNanos) {
        boolean settled = hasLostSession() || confirmedNanos - sinceNanos > 0;
        if (!settled && pending.get() == 0) {
            write();
        }
        return settled;
    }

    long sessionId() {
        return zk.getSessionId();
    }

    boolean hasLostConnection() {
        return lostConnection;
    }

    boolean hasLostSession() {
        return !zk.getState().isAlive();
    }

    @Override
    public void close() {
        try {
            zk.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return "session 0x" + Long.toHexString(sessionId()) + " with the load " + load;
    }

    /** Behaves like the library's provider, including its pause after each round, but does not shuffle the addresses. */
    private static final class OrderedHosts implements HostProvider {
        private final List<Integer> ports;
        private int current = -1;
        private int lastConnected = -1;

        OrderedHosts(List<Integer> ports) {
            this.ports = ports;
        }

        @Override
        public int size() {
            return ports.size();
        }

        @Override
        public InetSocketAddress next(long spinDelayMillis) {
            current = (current + 1) % ports.size();
            if (current == lastConnected) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(spinDelayMillis));
            }
            return new InetSocketAddress("127.0.0.1", ports.get(current));
        }

        @Override
        public void onConnected() {
            lastConnected = current;
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress currentHost) {
            throw new UnsupportedOperationException("The twins keep their addresses");
        }
    }
}
