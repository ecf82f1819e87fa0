package io.zookit.storagehost.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A database in memory, whose connections fail at the steps that a test selects. Each connect and each call is a step. */
final class MemoryDatabase implements RemoteByteStorage {
    static final long LEASE_MILLIS = 4_000;

    /** The faults by the number of their step. */
    final Map<Integer, Fault> faults = new HashMap<>();

    /** Actions that run before a step. */
    final Map<Integer, Runnable> actions = new HashMap<>();

    int steps;
    int openConnections;
    String lease = "";
    final Map<String, byte[]> blobs = new TreeMap<>();

    /** What every step throws, if anything. */
    Exception outage;

    boolean isFull;

    private int restarts;

    /**
     * A connection that breaks during a step.
     *
     * @param delay the number of steps after which the statement takes effect: 0 at once, and -1 never
     */
    record Fault(int delay) {}

    /** Breaks all connections. */
    synchronized void restart() {
        restarts++;
    }

    /** Returns an action that restarts the database in its current state. */
    synchronized Runnable backup() {
        String savedLease = lease;
        Map<String, byte[]> saved = Map.copyOf(blobs);
        return () -> {
            restart();
            lease = savedLease;
            blobs.clear();
            blobs.putAll(saved);
        };
    }

    /** Runs the statements that are still delayed. */
    void deliverDelayed() {
        actions.values().forEach(Runnable::run);
        actions.clear();
    }

    @Override
    public String location() {
        return "memory://test";
    }

    @Override
    public long leaseMillis() {
        return LEASE_MILLIS;
    }

    @Override
    public boolean isTemporary(Exception failure) {
        return failure instanceof IOException;
    }

    @Override
    public synchronized RemoteConnection connect(int timeoutMillis) throws Exception {
        Connection connection = step(Connection::new);
        openConnections++;
        return connection;
    }

    private synchronized <T> T step(Supplier<T> statement) throws Exception {
        Runnable action = actions.remove(++steps);
        if (action != null) {
            action.run();
        }
        if (outage != null) {
            throw outage;
        }
        Fault fault = faults.get(steps);
        if (fault == null) {
            return statement.get();
        }
        Runnable effect = () -> {
            var _ = statement.get();
        };
        if (fault.delay() == 0) {
            effect.run();
        } else if (fault.delay() > 0) {
            actions.merge(steps + fault.delay(), effect, (first, second) -> () -> {
                first.run();
                second.run();
            });
        }
        throw new IOException("connection reset");
    }

    private byte[] blob(String name) {
        return blobs.getOrDefault(name, new byte[0]);
    }

    private final class Connection implements RemoteConnection {
        private final int restartsAtConnect = restarts;
        private boolean hasFailed;

        private <T> T call(Supplier<T> statement) throws Exception {
            assertFalse(hasFailed, "a connection is used after its failure");
            hasFailed = true;
            if (restarts != restartsAtConnect) {
                throw new IOException("the database has restarted");
            }
            T result = step(statement);
            hasFailed = false;
            return result;
        }

        private boolean change(String expected, Runnable change) throws Exception {
            return call(() -> {
                boolean matches = lease.equals(expected);
                if (matches) {
                    change.run();
                }
                return matches;
            });
        }

        @Override
        public String lease() throws Exception {
            return call(() -> lease);
        }

        @Override
        public boolean replaceLease(String expected, String next) throws Exception {
            return change(expected, () -> lease = next);
        }

        @Override
        public boolean append(String expected, String name, long offset, byte[] bytes) throws Exception {
            if (isFull) {
                throw new IOException("no space left on device");
            }
            return change(expected, () -> {
                assertEquals(blob(name).length, offset, "an append is not at the end of " + name);
                byte[] longer = Arrays.copyOf(blob(name), (int) offset + bytes.length);
                System.arraycopy(bytes, 0, longer, (int) offset, bytes.length);
                blobs.put(name, longer);
            });
        }

        @Override
        public boolean truncate(String expected, String name, long length) throws Exception {
            return change(
                    expected,
                    () -> blobs.computeIfPresent(
                            name, (_, old) -> length == 0 ? null : Arrays.copyOf(old, (int) length)));
        }

        @Override
        public Map<String, Long> lengths() throws Exception {
            return call(() ->
                    blobs.keySet().stream().collect(Collectors.toMap(name -> name, name -> (long) blob(name).length)));
        }

        @Override
        public byte[] read(String name, long offset) throws Exception {
            return call(
                    () -> Arrays.copyOfRange(blob(name), (int) Math.min(offset, blob(name).length), blob(name).length));
        }

        @Override
        public void close() {
            openConnections--;
        }
    }
}
