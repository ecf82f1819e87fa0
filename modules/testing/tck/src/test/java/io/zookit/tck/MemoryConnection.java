package io.zookit.tck;

import io.zookit.spi.storage.RemoteConnection;
import java.io.ByteArrayOutputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A connection to a {@link MemoryDatabase}. A bug that needs a race waits for the other side of it, so that it always shows. */
final class MemoryConnection implements RemoteConnection {
    private static final int PART_BYTES = 1 << 20;

    /** The data of one name, with a row for each append. */
    static final class Tables {
        final Map<String, NavigableMap<Long, byte[]>> blobs = new ConcurrentHashMap<>();
        private final ReentrantLock leaseLock = new ReentrantLock(true);
        private final CountDownLatch twoTakeoversHaveCompared = new CountDownLatch(2);
        private final CountDownLatch aChangeHasCompared = new CountDownLatch(1);
        private final CountDownLatch theSuccessorHasRead = new CountDownLatch(1);
        private volatile String lease = "";
        private volatile boolean lockedForever;
    }

    private final Tables tables;
    private final RemoteBug bug;
    private final Map<String, NavigableMap<Long, byte[]>> blobs;
    private volatile boolean dropped;
    private volatile boolean frozen;
    private boolean hasChanged;
    private boolean hasTakenOver;
    private @Nullable String cachedLease;

    MemoryConnection(Tables tables, RemoteBug bug) {
        this.tables = tables;
        this.bug = bug;
        blobs = bug == RemoteBug.BUFFERS_APPENDS ? new HashMap<>() : tables.blobs;
    }

    void drop() {
        dropped = true;
    }

    /** Takes effect in the next change, after the lease is locked. */
    void freeze() {
        frozen = true;
    }

    private void checkConnected() throws SocketException {
        if (dropped && bug != RemoteBug.RECONNECTS) {
            throw new SocketException("Connection reset");
        }
    }

    private boolean transaction(String lease, boolean compares, Runnable change) throws Exception {
        checkConnected();
        if (tables.lockedForever) {
            throw new SocketException("Timed out waiting for a lock");
        }
        tables.leaseLock.lockInterruptibly();
        try {
            if (compares && !tables.lease.equals(lease)) {
                return false;
            }
            if (frozen) {
                if (bug == RemoteBug.NO_SOCKET_TIMEOUT) {
                    new CountDownLatch(1).await();
                }
                tables.lockedForever = bug == RemoteBug.KEEPS_IDLE_TRANSACTION;
                throw new SocketException("Read timed out");
            }
            change.run();
            return true;
        } finally {
            tables.leaseLock.unlock();
        }
    }

    private boolean changeBlob(String lease, RemoteBug ignoresLease, RemoteBug withoutLock, Runnable change)
            throws Exception {
        if (bug == withoutLock && hasChanged && tables.lease.equals(lease)) {
            tables.aChangeHasCompared.countDown();
            tables.theSuccessorHasRead.await();
            change.run();
            return true;
        }
        hasChanged = true;
        return transaction(lease, bug != ignoresLease, change);
    }

    @Override
    public String lease() throws SocketException {
        checkConnected();
        if (cachedLease == null || bug != RemoteBug.CACHES_LEASE) {
            cachedLease = tables.lease;
        }
        return cachedLease;
    }

    @Override
    public boolean replaceLease(String expected, String next) throws Exception {
        boolean first = expected.isEmpty();
        if (bug == (first ? RemoteBug.FIRST_LEASE_NOT_ATOMIC : RemoteBug.TAKEOVER_NOT_ATOMIC)
                && tables.lease.equals(expected)) {
            tables.twoTakeoversHaveCompared.countDown();
            tables.twoTakeoversHaveCompared.await();
            tables.lease = next;
            return true;
        }
        if (!first && (bug == RemoteBug.APPEND_WITHOUT_LOCK || bug == RemoteBug.TRUNCATE_WITHOUT_LOCK)) {
            tables.aChangeHasCompared.await();
        }
        hasTakenOver = !first;
        return transaction(expected, !first || bug != RemoteBug.FIRST_LEASE_OVERWRITES, () -> tables.lease = next);
    }

    @Override
    public boolean append(String lease, String blob, long offset, byte[] bytes) throws Exception {
        byte[] row = bug == RemoteBug.STORES_TEXT
                ? new String(bytes, StandardCharsets.US_ASCII).getBytes(StandardCharsets.US_ASCII)
                : bytes.clone();
        return changeBlob(
                lease,
                RemoteBug.APPEND_IGNORES_LEASE,
                RemoteBug.APPEND_WITHOUT_LOCK,
                () -> blobs.computeIfAbsent(blob, _ -> new ConcurrentSkipListMap<>())
                        .put(offset, row));
    }

    @Override
    public boolean truncate(String lease, String blob, long length) throws Exception {
        if (bug == RemoteBug.EMPTY_TRUNCATION_IS_FALSE && lengths().getOrDefault(blob, 0L) == length) {
            return false;
        }
        return changeBlob(lease, RemoteBug.TRUNCATE_IGNORES_LEASE, RemoteBug.TRUNCATE_WITHOUT_LOCK, () -> {
            if (length == 0) {
                blobs.keySet()
                        .removeIf(bug == RemoteBug.DELETES_BY_PREFIX ? name -> name.startsWith(blob) : blob::equals);
            } else {
                blobs.get(blob).tailMap(length).clear();
            }
        });
    }

    @Override
    public Map<String, Long> lengths() throws SocketException {
        checkConnected();
        Map<String, Long> lengths = new HashMap<>();
        blobs.forEach((blob, rows) ->
                lengths.put(blob, rows.lastKey() + rows.lastEntry().getValue().length));
        if (hasTakenOver) {
            tables.theSuccessorHasRead.countDown();
        }
        return lengths;
    }

    @Override
    public byte[] read(String blob, long offset) throws SocketException {
        checkConnected();
        if (!blobs.containsKey(blob) && bug != RemoteBug.MISSING_BLOB_FAILS) {
            return new byte[0];
        }
        int limit = switch (bug) {
            case READS_ONE_APPEND -> 1;
            case READS_EVERYTHING -> Integer.MAX_VALUE;
            default -> PART_BYTES;
        };
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        blobs.get(blob).tailMap(offset).values().stream()
                .takeWhile(_ -> part.size() < limit)
                .forEach(part::writeBytes);
        return part.toByteArray();
    }

    @Override
    public void close() throws SocketException {
        if (bug == RemoteBug.CLOSE_FAILS_IF_BROKEN) {
            checkConnected();
        }
    }
}
